package dev.rediscover.tools.mock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Place;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MockTest {
  private static final String LESSON =
      """
      # Week 1: a store

      <details><summary>Hint 1</summary>

      Not a question.

      </details>

      ## Interview questions

      <details><summary>Why two tables?</summary>

      So that a lookup *never* waits · [a piece](x.md) in
      each operation · both are looked into

      </details>

      ## Later
      """;
  private static final String DRILL =
      """
      # A list

      ## The question

      "Write a list."

      ## Ask first

      <details><summary>Is it sorted?</summary>

      No, *never*.

      </details>

      ## Example

      ```java
      list.size(); // returns 0
      ```

      ## Your turn

      - `size` counts the elements.

      Edit: [List](src/main/java/toy/List.java)

      ## Follow-ups

      <details><summary>With threads?</summary>

      A lock · or none

      </details>
      """;
  private static final String DESIGN =
      """
      # Systems

      ## A cache

      "Put a cache in front of it."

      <details><summary>Ask first</summary>

      How old?

      </details>

      <details><summary>What they listen for</summary>

      You ask · you compute

      </details>
      """;

  private static final String ROUND =
      """
      # Design a feed

      This page is an interview.

      > Show each user
      > new posts.

      ## Requirements

      Time: 5 minutes

      **Interviewer:** What must it do?

      <details><summary>Model answer</summary>

      Secret

      </details>

      <details><summary>The interviewer's facts</summary>

      - There are *nine* users.

      </details>

      <details><summary>Check your answer</summary>

      - Asks for the scale.
      - Asks for the order.
      - Omits search.

      </details>

      ## Lab

      Time: about 30 minutes

      ## Deep dives

      Time: 40 minutes

      **Interviewer:** A *celebrity*
      posts.

      **Interviewer:** A phone reconnects.

      <details><summary>Check your answer</summary>

      - Pulls popular posts.
      - Merges them.
      - Keeps a cursor.

      </details>
      """;

  private static final String MORE =
      """
      # Further

      ## More interview questions

      <details><summary>And three?</summary>

      Slower

      </details>
      """;
  private static final String LINES =
      """
      # Explain this line

      ## Week 2: a clock

      **[Clock](../week01-toy/src/main/java/toy/Clock.java)**: Why is the *time* stored?

      ```java
      now = source.getAsLong();
      ```

      <details><summary>What a good answer has</summary>

      - All parts of a command agree · on it.
      - A test can set it.

      </details>

      ## How to judge an answer
      """;

  @TempDir private Path root;
  private long now = 1_000;

  @BeforeEach
  void writePages() {
    FileBytes.write(root.resolve("week01-toy/README.md"), LESSON);
    FileBytes.write(root.resolve("week01-toy/FURTHER.md"), MORE);
    FileBytes.write(root.resolve("vibing-history/explain-this-line.md"), LINES);
    FileBytes.write(root.resolve("exercises/list.md"), DRILL);
    FileBytes.write(root.resolve("exercises/systems.md"), DESIGN);
  }

  private String mock(String wanted) {
    return String.join(
        "\n", new Mock(root, () -> now, new Random(1), _ -> 1).run(wanted, List.of()));
  }

  @Test
  void questions_areThoseOfLessonsDrillsSystemsAndLines() {
    assertThat(QuestionPages.read(root))
        .extracting(Question::text)
        .containsExactly(
            "And three?",
            "Why two tables?",
            "With threads?",
            "\"Put a cache in front of it.\"",
            "Why is the time stored?");
    assertThat(QuestionPages.read(root).get(1).points())
        .containsExactly(
            "So that a lookup never waits", "a piece in each operation", "both are looked into");
  }

  @Test
  void question_itsAnswerAndWhatWasSaid() {
    assertThat(mock("week01,tables")).contains("Week 1: a store, 4 minutes\n\n  Why two tables?\n");
    now += 200;
    assertThat(mock("answer"))
        .contains("You took 3:20; the target is 4 minutes.", "  2  a piece in each operation\n");
    assertThat(mock("2"))
        .isEqualTo("2 of 3.\nSo far: 1 answer, 66%. Your history is in kept/mock.txt.");
    assertThatThrownBy(() -> mock("4")).hasMessageContaining("has 3 points");
  }

  @Test
  void line_isShownWithItsPlaceAndItsPoints() {
    assertThat(mock("easy"))
        .contains("Week 2: a clock, 2 minutes\n", "\n      now = source.getAsLong();\n")
        .contains("week01-toy/src/main/java/toy/Clock.java");
    assertThat(mock("answer"))
        .contains("  1  All parts of a command agree · on it.\n  2  A test can set it.\n");
  }

  @Test
  void topicAndLevel_areBothKept() {
    assertThat(mock("week2")).contains("Why is the time stored?");
    assertThat(mock("hard")).contains("A cache, 25 minutes");
    assertThatThrownBy(() -> mock("week02,hard")).hasMessageContaining("No question matches");
    assertThatThrownBy(() -> mock("week03")).hasMessageContaining("No question matches");
  }

  @Test
  void questions_comeOnceEachBeforeOneComesAgain() {
    var asked = new TreeSet<String>();
    for (int i = 0; i < 5; i++) {
      asked.add(mock("true").lines().skip(2).findFirst().orElseThrow());
      mock("0");
    }
    assertThat(asked).hasSize(5);
  }

  @Test
  void codingRound_revealsTheFactsTheContractAndTheFollowUpsInTurn() {
    assertThat(mock("coding"))
        .containsSubsequence("A list, 41 minutes", "Write a list.", "0:37  Follow-ups", "1 of 3")
        .doesNotContain("never", "counts", "threads", "cache");
    assertThat(mock("next"))
        .containsSubsequence(
            "Is it sorted? No, never.",
            "- size counts the elements.\n",
            "    list.size(); // returns 0\n",
            "Edit: exercises/src/main/java/toy/List.java\n",
            "Test: " + CourseCommand.of("test", "list"))
        .doesNotContain("threads");
    assertThat(mock("facts")).endsWith("No, never.");
    now += 38 * 60;
    assertThat(mock("next")).contains("at minute 38", "With threads?").doesNotContain("A lock");
    assertThat(mock("answer")).contains("You took 38:00", "list.md#follow-ups", "[ ] or none");
    assertThatThrownBy(() -> mock("3,3,3")).hasMessageContaining("at most its number of points");
    assertThat(mock("3,2,1")).contains("6 of 8 points", "1 of 2  Follow-ups");
    assertThat(root.resolve("kept/mock.txt")).hasContent("1000\t2\t3\tA list");
    assertThat(mock("sheet,coding,list")).contains("Ask: With threads?", " mock coding list");
    assertThatThrownBy(() -> mock("coding,tree")).hasMessageContaining("no drills named \"tree\"");
  }

  @Test
  void interview_isACodingRound_andNamesTheDesignRound() {
    assertThat(mock("interview")).startsWith("A list, ").endsWith(" mock hard");
    FileBytes.write(root.resolve("exercises/system-design/feed.md"), ROUND);
    assertThat(mock("interview")).endsWith(" mock design");
  }

  @Test
  void designRound_revealsOnePromptAtATime() {
    FileBytes.write(root.resolve("exercises/system-design/feed.md"), ROUND);
    assertThatThrownBy(() -> mock("next")).hasMessageContaining("No round is running");

    assertThat(mock("design"))
        .containsSubsequence(
            "Design a feed, 45 minutes\n\n  Show each user new posts.\n",
            "0:05  Deep dives",
            "prompt 1 of 3",
            "What must it do?")
        .doesNotContain("celebrity", "Secret");
    now += 7 * 60;
    assertThat(mock("next"))
        .contains("Deep dives, prompt 2 of 3", "at minute 7", "by minute 45", "A celebrity posts.")
        .doesNotContain("reconnects", "Secret");
    assertThat(mock("next")).contains("A phone reconnects.").endsWith(" mock answer");
    assertThat(mock("next"))
        .isEqualTo(mock("answer"))
        .contains(
            "You took 7:00; the target is 45", "2  exercises/system-design/feed.md#deep-dives");
    assertThatThrownBy(() -> mock("3")).hasMessageContaining("has 2 points");
    assertThat(mock("1")).startsWith("1 of 2.");

    mock("design,feed");
    assertThat(mock("next")).contains("prompt 2 of 3");
  }

  @Test
  void designRound_revealsTheFactsAfterTheQuestions_andThePointsAtTheEnd() {
    FileBytes.write(root.resolve("exercises/system-design/feed.md"), ROUND);
    assertThatThrownBy(() -> mock("facts")).hasMessageContaining("No round is running");

    assertThat(mock("design")).doesNotContain("nine", "Asks for");
    assertThat(mock("next"))
        .containsSubsequence("  - There are nine users.\n", "prompt 2 of 3")
        .doesNotContain("Asks for", "Pulls");
    assertThat(mock("facts")).endsWith("nine users.");
    assertThat(mock("next")).contains("prompt 3 of 3", " mock facts").doesNotContain("nine");
    assertThat(mock("answer"))
        .containsSubsequence(
            "#requirements", "[ ] Omits search.", "#deep-dives", "[ ] Merges them.", " mock 3 2\n");
  }

  @Test
  void designScore_listsTheWeakestPartFirst_andRecordsThePassedParts() {
    FileBytes.write(root.resolve("exercises/system-design/feed.md"), ROUND);
    mock("design");

    assertThat(mock("1,0"))
        .containsSubsequence(
            "1 of 6 points",
            "0 of 3  Deep dives: exercises/system-design/feed.md#deep-dives",
            "1 of 3  Requirements");
    assertThat(mock("3,2")).contains("2 of 2 parts").doesNotContain("Study");
    assertThat(mock("2,1")).contains("#deep-dives").doesNotContain("#requirements");
    assertThat(root.resolve("kept/mock.txt")).hasContent("1000\t1\t2\tDesign a feed");
  }

  @Test
  void designScore_withWrongCounts_leavesTheRoundOpen() {
    FileBytes.write(root.resolve("exercises/system-design/feed.md"), ROUND);
    assertThatThrownBy(() -> mock("1,1,1")).hasMessageContaining("No round is running");
    mock("design");

    for (String counts : List.of("1,4", "1,1,1", "1,1,x,1", "99999999999")) {
      assertThatThrownBy(() -> mock(counts)).hasMessageStartingWith("Give 2 numbers from 0 to 3");
    }
    assertThat(root.resolve("kept/mock.txt")).hasContent("1000\t-\t2\tDesign a feed");
  }

  @Test
  void sheet_hasTheWholeRound_andDoesNotStartIt() {
    FileBytes.write(root.resolve("exercises/system-design/feed.md"), ROUND);

    assertThat(mock("sheet,feed"))
        .isEqualTo(mock("design,feed,sheet"))
        .containsSubsequence(
            "Show each user new posts.",
            "nine users",
            "Ask: What must it do?\n  [ ] Asks for the scale.",
            "0:05  Deep dives",
            "Ask: A phone reconnects.\n  [ ] Pulls popular posts.",
            "0:45  Stop");
    assertThatThrownBy(() -> mock("sheet,chess")).hasMessageEndingWith("design rounds are: feed");
    assertThat(root.resolve("kept")).doesNotExist();
  }

  @Test
  void movedQuestion_canBeFinished_andItsKeywordsStartTheRound() {
    FileBytes.write(
        root.resolve("kept/mock.txt"),
        "940\t-\t6\t\"Our orders live on one machine. If it fails, we lose everything since last"
            + " night's backup. Make it highly available.\"\n");

    assertThat(mock("answer")).contains("You took 1:00", "#replication-and-failover");
    assertThat(mock("4")).startsWith("4 of 6.");
    assertThatThrownBy(() -> mock("hard,failover")).hasMessageContaining("No question matches");

    FileBytes.write(root.resolve("exercises/system-design/key-value-store.md"), ROUND);
    assertThat(mock("hard,failover")).contains("design round key-value-store", "prompt 1 of 3");
  }

  @Test
  void designRounds_leaveTheShortQuestionsAndAnOldRecordAsTheyAre() {
    FileBytes.write(root.resolve("exercises/system-design/feed.md"), ROUND);
    String old = "900\t3\t3\tWhy two tables?\n";
    FileBytes.write(root.resolve("kept/mock.txt"), old + "950\t-\t2\tWith threads?\n");

    assertThat(QuestionPages.read(root)).hasSize(5);
    assertThat(mock("answer")).contains("With threads?", "You took 0:50");
    assertThat(mock("hard")).contains("A cache, 25 minutes");
    assertThatThrownBy(() -> mock("design,chess")).hasMessageEndingWith("design rounds are: feed");
    mock("design");
    assertThat(mock("0")).contains("2 answers, 60%");
    assertThat(Place.read(root.resolve("kept/mock.txt"))).startsWith(old);
  }

  @Test
  void interview_hasNoDrillThatTakesLonger() {
    FileBytes.write(
        root.resolve("exercises/list.md"), DRILL + "\n## Time to beat\n\n45 minutes.\n");
    assertThatThrownBy(() -> mock("interview")).hasMessageContaining("no drills");
  }

  @Test
  void whatNobodyAsked_isSaid() {
    assertThatThrownBy(() -> mock("answer"))
        .hasMessage("No question has been asked yet. Run: " + CourseCommand.of("mock"));
    assertThatThrownBy(() -> mock("haskell")).hasMessageContaining("No question matches");
  }

  @Test
  void wrapUp_belongsToItsOwnWeek_andShowsTheSpokenAnswerBeforeTheChecklist() {
    FileBytes.write(
        root.resolve("week03-toy/week4/wrap-up.md"),
        "# Week 4 wrap-up\n\n## Interview questions\n\n<details><summary>Why PSYNC?</summary>\n\n"
            + "It avoids a\nfull resync.\n\nChecklist:\n\n- backlog\n- replication\n  ID\n\n</details>\n");

    assertThatThrownBy(() -> mock("week3")).isInstanceOf(DeskError.class);
    assertThat(mock("week4")).contains("Why PSYNC?");
    assertThat(mock("answer"))
        .containsSubsequence(
            "It avoids a full resync.",
            "  1  backlog\n  2  replication ID\n",
            "week03-toy/week4/wrap-up.md#interview-questions");
  }
}
