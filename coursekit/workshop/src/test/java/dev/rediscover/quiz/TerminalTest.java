package dev.rediscover.quiz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TerminalTest {
  record Session(boolean isComplete, String screen) {}

  static Session run(List<Generator> generators, long seed, boolean pauses, String typed)
      throws IOException {
    var screen = new ByteArrayOutputStream();
    var in = new BufferedReader(new StringReader(typed));
    var out = new PrintStream(screen, true, UTF_8);
    boolean isComplete = new Terminal(Repository.root(), in, out, pauses).ask(generators, seed);
    return new Session(isComplete, screen.toString(UTF_8));
  }

  @Test
  void answers_areJudgedAndExplained() throws IOException {
    List<Generator> week = Generator.ofWeek(7);
    Question first = week.getFirst().question(3, 1);
    Question second = week.getLast().question(3, 1);
    String typed = first.answer() + "\n\n" + second.mistaken() + "\n";

    Session session = run(week, 3, true, typed);

    assertThat(session.isComplete()).isTrue();
    assertThat(session.screen())
        .containsSubsequence(
            "Correct. The answer is: " + first.answer(),
            first.steps().getFirst(),
            "7.1-leader-election.md",
            "Press Enter",
            "Not correct. The answer is: " + second.answer(),
            week.getLast().misconception(),
            "7.3-commit-rule.md",
            "You answered 1 of 2 correctly.");
  }

  @Test
  void unreadableAnswer_isAskedAgain_andDoesNotCount() throws IOException {
    Generator ttl = Generator.ofWeek(2).getFirst();
    String answer = ttl.question(3, 1).answer();

    Session session = run(List.of(ttl), 3, false, "7\n" + answer.replace(",", "s,") + "s\n");

    assertThat(session.screen())
        .containsSubsequence(
            "Answer with 2 numbers in order, as in: 10, 20",
            "could not be read",
            "Answer with 2 numbers in order, as in: 10, 20",
            "Correct. The answer is: " + answer,
            "You answered 1 of 1 correctly.")
        .doesNotContain("Not correct");
  }

  @Test
  void endOfInput_stopsWithoutRevealingTheAnswer() throws IOException {
    Session session = run(Generator.ofWeek(1), 3, false, "what?\n");

    assertThat(session.isComplete()).isFalse();
    assertThat(session.screen()).doesNotContain("The answer is", "Question 2");
  }

  @ParameterizedTest
  @MethodSource("dev.rediscover.quiz.GeneratorTest#generators")
  void questionAndExplanation_eachFitASmallScreen(Generator generator) throws IOException {
    for (int seed = 0; seed < 50; seed++) {
      Question question = generator.question(seed, 1);
      String screen = run(List.of(generator), seed, false, question.mistaken() + "\n").screen();

      assertThat(screen.lines()).allMatch(line -> line.length() < 80);
      assertThat(screen.split("Your answer, or")).allMatch(half -> half.lines().count() <= 22);
      assertThat(question.text().lines().filter(line -> line.startsWith(" ")))
          .as("the rows of a table are not wrapped")
          .allMatch(screen::contains);
    }
  }
}
