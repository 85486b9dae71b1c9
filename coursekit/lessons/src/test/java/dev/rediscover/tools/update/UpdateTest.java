package dev.rediscover.tools.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Starter;
import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.workspace.ToyRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A learner's clone of a toy course, and the course that goes on meanwhile.
class UpdateTest {
  private static final LocalDateTime NOW = LocalDateTime.of(2026, 12, 23, 19, 15, 2);
  private static final String TEST = "week01-toy/src/test/java/toy/CounterTest.java";

  private static final String COUNTER = "week01-toy/src/main/java/toy/Counter.java";
  private static final String GIVEN = "week01-toy/src/given/java/toy/Counter.java";
  private static final String OWN = "week01-toy/src/main/java/toy/Own.java";

  @TempDir private Path folder;
  private Path course;
  private Path mine;

  private static void git(Path where, String... arguments) {
    var all =
        new java.util.ArrayList<>(List.of("-c", "user.name=A", "-c", "user.email=a@localhost"));
    all.addAll(List.of(arguments));
    Git.Answer answer = new Git(where).run(all.toArray(String[]::new));
    assertThat(answer.code()).as("git %s: %s", all, answer.text()).isZero();
  }

  private static List<String> update(Path clone) {
    return new Update(clone, new Kept(clone, NOW)).run();
  }

  /// The course with the starter, and a clone of it.
  @BeforeEach
  void cloneTheCourse() {
    Assumptions.assumeTrue(new Git(folder).run("--version").isGood(), "there is no git");
    course = folder.resolve("course");
    var toy = new ToyRepository(course);
    ToyRepository.write(toy.counter, starter(ToyRepository.SOLUTION));
    ToyRepository.write(course.resolve(TEST), "// first\n");
    git(course, "init", "--quiet");
    git(course, "add", "--all");
    git(course, "commit", "--quiet", "--message", "The course");
    mine = folder.resolve("mine");
    git(folder, "clone", "--quiet", course.toString(), mine.toString());
  }

  private static String starter(String solution) {
    return Starter.of(Marked.read("Counter.java", solution));
  }

  @Test
  void update_keepsTheLearnersCode_andTakesAllElse() throws IOException {
    Path counter = mine.resolve(COUNTER);
    ToyRepository.write(counter, ToyRepository.SOLVED);
    ToyRepository.write(mine.resolve(TEST), "// changed by the learner\n");

    String newer =
        ToyRepository.SOLUTION
            .replace("begin: count the word", "begin: count the word once more")
            .replace("    return counts.size();", "    return Math.max(0, counts.size());");
    ToyRepository.write(course.resolve(COUNTER), starter(newer));
    ToyRepository.write(course.resolve(TEST), "// second\n");
    git(course, "commit", "--quiet", "--all", "--message", "Better");

    List<String> said = update(mine);
    assertThat(Files.readString(counter))
        .contains("counts.put(word, 1 + before(word));")
        .contains("private int before(String word)")
        .contains("return Math.max(0, counts.size());")
        .contains("import java.util.TreeMap;")
        .doesNotContain("<<<<");
    assertThat(mine.resolve(TEST)).hasContent("// second\n");
    assertThat(mine.resolve("kept/2026-12-23-191502").resolve(TEST))
        .hasContent("// changed by the learner\n");
    assertThat(said)
        .anyMatch(line -> line.endsWith("Counter.java was updated and keeps your code."))
        .anyMatch(line -> line.endsWith("CounterTest.java was restored to the course's version."));
    assertThat(update(mine)).first().asString().startsWith("You have the latest version");
  }

  @Test
  void update_ofTestsThatTheCourseDidNotChange_restoresThemToo() {
    String own = TEST.replace("Counter", "Own");
    ToyRepository.write(mine.resolve(TEST), "// changed by the learner\n");
    ToyRepository.write(mine.resolve(own), "// the learner's\n");
    goOn();

    assertThat(update(mine))
        .anyMatch(line -> line.endsWith("CounterTest.java was restored to the course's version."));
    assertThat(mine.resolve(TEST)).hasContent("// first\n");
    assertThat(mine.resolve(own)).hasContent("// the learner's\n");
    assertThat(mine.resolve("kept/2026-12-23-191502").resolve(TEST))
        .hasContent("// changed by the learner\n");
    assertThat(mine.resolve("README.md")).hasContent("# Newer\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exercises/project", "exercises/system-design"})
  void update_keepsTheLearnersProject_andRestoresItsStageTests(String module) {
    String main = module + "/src/main/java/toy/Main.java";
    String stage = module + "/src/test/java/toy/PingStageTest.java";
    String server = "package toy;\n\nclass Main {\n  void main() {\n    %s;\n  }\n}\n";
    ToyRepository.write(course.resolve(main), String.format(Locale.ROOT, server, "IO.println(1)"));
    ToyRepository.write(course.resolve(stage), "// first\n");
    goOn();
    update(mine);
    ToyRepository.write(
        mine.resolve(main), String.format(Locale.ROOT, server, "IO.println(\"mine\")"));
    ToyRepository.write(mine.resolve(stage), "// changed by the learner\n");
    ToyRepository.write(course.resolve(main), String.format(Locale.ROOT, server, "IO.println(2)"));
    git(course, "commit", "--quiet", "--all", "--message", "Reword the starter");

    update(mine);

    assertThat(mine.resolve(main)).content().contains("\"mine\"").doesNotContain("<<<<");
    assertThat(mine.resolve(stage)).hasContent("// first\n");
  }

  /// A change of the course's that no learner has touched.
  private void goOn() {
    ToyRepository.write(course.resolve("README.md"), "# Newer\n");
    git(course, "add", "--all");
    git(course, "commit", "--quiet", "--message", "Better");
  }

  @Test
  void update_afterAnEditorChangedLineEndsAlone_hasNothingToCommitBefore() {
    git(mine, "config", "core.autocrlf", "input");
    ToyRepository.write(mine.resolve(TEST), "// first\r\n");
    goOn();

    assertThat(update(mine)).noneMatch(line -> line.contains("uncommitted"));
    assertThat(mine.resolve("README.md")).hasContent("# Newer\n");
  }

  @Test
  void update_onNoBranch_isRefusedBeforeAnythingChanges() {
    git(mine, "checkout", "--quiet", "--detach");
    ToyRepository.write(mine.resolve("notes.txt"), "mine\n");
    goOn();

    assertThatThrownBy(() -> update(mine))
        .isInstanceOf(UpdateError.class)
        .hasMessageContaining("git switch -c my-work");
    assertThat(new Git(mine).run("status", "--porcelain").text()).isEqualTo("?? notes.txt\n");
  }

  @Test
  void update_onABranchThatWasPushed_takesTheCourses() {
    git(mine, "switch", "--quiet", "--create", "my-work");
    git(mine, "push", "--quiet", "--set-upstream", "origin", "my-work");
    goOn();

    update(mine);
    assertThat(mine.resolve("README.md")).hasContent("# Newer\n");
  }

  @Test
  void update_ofATestThatTheLearnerRenamed_bringsItBack() {
    git(mine, "mv", TEST, TEST.replace("Counter", "Own"));
    goOn();

    update(mine);
    assertThat(mine.resolve(TEST)).hasContent("// first\n");
    assertThat(mine.resolve(TEST.replace("Counter", "Own"))).hasContent("// first\n");
  }

  @Test
  void update_ofAFileThatBothRenamed_takesTheCourses() {
    String counter = "week01-toy/src/main/java/toy/Counter.java";
    String own = counter.replace("Counter", "MyCounter");
    git(mine, "mv", counter, own);
    git(course, "mv", counter, counter.replace("Counter", "WordCounter"));
    goOn();

    update(mine);
    assertThat(mine.resolve(counter)).doesNotExist();
    assertThat(mine.resolve(counter.replace("Counter", "WordCounter"))).exists();
    assertThat(mine.resolve("kept/2026-12-23-191502").resolve(own))
        .hasContent(starter(ToyRepository.SOLUTION));
  }

  @Test
  void update_whenOriginIsAFork_asksForTheCourseAndRemembersIt() {
    git(folder, "clone", "--quiet", "--bare", course.toString(), "fork");
    git(mine, "remote", "set-url", "origin", folder.resolve("fork").toString());
    ToyRepository.write(mine.resolve(COUNTER), ToyRepository.SOLVED);
    git(mine, "commit", "--quiet", "--all", "--message", "Solved");
    git(mine, "push", "--quiet");
    goOn();
    var update = new Update(mine, new Kept(mine, NOW));

    assertThat(update.run()).last().asString().contains("fork", "./course update URL");
    assertThatThrownBy(() -> new Upstream(mine).set(folder.resolve("typo").toString()))
        .hasMessageContainingAll("git could not read", "typo'");
    new Upstream(mine).set(course.toString());
    update(mine);

    assertThat(mine.resolve("README.md")).hasContent("# Newer\n");
    assertThat(mine.resolve(COUNTER)).hasContent(ToyRepository.SOLVED);
    assertThat(update(mine)).containsExactly("You have the latest version.");
  }

  @Test
  void update_withASyntaxErrorInAFileToMerge_changesNothing() {
    String unfinished = ToyRepository.SOLVED.replace("before(word));", "before(word)");
    ToyRepository.write(mine.resolve(COUNTER), unfinished);
    addGivenLine();

    assertThatThrownBy(() -> update(mine)).hasMessageContaining("Counter.java has a syntax error");
    assertThat(mine.resolve(COUNTER)).hasContent(unfinished);
    assertThat(mine.resolve("README.md")).doesNotExist();
    assertThat(new Git(mine).run("status", "--porcelain").text()).isEmpty();
  }

  /// A course whose `Counter` is given code at `path`, and a clone that has added a member to it.
  private void editGivenCounter(String path) throws IOException {
    Files.delete(course.resolve(COUNTER));
    ToyRepository.write(course.resolve(path), ToyRepository.SOLVED);
    goOn();
    update(mine);
    ToyRepository.write(mine.resolve(path), withField("mine"));
  }

  private static String withField(String name) {
    return ToyRepository.SOLVED.replace("public int size", "int " + name + ";\n  public int size");
  }

  private void releaseGivenCounter(String text) throws IOException {
    Files.deleteIfExists(course.resolve(COUNTER));
    ToyRepository.write(course.resolve(GIVEN), text);
    goOn();
  }

  @ParameterizedTest
  @CsvSource({COUNTER + ", true", COUNTER + ", false", GIVEN + ", true"})
  void update_ofAGivenFileThatBothChanged_mergesIt(String path, String detectsRenames)
      throws IOException {
    editGivenCounter(path);
    git(mine, "config", "merge.renames", detectsRenames);
    ToyRepository.write(mine.resolve(OWN), "package toy; class Own { Counter counter; }");
    releaseGivenCounter(withField("theirs"));

    assertThat(update(mine)).noneMatch(line -> line.matches(".*( ! |no longer|restored).*"));

    assertThat(mine.resolve(GIVEN)).content().contains("int mine;", "int theirs;");
    assertThat(mine.resolve(COUNTER)).doesNotExist();
    assertThat(mine.resolve(OWN)).exists();
    assertThat(Update.finish(mine)).isEmpty();
  }

  @Test
  void update_thatTurnsAnExerciseIntoGivenCode_keepsTheSolutionInEffect() throws IOException {
    ToyRepository.write(mine.resolve(COUNTER), ToyRepository.SOLVED);
    releaseGivenCounter(ToyRepository.SOLUTION);

    assertThat(update(mine)).noneMatch(line -> line.contains(" ! "));
    assertThat(mine.resolve(COUNTER)).doesNotExist();
    assertThat(mine.resolve(GIVEN)).hasContent(ToyRepository.SOLVED);
    assertThat(Update.finish(mine)).isEmpty();
  }

  @Test
  void update_thatAddsAGivenFileWithTheNameOfTheLearners_leavesOneFile() {
    ToyRepository.write(mine.resolve(OWN), "package toy;\nclass Own {\n  int mine;\n}\n");
    String given = MovedSource.given(OWN);
    ToyRepository.write(course.resolve(given), "package toy;\nclass Own {\n  int theirs;\n}\n");
    goOn();

    assertThat(update(mine)).contains("  " + given).noneMatch(line -> line.contains("compile"));

    assertThat(mine.resolve(OWN)).doesNotExist();
    assertThat(mine.resolve(given)).content().contains("int mine;");
  }

  @Test
  void finish_leavesLaterWorkAlone() throws IOException {
    editGivenCounter(COUNTER);
    ToyRepository.write(mine.resolve(OWN), "package toy; class Own {}");
    releaseGivenCounter(withField("theirs"));
    update(mine);
    // The merge as version 1.2 makes it.
    git(mine, "rm", "--quiet", OWN);
    git(mine, "checkout", "HEAD^2", "--", GIVEN);
    git(mine, "commit", "--quiet", "--amend", "--no-edit");
    ToyRepository.write(mine.resolve(GIVEN), withField("later"));
    git(mine, "add", GIVEN);

    assertThat(Update.finish(mine)).anyMatch(line -> line.contains(OWN));
    assertThat(mine.resolve(GIVEN)).hasContent(withField("later"));
    assertThat(new Git(mine).run("status", "--porcelain", "-uno").text())
        .isEqualTo("M  " + GIVEN + "\n");

    Files.delete(mine.resolve(OWN));
    assertThat(Update.finish(mine)).isEmpty();
  }

  private void addGivenLine() {
    String newer =
        ToyRepository.SOLUTION.replaceFirst(
            "// exercise \\S+ begin: count the word", "word.length();\n    $0");
    ToyRepository.write(course.resolve(COUNTER), starter(newer));
    goOn();
  }

  @Test
  void update_commitsAndNamesOnlySourcesAndCourseFiles() {
    ToyRepository.write(mine.resolve("diary.md"), "public");
    git(mine, "add", "diary.md");
    git(mine, "commit", "--quiet", "--message", "Diary");
    for (String path : List.of("diary.md", "staged.txt", "week01-toy/src/main/notes.txt")) {
      ToyRepository.write(mine.resolve(path), "private");
    }
    git(mine, "add", "staged.txt");
    String status = new Git(mine).run("status", "--porcelain").text();
    String server = "exercises/project/servers/go/my [1].go";
    ToyRepository.write(mine.resolve(server), "package main");
    ToyRepository.write(mine.resolve(OWN), "package toy; class Own {}");
    ToyRepository.write(mine.resolve(COUNTER), ToyRepository.SOLVED);
    goOn();

    List<String> output = update(mine);

    assertThat(new Git(mine).run("status", "--porcelain").text()).isEqualTo(status);
    assertThat(output).containsSequence("  " + server, "  " + COUNTER, "  " + OWN);
  }

  @Test
  void update_inASubfolderOfAnotherRepository_changesNothing() {
    ToyRepository.write(mine.resolve("private.txt"), "private");
    goOn();

    assertThatThrownBy(() -> update(mine.resolve("week01-toy")))
        .hasMessageContaining("not the root");
    assertThat(new Git(mine).run("status", "--porcelain").text()).isEqualTo("?? private.txt\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void update_thatWouldLoseAFile_isRolledBack(boolean isTheCourses) {
    String before = new Git(mine).run("rev-parse", "HEAD").text();
    if (isTheCourses) {
      git(mine, "config", "pull.twohead", "ours");
    } else {
      ToyRepository.write(mine.resolve("README.md"), "private");
    }
    goOn();

    assertThatThrownBy(() -> update(mine)).hasMessageContainingAll("README.md", "rolled back");
    assertThat(new Git(mine).run("rev-parse", "HEAD").text()).isEqualTo(before);
    assertThat(new Git(mine).run("worktree", "list").text()).hasLineCount(1);
  }

  @Test
  void update_ofAnEditedFileThatTheCourseRenamed_keepsTheEdit() {
    String renamed = COUNTER.replace("java/toy", "java");
    ToyRepository.write(mine.resolve(COUNTER), ToyRepository.SOLVED);
    git(course, "mv", COUNTER, renamed);
    goOn();

    update(mine);
    assertThat(mine.resolve(renamed)).hasContent(ToyRepository.SOLVED);
  }

  @Test
  void update_thatTheNewUpdaterCannotFinish_isRolledBack() {
    ToyRepository.write(
        course.resolve("coursekit/lessons/src/main/java/dev/rediscover/lessons/desk/Update.java"),
        "void main(String[] args) { IO.println(args[1]); System.exit(1); }");
    goOn();

    assertThatThrownBy(() -> update(mine)).hasMessageContainingAll("--finish", "rolled back");
    assertThat(mine.resolve("README.md")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void compileError_isReportedUnlessTheNewUpdaterRepairsIt(boolean repairs) throws IOException {
    ToyRepository.write(mine.resolve(OWN), "package toy; class Own { void run() { gone(); } }");
    String repair =
        """
        Files.writeString(Path.of("FILE"), "package toy; class Own {}");
        String commit = "git -c user.name=A -c user.email=a@localhost commit -qam Repair";
        System.exit(new ProcessBuilder(commit.split(" ")).start().waitFor());
        """;
    ToyRepository.write(
        course.resolve("coursekit/lessons/src/main/java/dev/rediscover/lessons/desk/Update.java"),
        "void main() throws Exception {" + (repairs ? repair.replace("FILE", OWN) : "") + "}");
    goOn();

    assertThat(update(mine))
        .filteredOn(line -> line.contains("Own.run does not compile"))
        .hasSize(repairs ? 0 : 1);
  }

  @Test
  void update_ofAFolderThatIsNoClone_saysWhatToDo() {
    assertThatThrownBy(() -> update(folder))
        .isInstanceOf(UpdateError.class)
        .hasMessageContaining("project, drills and design labs");
  }
}
