package dev.rediscover.lessons.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.Fingerprint;
import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.SourceMembers;
import dev.rediscover.lessons.workspace.Place;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Updates fully solved clones of earlier versions of this repository to its HEAD.
@Timeout(300)
class CloneUpdateTest {
  private static final Path COURSE = Path.of("../..").toAbsolutePath().normalize();
  private static final String PROGRAM =
      "coursekit/lessons/src/main/java/dev/rediscover/lessons/desk/Update.java";

  /// What an update says about the methods that have moved to a starter's base class, and about the
  /// one whose given lines changed with them.
  private static final String SPLIT_STARTERS =
      "(! )?((Keyspace\\.(find|peek|putKeepingDeadline|remove|setRange)|RespReader\\.release"
          + "|ReadWriteStore\\.(append|delete|getSet|incrBy|set)) (has a new sig|is called other)"
          + "|Keyspace\\.write was changed by both).*";

  /// The reference's lines of `Keyspace.write` and `SnapshotFrame.of` that an earlier solution
  /// lacks. Both methods are given, but a learner's own version stays.
  private static final String REPLACED_BY_OWN_CODE =
      "return writeStringRecord\\(handle, key, value\\);|return new SnapshotFrame\\(\n.*"
          + "|import .*StandardCharsets;(?=(?s:.*)class SnapshotFrame)";

  @TempDir private Path folder;

  /// @param hasCommand whether that version has `-Dupdate`, and so runs its own code for it
  /// @param named the members that need the learner's attention, which the update must name
  @ParameterizedTest
  @CsvSource({
    "6a8ef4a, false, Dispatcher.run RespWriter.rollback RespWriter.room SampledLfu.rank"
        + " SampledLru.rank",
    "1, true, ''",
    "1.1.0, true, ''",
    "1.2.0, true, ''"
  })
  void solvedCloneKeepsItsCodeAndGetsAllGivenLines(String version, boolean hasCommand, String named)
      throws Exception {
    Path clone = cloneAt(version);
    List<String> solved = solveEverything(clone);
    if (!hasCommand) {
      git(clone, "checkout", "origin/HEAD", "--", "coursekit/lessons");
    } else {
      GivenFileEdits.make(clone);
    }

    String report = update(clone);
    String output = report.replaceAll(SPLIT_STARTERS, "");
    String learner = git(clone, "rev-list", "-1", "--merges", "HEAD").strip() + "^1";
    List<String> finished = Update.finish(clone);

    if (hasCommand) {
      GivenFileEdits.assertCarriedOver(clone);
      assertThat(finished)
          .anyMatch(line -> line.contains("! Records.allocate was changed by both"))
          .noneMatch(line -> line.contains("does not compile"));
    }
    assertNothingToRestore(clone);
    assertThat(git(clone, "status", "--porcelain")).isEmpty();

    assertThat(git(clone, "diff", "origin/HEAD", "--", "coursekit/retired")).isEmpty();
    assertThat(solved).hasSizeGreaterThan(20);
    var warnings =
        Pattern.compile(
            "(\\S+) (?:has a new sig|was changed by both|is called other|does not comp)");
    assertThat(
            warnings.matcher(output).results().map(warning -> warning.group(1)).distinct().sorted())
        .as(output)
        .containsExactly(named.isEmpty() ? new String[0] : named.split(" "));
    if (named.isEmpty()) {
      assertWeeksCompile(clone);
    }
    for (String path : solved) {
      String mine = Files.readString(clone.resolve(path));
      String retired = "coursekit/retired/" + path.replace("/main/", "/starter/");
      String current =
          Stream.of(retired, MovedSource.given(path), path)
              .filter(file -> Files.exists(clone.resolve(file)))
              .findFirst()
              .orElseThrow();
      String starter = git(clone, "show", "origin/HEAD:" + current);
      assertThat(SourceMembers.isWhole(mine)).as(path).isTrue();
      if (!named.contains(path.replaceAll(".*/|java$", ""))) {
        String expected = starter.replaceAll(REPLACED_BY_OWN_CODE, "");
        assertThat(givenLines(expected)).as(path).isSubsetOf(lines(mine));
      }
      String before = git(clone, "show", learner + ":" + path);
      String old = git(clone, "show", commit(version) + ":" + path);
      List<String> written = new ArrayList<>(lines(before));
      written.removeAll(lines(old));
      written.removeIf(line -> line.startsWith("import "));
      assertThat(lines(mine)).as(path).containsAll(written);
    }
    if (hasCommand) {
      assertThat(clone.resolve("week01-cache/src/main/java/dev/rediscover/store/Keyspace.java"))
          .content()
          .containsIgnoringWhitespaces("Removal why) { changing(handle); index.removed(handle);");
    } else {
      // This version precedes the first release, and no starter has its missing lines any more.
      assertThat(report).contains("Keyspace.remove");
    }
  }

  @Test
  void debugPrintInAMethodThatHasMoved_stillCompiles() throws Exception {
    Path clone = cloneAt("1.4.0");
    Path link =
        clone.resolve(
            "week03-replication/src/main/java/dev/rediscover/replication/ReplicaLink.java");
    String print = " System.out.println(bytes);";
    Files.writeString(
        link, Files.readString(link).replaceFirst("void received\\(.*\\{", "$0" + print));

    assertThat(update(clone)).contains("keeps the private methods that your code calls");

    assertThat(link).content().contains(print, "extends ReplicaLinkBase");
    assertWeeksCompile(clone);
    assertNothingToRestore(clone);
  }

  @Test
  void unfinishedWorkOnReplacedExercises_isNotLost() throws Exception {
    Path clone = cloneAt("1.2.0");
    String election = "week07-raft/src/main/java/dev/rediscover/raft/Election.java";
    String log = "week03-replication/src/main/java/dev/rediscover/persistence/AppendLog.java";
    for (String path : List.of(election, log)) {
      String starter = Files.readString(clone.resolve(path));
      Files.writeString(
          clone.resolve(path), starter.replaceFirst("throw new Unsup", "int mine; $0"));
    }
    Path ownTest = clone.resolve("week07-raft/src/test/java/dev/rediscover/raft/OwnTest.java");
    Files.writeString(ownTest, "package dev.rediscover.raft; class OwnTest {}");

    update(clone);

    assertThat(Update.finish(clone)).anyMatch(line -> line.contains("retired/README.md"));
    assertThat(git(clone, "diff", "--name-only", "origin/HEAD").lines().map(clone::resolve))
        .containsExactly(clone.resolve(election), ownTest);
    assertThat(clone.resolve(election)).content().contains("int mine;");
    assertThat(Fingerprint.files(clone.resolve("kept")))
        .anyMatch(file -> file.endsWith(log) && Place.read(file).contains("int mine;"));
    assertThat(Update.finish(clone)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1.1.0, RaftEnvironment.java", "1.2.0, host/HostNode.java"})
  void projectKeepsItsEditsToTheGivenRaftFiles(String version, String changedByBoth)
      throws Exception {
    Path clone = cloneAt(version);
    Path raft = clone.resolve("exercises/project/src/main/java/dev/rediscover/project/raft");
    List<Path> edited = List.of(raft.resolve("LogEntry.java"), raft.resolve(changedByBoth));
    for (Path file : edited) {
      String member = "\n  static int mine() { return Own.ONE; }\n}\n";
      Files.writeString(file, Files.readString(file).replaceFirst("}\\s*$", member));
      String header = Files.readAllLines(file).getFirst();
      Files.writeString(
          file.resolveSibling("Own.java"),
          header
              + "\nclass Own {\n  static int ONE = 1;\n"
              + "  dev.rediscover.project.raft.Rpc rpc;\n}\n");
    }

    update(clone);

    assertThat(Update.finish(clone))
        .isNotEmpty()
        .noneMatch(line -> line.contains("!") || line.contains("retired"));
    for (Path file : edited) {
      assertThat(file).content().contains("mine()");
      assertThat(file.resolveSibling("Own.java")).exists();
    }
    assertThat(edited.getLast()).content().containsAnyOf("long term()", "MAX_NODES = 32");
    assertThat(git(clone, "diff", "origin/HEAD", "--", "coursekit")).isEmpty();
    assertThat(git(clone, "status", "--porcelain")).isEmpty();
  }

  @Test
  void templateCopyThatItsOwnUpdaterHasDamaged_isRepaired() throws Exception {
    Path clone = cloneAt("1.2.0");
    git(clone, "checkout", "--quiet", "--orphan", "copy");
    git(clone, "-c", "user.name=A", "-c", "user.email=a@localhost", "commit", "-qm", "Copy");
    List<String> solved = solveEverything(clone);
    String latest = git(clone, "rev-parse", "origin/HEAD").strip();
    git(folder.resolve("origin"), "update-ref", "HEAD", commit("1.3.0"));
    update(clone);
    assertThat(git(clone, "diff", "--name-only", "origin/HEAD").lines()).hasSizeGreaterThan(900);

    git(folder.resolve("origin"), "update-ref", "HEAD", latest);
    git(clone, "checkout", latest, "--", "coursekit/lessons");
    assertThat(update(clone).replaceAll(SPLIT_STARTERS, ""))
        .contains("Repaired")
        .doesNotContain(" ! ");

    assertThat(git(clone, "diff", "--name-only", latest).lines()).hasSameElementsAs(solved);
    assertNothingToRestore(clone);
    assertWeeksCompile(clone);
  }

  @Test
  void editedCopyOfAGivenFile_isNamed_althoughARetiredExerciseHasItsPath() throws Exception {
    Path clone = cloneAt("1.3.0");
    String log = "week03-replication/src/main/java/dev/rediscover/persistence/AppendLog.java";
    String given = Files.readString(clone.resolve(MovedSource.given(log)));
    Files.writeString(clone.resolve(log), given.replaceFirst("}\\s*$", "  int mine;\n}\n"));
    git(clone, "checkout", "origin/HEAD", "--", "coursekit/lessons");

    assertThat(update(clone)).contains("! " + log + " replaces a given file");
  }

  /// `./course update` runs compiled classes, which look for `retired` at the root after the merge.
  @Test
  void solvedRetiredExercises_surviveTheMoveOfTheirFolder() throws Exception {
    Path clone = cloneAt("1.3.0");
    var solved = new ArrayList<String>();
    for (String path : git(clone, "ls-files", "retired/week*/src/solution/*").lines().toList()) {
      solved.add(path.replaceAll("^retired/|\\.txt$", "").replace("/solution/", "/main/"));
      new WorkingCopy(clone).write(solved.getLast(), Files.readString(clone.resolve(path)));
    }
    String classes = folder.resolve("updater").toString();
    String sources = clone.resolve("coursekit/lessons/src/main/java").toString();
    String[] build = {"-d", classes, "-sourcepath", sources, clone.resolve(PROGRAM).toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, build)).isZero();

    assertThat(java(clone, "-cp", classes, "dev.rediscover.lessons.desk.Update", "."))
        .contains("Updated to the version")
        .doesNotContain("does not compile");

    assertThat(Update.finish(clone)).isEmpty();
    assertThat(clone.resolve("retired")).doesNotExist();
    assertThat(git(clone, "diff", "--name-only", "origin/HEAD").lines())
        .hasSizeGreaterThan(10)
        .hasSameElementsAs(solved);
  }

  private static void assertNothingToRestore(Path clone) {
    assertThat(Update.finish(clone))
        .allMatch(note -> note.startsWith("These methods are now given"));
  }

  /// The commit of a release. A version that precedes the first release is given as a commit.
  private static String commit(String version) {
    return CheckHistory.COURSE.find(version).map(CheckHistory.Release::commit).orElse(version);
  }

  private Path cloneAt(String version) {
    assumeTrue(
        new Git(COURSE).run("cat-file", "-e", commit(version) + "^{commit}").isGood(),
        "the repository's history is not available");
    // HEAD may be detached here, so the clone's origin is a copy with a branch.
    Path origin = folder.resolve("origin");
    git(folder, "clone", "--quiet", "--shared", "--bare", COURSE.toString(), "origin");
    git(origin, "branch", "latest", git(COURSE, "rev-parse", "HEAD").strip());
    git(origin, "symbolic-ref", "HEAD", "refs/heads/latest");
    git(folder, "clone", "--quiet", "--shared", "--no-checkout", origin.toString(), "clone");
    Path clone = folder.resolve("clone");
    git(clone, "reset", "--quiet", "--hard", commit(version));
    return clone;
  }

  /// Replaces each starter that has an exercise with the reference solution of the same version.
  private static List<String> solveEverything(Path clone) throws IOException {
    var solved = new ArrayList<String>();
    for (String path : git(clone, "ls-files", "solutions/*/src/main/*.java").lines().toList()) {
      List<String> solution = Files.readAllLines(clone.resolve(path));
      if (solution.stream().anyMatch(Marked::isMark)) {
        solved.add(path.substring("solutions/".length()));
        List<String> code = solution.stream().filter(line -> !Marked.isMark(line)).toList();
        Files.writeString(clone.resolve(solved.getLast()), String.join("\n", code) + "\n");
      }
    }
    return solved;
  }

  /// Weeks 7 and 8 are left out because they need Ratis.
  private void assertWeeksCompile(Path clone) {
    var arguments = new ArrayList<>(List.of("-d", folder.resolve("classes").toString()));
    git(
            clone,
            "ls-files",
            "week0[1-5]*/src/main/*.java",
            "week0[1-5]*/src/given/*.java",
            "exercises/src/main/*.java")
        .lines()
        .filter(path ->
            !path.contains("/given/")
                || !Files.exists(clone.resolve(MovedSource.replacement(path))))
        .forEach(path -> arguments.add(clone.resolve(path).toString()));
    var errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));
    assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
  }

  private static String update(Path clone) throws IOException, InterruptedException {
    return java(clone, PROGRAM, ".");
  }

  private static String java(Path clone, String... arguments)
      throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of(arguments));
    Process update =
        new ProcessBuilder(command).directory(clone.toFile()).redirectErrorStream(true).start();
    String output = new String(update.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(update.waitFor()).as(output).isZero();
    return output;
  }

  private static List<String> givenLines(String starter) {
    return lines(
        starter.replaceAll("throw new Unsupported\\w+\\(\\s*\"exercise (?s:.*?)\"\\);", ""));
  }

  /// The lines of code, without comments and indentation.
  private static List<String> lines(String source) {
    return source
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("//"))
        .toList();
  }

  private static String git(Path where, String... arguments) {
    Git.Answer answer = new Git(where).run(arguments);
    assertThat(answer.code()).as("git %s: %s", List.of(arguments), answer.text()).isZero();
    return answer.text();
  }
}
