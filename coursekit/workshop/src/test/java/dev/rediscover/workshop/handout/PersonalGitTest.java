package dev.rediscover.workshop.handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.GitObjects;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.desk.Update;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the updater, the handout and the grader for a user who has `git/personal.gitconfig`. Each
/// gets a process of its own, because Git finds the settings through the environment.
@Timeout(600)
class PersonalGitTest {
  private static final String WORK = "week01-toy/src/main/java/build/Work.java";
  private static final String TOOL = "coursekit/build/tool.txt";
  private static final String ATTRIBUTES = "* text=auto eol=lf\n";
  private static final String SOLUTION = "return 42;";
  private static final String PLACEHOLDER =
      "throw new UnsupportedOperationException(\"exercise 1.1: answer\");";

  @TempDir private Path home;

  private final Map<String, String> environment = new HashMap<>();
  private TestShell course;
  private TestShell mine;

  @BeforeEach
  void createUserAndCourse() throws Exception {
    TestShell.require("git");
    Files.copy(Path.of("src/test/resources/git/personal.gitconfig"), home.resolve(".gitconfig"));
    Texts.write(home.resolve("ignore"), "build/\n*.jar\nsecret.*\n");
    Texts.write(home.resolve("attributes"), "*.java merge=union\n");
    for (String name : List.of("prepare-commit-msg", "post-checkout", "pre-merge-commit")) {
      Path hook = home.resolve("template/hooks/" + name);
      Texts.write(hook, "#!/bin/sh\nexit 1\n");
      assertThat(hook.toFile().setExecutable(true)).isTrue();
    }
    environment.put("HOME", home.toString());
    environment.put("CLASSPATH", System.getProperty("java.class.path"));
    environment.put("GIT_DEFAULT_HASH", "sha256");

    course = new TestShell(Files.createDirectory(home.resolve("course")));
    mine = new TestShell(Files.createDirectory(home.resolve("my course")), environment);
    course.git("init", "--initial-branch=main", "--object-format=sha1");
    for (String path : List.of("a.md", "b.md", "c.md", "d.md", "e.md", TOOL, "given.jar")) {
      write(course, path, path + "\n");
    }
    write(course, ".gitattributes", ATTRIBUTES);
    write(course, WORK, work(PLACEHOLDER));
    course.commitAll("First version");
  }

  @Test
  void cloneIsUpdated_andKeepsItsWorkTagsAndPrivateFiles() throws Exception {
    mine.git("clone", "../course", ".");
    mine.git("tag", "handed-in");
    mine.git("remote", "set-url", "origin", "./short-name");
    mine.succeed("git config --global url.../course.insteadOf ./short-name");
    write(mine, WORK, work(SOLUTION).replace("\n", "\r\n"));
    write(mine, "exercises/project/servers/python/secret.py", "private");
    releaseSecondVersion();
    exportAnotherRepository();

    assertThat(mine.succeed(java(Update.class, "."))).doesNotContain("warning", "!");

    assertOnlyTheSolutionDiffers();
    assertThat(mine.git("tag")).isEqualTo("handed-in");
    assertThat(mine.git("log", "-1", "--format=%an: %s"))
        .isEqualTo("Ann Learner: Update the course");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void zipCopyIsUpdated_byFollowingTheAdvice(boolean beganWithSha256) throws Exception {
    course.git("checkout-index", "--all", "--prefix=" + mine.folder() + "/");
    write(mine, WORK, work(SOLUTION));
    releaseSecondVersion();
    if (beganWithSha256) {
      mine.succeed("git init");
      mine.commitAll("My copy");
    }

    String advice =
        failure(java(Update.class, ". ../course"))
            .lines()
            .filter(line -> line.matches("  (git|mv) .*"))
            .collect(Collectors.joining("\n"));
    // The failing hook and signing program would also stop the user's own commit.
    String commit = "-c core.hooksPath=none -c user.email=a@localhost commit --no-gpg-sign";
    mine.succeed(advice.replace("commit", commit));
    mine.succeed(java(Update.class, ". ../course"));

    assertOnlyTheSolutionDiffers();
  }

  @Test
  void ignoredFileThatTheCourseAdds_isNeitherCommittedNorOverwritten() throws Exception {
    mine.git("clone", "../course", ".");
    write(mine, "secret.md", "private");
    write(course, "secret.md", "public");
    releaseSecondVersion();

    assertThat(failure(java(Update.class, "."))).contains("secret.md", "rolled back");
    assertThat(mine.folder().resolve("secret.md")).hasContent("private");
    assertThat(mine.git("rev-list", "HEAD")).hasLineCount(1);
  }

  /// As with `clone.defaultRemoteName` and `branch.autoSetupMerge=always`.
  @Test
  void branchThatTracksALocalBranch_isUpdatedFromTheOnlyRemote() throws Exception {
    mine.git("clone", "--origin=school", "../course", ".");
    mine.git("switch", "--create", "work", "--track", "main");
    write(mine, WORK, work(SOLUTION));
    releaseSecondVersion();

    mine.succeed(java(Update.class, "."));

    assertOnlyTheSolutionDiffers();
  }

  @ParameterizedTest
  @CsvSource({
    "PATH=/missing, Cannot run program",
    "GIT_TEST_ASSUME_DIFFERENT_OWNER=1 GIT_CONFIG_NOSYSTEM=1, safe.directory",
    "echo [ >> ~/.gitconfig;, .gitconfig"
  })
  void gitThatCannotRun_isQuoted(String setup, String message) throws Exception {
    mine.git("clone", "../course", ".");

    assertThat(failure(setup + " " + java(Update.class, ".")))
        .contains(message)
        .doesNotContain("git init");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void handoutIsReleasedAndMerged(boolean beganWithSha256) throws Exception {
    if (beganWithSha256) {
      mine.succeed("git init");
    }
    mine.succeed("git config --global protocol.file.allow never");
    exportAnotherRepository();
    mine.succeed(java(Release.class, "first"));
    write(mine, "deadlines.md", "Friday");
    mine.commitAll("Add the deadlines");

    mine.succeed(java(Release.class, "second"));

    assertThat(mine.git("log", "-1", "--format=%an: %s")).isEqualTo("Ann Learner: Merge: second");
    assertThat(mine.git("show", "HEAD:" + TOOL)).isEqualTo("second");
    assertThat(mine.git("rev-parse", "--show-object-format"))
        .isEqualTo(beganWithSha256 ? "sha256" : "sha1");
  }

  @Test
  void graderReadsAHistory_evenIfTheSettingsAreBroken() throws Exception {
    Texts.write(home.resolve(".gitconfig"), "[");
    exportAnotherRepository();

    assertThat(mine.succeed(java(ReadHistory.class, "../course/.git")))
        .contains(course.git("rev-parse", "HEAD"));
  }

  static final class Release {
    public static void main(String[] arguments) {
      byte[] text = (arguments[0] + "\n").getBytes(UTF_8);
      var files = new HashMap<>(Map.of("course", text, "serve", text, "compare", text, TOOL, text));
      files.put(".gitattributes", ATTRIBUTES.getBytes(UTF_8));
      new HandoutRepository(Path.of("").toAbsolutePath()).release(files, arguments[0]);
    }
  }

  static final class ReadHistory {
    public static void main(String[] arguments) throws Exception {
      System.out.println(new GitObjects(Path.of(arguments[0])).ask("rev-list HEAD --"));
    }
  }

  /// As in a hook, or in a shell that manages dotfiles with Git.
  private void exportAnotherRepository() {
    for (String name : List.of("DIR", "WORK_TREE", "INDEX_FILE", "OBJECT_DIRECTORY")) {
      environment.put("GIT_" + name, home.resolve("dotfiles").toString());
    }
    environment.put("GIT_ICASE_PATHSPECS", "1");
  }

  private void releaseSecondVersion() {
    write(course, WORK, work(PLACEHOLDER.replace("answer", "return the answer")));
    write(course, TOOL, "second\n");
    course.commitAll("Second version");
  }

  private void assertOnlyTheSolutionDiffers() {
    assertThat(mine.git("diff", "--name-only", course.git("rev-parse", "HEAD"), "HEAD"))
        .isEqualTo(WORK);
    assertThat(mine.folder().resolve(WORK)).hasContent(work(SOLUTION));
    assertThat(mine.folder().resolve(TOOL)).hasContent("second");
  }

  private String failure(String script) throws Exception {
    return mine.run(script).expect(1);
  }

  private static String java(Class<?> main, String arguments) {
    return "\"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 '" + main.getName() + "' " + arguments;
  }

  private static String work(String body) {
    return "class Work {\n  int answer() {\n    " + body + "\n  }\n}\n";
  }

  private static void write(TestShell repository, String path, String text) {
    Texts.write(repository.folder().resolve(path), text);
  }
}
