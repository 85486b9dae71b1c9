package dev.rediscover.tools.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Starter;
import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.workspace.ToyRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  private static final String TEST = "week01-toy/src/test/java/toy/CounterTest.java";

  private static final String COUNTER = "week01-toy/src/main/java/toy/Counter.java";
  private static final String GIVEN = "week01-toy/src/given/java/toy/Counter.java";
  private static final String OWN = "week01-toy/src/main/java/toy/Own.java";

  @TempDir private Path folder;
  private ToyGit course;
  private ToyGit mine;

  /// The course with the starter, and a clone of it.
  @BeforeEach
  void cloneTheCourse() {
    Assumptions.assumeTrue(new Git(folder).run("--version").isGood(), "there is no git");
    course = new ToyGit(folder.resolve("course"));
    var toy = new ToyRepository(course.root);
    FileBytes.write(toy.counter, starter(ToyRepository.SOLUTION));
    course.write(TEST, "// first\n");
    course.git("init", "--quiet");
    course.commitAll();
    mine = new ToyGit(folder.resolve("mine"));
    course.git("clone", "--quiet", course.root.toString(), mine.root.toString());
  }

  private static String starter(String solution) {
    return Starter.of(Marked.read("Counter.java", solution));
  }

  @Test
  void update_keepsTheLearnersCode_andTakesAllElse() throws IOException {
    Path counter = mine.resolve(COUNTER);
    FileBytes.write(counter, ToyRepository.SOLVED);
    mine.write(TEST, "// changed by the learner\n");

    String newer =
        ToyRepository.SOLUTION
            .replace("begin: count the word", "begin: count the word once more")
            .replace("    return counts.size();", "    return Math.max(0, counts.size());");
    course.write(COUNTER, starter(newer));
    course.write(TEST, "// second\n");
    course.commitAll();

    List<String> said = mine.update();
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
    assertThat(mine.update()).first().asString().startsWith("You have the latest version");
  }

  @Test
  void update_ofTestsThatTheCourseDidNotChange_restoresThemToo() {
    String own = TEST.replace("Counter", "Own");
    mine.write(TEST, "// changed by the learner\n");
    mine.write(own, "// the learner's\n");
    goOn();

    assertThat(mine.update())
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
    course.write(main, String.format(Locale.ROOT, server, "IO.println(1)"));
    course.write(stage, "// first\n");
    goOn();
    mine.update();
    mine.write(main, String.format(Locale.ROOT, server, "IO.println(\"mine\")"));
    mine.write(stage, "// changed by the learner\n");
    course.write(main, String.format(Locale.ROOT, server, "IO.println(2)"));
    course.commitAll();

    mine.update();

    assertThat(mine.resolve(main)).content().contains("\"mine\"").doesNotContain("<<<<");
    assertThat(mine.resolve(stage)).hasContent("// first\n");
  }

  /// A change of the course's that no learner has touched.
  private void goOn() {
    course.write("README.md", "# Newer\n");
    course.commitAll();
  }

  @Test
  void update_afterAnEditorChangedLineEndsAlone_hasNothingToCommitBefore() {
    mine.git("config", "core.autocrlf", "input");
    mine.write(TEST, "// first\r\n");
    goOn();

    assertThat(mine.update()).noneMatch(line -> line.contains("uncommitted"));
    assertThat(mine.resolve("README.md")).hasContent("# Newer\n");
  }

  @Test
  void update_onNoBranch_isRefusedBeforeAnythingChanges() {
    mine.git("checkout", "--quiet", "--detach");
    mine.write("notes.txt", "mine\n");
    goOn();

    assertThatThrownBy(mine::update)
        .isInstanceOf(UpdateError.class)
        .hasMessageContaining("git switch -c my-work");
    assertThat(mine.status()).isEqualTo("?? notes.txt\n");
  }

  @Test
  void update_onABranchThatWasPushed_takesTheCourses() {
    mine.git("switch", "--quiet", "--create", "my-work");
    mine.git("push", "--quiet", "--set-upstream", "origin", "my-work");
    goOn();

    mine.update();
    assertThat(mine.resolve("README.md")).hasContent("# Newer\n");
  }

  @Test
  void update_ofATestThatTheLearnerRenamed_bringsItBack() {
    mine.git("mv", TEST, TEST.replace("Counter", "Own"));
    goOn();

    mine.update();
    assertThat(mine.resolve(TEST)).hasContent("// first\n");
    assertThat(mine.resolve(TEST.replace("Counter", "Own"))).hasContent("// first\n");
  }

  @Test
  void update_ofAFileThatBothRenamed_takesTheCourses() {
    String own = COUNTER.replace("Counter", "MyCounter");
    mine.git("mv", COUNTER, own);
    course.git("mv", COUNTER, COUNTER.replace("Counter", "WordCounter"));
    goOn();

    mine.update();
    assertThat(mine.resolve(COUNTER)).doesNotExist();
    assertThat(mine.resolve(COUNTER.replace("Counter", "WordCounter"))).exists();
    assertThat(mine.resolve("kept/2026-12-23-191502").resolve(own))
        .hasContent(starter(ToyRepository.SOLUTION));
  }

  @Test
  void update_whenOriginIsAFork_asksForTheCourseAndRemembersIt() {
    new ToyGit(folder).git("clone", "--quiet", "--bare", course.root.toString(), "fork");
    mine.git("remote", "set-url", "origin", folder.resolve("fork").toString());
    mine.write(COUNTER, ToyRepository.SOLVED);
    mine.commitAll();
    mine.git("push", "--quiet");
    goOn();

    assertThat(mine.update()).last().asString().contains("fork", "./course update URL");
    assertThatThrownBy(() -> new Upstream(mine.root).set(folder.resolve("typo").toString()))
        .hasMessageContainingAll("git could not read", "typo'");
    new Upstream(mine.root).set(course.root.toString());
    mine.update();

    assertThat(mine.resolve("README.md")).hasContent("# Newer\n");
    assertThat(mine.resolve(COUNTER)).hasContent(ToyRepository.SOLVED);
    assertThat(mine.update()).containsExactly("You have the latest version.");
  }

  @Test
  void update_withASyntaxErrorInAFileToMerge_changesNothing() {
    String unfinished = ToyRepository.SOLVED.replace("before(word));", "before(word)");
    mine.write(COUNTER, unfinished);
    addGivenLine();

    assertThatThrownBy(mine::update).hasMessageContaining("Counter.java has a syntax error");
    assertThat(mine.resolve(COUNTER)).hasContent(unfinished);
    assertThat(mine.resolve("README.md")).doesNotExist();
    assertThat(mine.status()).isEmpty();
  }

  /// A course whose `Counter` is given code at `path`, and a clone that has added a member to it.
  private void editGivenCounter(String path) throws IOException {
    Files.delete(course.resolve(COUNTER));
    course.write(path, ToyRepository.SOLVED);
    goOn();
    mine.update();
    mine.write(path, withField("mine"));
  }

  private static String withField(String name) {
    return ToyRepository.SOLVED.replace("public int size", "int " + name + ";\n  public int size");
  }

  private void releaseGivenCounter(String text) throws IOException {
    Files.deleteIfExists(course.resolve(COUNTER));
    course.write(GIVEN, text);
    goOn();
  }

  @ParameterizedTest
  @CsvSource({COUNTER + ", true", COUNTER + ", false", GIVEN + ", true"})
  void update_ofAGivenFileThatBothChanged_mergesIt(String path, String detectsRenames)
      throws IOException {
    editGivenCounter(path);
    mine.git("config", "merge.renames", detectsRenames);
    mine.write(OWN, "package toy; class Own { Counter counter; }");
    releaseGivenCounter(withField("theirs"));

    assertThat(mine.update()).noneMatch(line -> line.matches(".*( ! |no longer|restored).*"));

    assertThat(mine.resolve(GIVEN)).content().contains("int mine;", "int theirs;");
    assertThat(mine.resolve(COUNTER)).doesNotExist();
    assertThat(mine.resolve(OWN)).exists();
    assertThat(Update.finish(mine.root)).isEmpty();
  }

  @Test
  void update_thatTurnsAnExerciseIntoGivenCode_keepsTheSolutionInEffect() throws IOException {
    mine.write(COUNTER, ToyRepository.SOLVED);
    releaseGivenCounter(ToyRepository.SOLUTION);

    assertThat(mine.update()).noneMatch(line -> line.contains(" ! "));
    assertThat(mine.resolve(COUNTER)).doesNotExist();
    assertThat(mine.resolve(GIVEN)).hasContent(ToyRepository.SOLVED);
    assertThat(Update.finish(mine.root)).isEmpty();
  }

  @Test
  void update_thatAddsAGivenFileWithTheNameOfTheLearners_leavesOneFile() {
    mine.write(OWN, "package toy;\nclass Own {\n  int mine;\n}\n");
    String given = MovedSource.given(OWN);
    course.write(given, "package toy;\nclass Own {\n  int theirs;\n}\n");
    goOn();

    assertThat(mine.update()).contains("  " + given).noneMatch(line -> line.contains("compile"));

    assertThat(mine.resolve(OWN)).doesNotExist();
    assertThat(mine.resolve(given)).content().contains("int mine;");
  }

  @Test
  void finish_leavesLaterWorkAlone() throws IOException {
    editGivenCounter(COUNTER);
    mine.write(OWN, "package toy; class Own {}");
    releaseGivenCounter(withField("theirs"));
    mine.update();
    // The merge as version 1.2 makes it.
    mine.git("rm", "--quiet", OWN);
    mine.git("checkout", "HEAD^2", "--", GIVEN);
    mine.git("commit", "--quiet", "--amend", "--no-edit");
    mine.write(GIVEN, withField("later"));
    mine.git("add", GIVEN);

    assertThat(Update.finish(mine.root)).anyMatch(line -> line.contains(OWN));
    assertThat(mine.resolve(GIVEN)).hasContent(withField("later"));
    assertThat(mine.git("status", "--porcelain", "-uno")).isEqualTo("M  " + GIVEN + "\n");

    Files.delete(mine.resolve(OWN));
    assertThat(Update.finish(mine.root)).isEmpty();
  }

  private void addGivenLine() {
    String newer =
        ToyRepository.SOLUTION.replaceFirst(
            "// exercise \\S+ begin: count the word", "word.length();\n    $0");
    course.write(COUNTER, starter(newer));
    goOn();
  }

  @Test
  void update_commitsAndNamesOnlySourcesAndCourseFiles() {
    mine.write("diary.md", "public");
    mine.git("add", "diary.md");
    mine.git("commit", "--quiet", "--message", "Diary");
    for (String path : List.of("diary.md", "staged.txt", "week01-toy/src/main/notes.txt")) {
      mine.write(path, "private");
    }
    mine.git("add", "staged.txt");
    String status = mine.status();
    String server = "exercises/project/servers/go/my [1].go";
    mine.write(server, "package main");
    mine.write(OWN, "package toy; class Own {}");
    mine.write(COUNTER, ToyRepository.SOLVED);
    goOn();

    List<String> output = mine.update();

    assertThat(mine.status()).isEqualTo(status);
    assertThat(output).containsSequence("  " + server, "  " + COUNTER, "  " + OWN);
  }

  @Test
  void update_inASubfolderOfAnotherRepository_changesNothing() {
    mine.write("private.txt", "private");
    goOn();

    assertThatThrownBy(new ToyGit(mine.resolve("week01-toy"))::update)
        .hasMessageContaining("not the root");
    assertThat(mine.status()).isEqualTo("?? private.txt\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void update_thatWouldLoseAFile_isRolledBack(boolean isTheCourses) {
    String before = mine.git("rev-parse", "HEAD");
    if (isTheCourses) {
      mine.git("config", "pull.twohead", "ours");
    } else {
      mine.write("README.md", "private");
    }
    goOn();

    assertThatThrownBy(mine::update).hasMessageContainingAll("README.md", "rolled back");
    assertThat(mine.git("rev-parse", "HEAD")).isEqualTo(before);
    assertThat(mine.git("worktree", "list")).hasLineCount(1);
  }

  @Test
  void update_ofAnEditedFileThatTheCourseRenamed_keepsTheEdit() {
    String renamed = COUNTER.replace("java/toy", "java");
    mine.write(COUNTER, ToyRepository.SOLVED);
    course.git("mv", COUNTER, renamed);
    goOn();

    mine.update();
    assertThat(mine.resolve(renamed)).hasContent(ToyRepository.SOLVED);
  }

  @Test
  void update_thatTheNewUpdaterCannotFinish_isRolledBack() {
    course.write(
        "coursekit/lessons/src/main/java/dev/rediscover/lessons/desk/Update.java",
        "void main(String[] args) { IO.println(args[1]); System.exit(1); }");
    goOn();

    assertThatThrownBy(mine::update).hasMessageContainingAll("--finish", "rolled back");
    assertThat(mine.resolve("README.md")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void compileError_isReportedUnlessTheNewUpdaterRepairsIt(boolean repairs) throws IOException {
    mine.write(OWN, "package toy; class Own { void run() { gone(); } }");
    String repair =
        """
        Files.writeString(Path.of("FILE"), "package toy; class Own {}");
        String commit = "git -c user.name=A -c user.email=a@localhost commit -qam Repair";
        System.exit(new ProcessBuilder(commit.split(" ")).start().waitFor());
        """;
    course.write(
        "coursekit/lessons/src/main/java/dev/rediscover/lessons/desk/Update.java",
        "void main() throws Exception {" + (repairs ? repair.replace("FILE", OWN) : "") + "}");
    goOn();

    assertThat(mine.update())
        .filteredOn(line -> line.contains("Own.run does not compile"))
        .hasSize(repairs ? 0 : 1);
  }

  @Test
  void update_ofAFolderThatIsNoClone_saysWhatToDo() {
    assertThatThrownBy(new ToyGit(folder)::update)
        .isInstanceOf(UpdateError.class)
        .hasMessageContaining("project, drills and design labs");
  }
}
