package dev.rediscover.workshop.ci;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.workshop.handout.TestShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A repository with the real scripts of `.ci` and placeholder files, in which Maven is a script.
final class ToyCheckout {
  /// The slow tests of a default run, with their modules.
  static final Map<String, String> DEFAULT_TESTS =
      Map.ofEntries(
          Map.entry("a/ServerTest.java", "final"),
          Map.entry("a/Week1Test.java", "week01-cache"),
          Map.entry("a/Week2Test.java", "week02-ttl-lru"),
          Map.entry("a/Week3Test.java", "week03-replication"),
          Map.entry("a/Week5Test.java", "week05-sharding"),
          Map.entry("a/Week7Test.java", "week07-raft"),
          Map.entry("a/DrillTest.java", "exercises"),
          Map.entry("a/DesignTest.java", "exercises/system-design"),
          Map.entry("a/StageTest.java", "exercises/project"),
          Map.entry("a/HintTest.java", "coursekit/lessons"),
          Map.entry("a/LintTest.java", "coursekit/workshop"),
          Map.entry("a/SlowTestListTest.java", "coursekit/workshop"),
          Map.entry("a/rediscover/workshop/hunt/HuntsTest.java", "coursekit/workshop"),
          Map.entry("a/CommandCheckTest.java", "coursekit/workshop"),
          Map.entry("a/GradeTest.java", "coursekit/workshop"),
          Map.entry("a/LastReleaseUpdateTest.java", "coursekit/workshop"));

  /// The tests that `--all` adds.
  static final Map<String, String> RELEASE_TESTS =
      Map.ofEntries(
          Map.entry("a/ReplicatedMemoryTest.java", "final"),
          Map.entry("a/BookTest.java", "coursekit/workshop"),
          Map.entry("a/OwnRaftClusterTest.java", "coursekit/workshop"),
          Map.entry("a/StartHereTest.java", "acceptance"),
          Map.entry("acceptance/checkpoints/CorePathTest.java", "acceptance"),
          Map.entry("a/EmbeddingTest.java", "acceptance"),
          Map.entry("a/workshop/grade/CheatingTest.java", "coursekit/workshop"),
          Map.entry("a/TermTest.java", "coursekit/workshop"),
          Map.entry("a/project/proof/RediscoverStagesTest.java", "solutions/project"),
          Map.entry("a/PartitionStageTest.java", "exercises/project"),
          Map.entry("a/ReleasedLinkTest.java", "coursekit/workshop"),
          Map.entry("a/ReleasedCloneTest.java", "coursekit/workshop"),
          Map.entry("a/project/proof/WrongSolutionsTest.java", "solutions/project"),
          Map.entry("acceptance/ide/ImportTest.java", "acceptance"),
          Map.entry("acceptance/publishing/NotesTest.java", "acceptance"));

  private final Path folder;
  private final Path root;
  private final TestShell shell;

  ToyCheckout(Path folder) throws Exception {
    this.folder = folder;
    this.root = folder.resolve("checkout");
    this.shell =
        new TestShell(root, Map.of("XDG_CACHE_HOME", folder + "/cache", "TMPDIR", "" + folder));
    Files.createDirectories(root.resolve(".ci"));
    try (Stream<Path> entries = Files.list(Repository.root().resolve(".ci"))) {
      for (Path script : entries.filter(Files::isRegularFile).toList()) {
        Path copy = root.resolve(".ci").resolve(script.getFileName());
        Files.copy(script, copy, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    write(".ci/setup.sh", Texts.read(Path.of("src/test/resources/ci/setup.sh")));
    write(".gitignore", "target/\n");
    write("course", "#!/bin/sh\necho course \"$@\"\n");
    write(".ci/lint", "#!/bin/sh\n");
    write(
        "distribution/release/build-book",
        """
        #!/bin/sh
        echo book built from
        ls $PROOF_CHECKOUT/coursekit/workshop/target/course/kills || :
        """);
    write("distribution/release/dry-run-image", "#!/bin/sh\necho image built\n");
    write("week02-ttl-lru/pom.xml", "");
    var tests = new TreeMap<>(DEFAULT_TESTS);
    tests.putAll(RELEASE_TESTS);
    tests.forEach((test, module) -> write(module + "/src/test/java/" + test, ""));
    write("coursekit/workshop/smoke-tests.txt", "");
    tests.values().removeAll(List.of("acceptance", "coursekit/workshop"));
    write("coursekit/testkit/slow-tests.txt", String.join("\n", tests.keySet()) + "\n");
    succeed("chmod +x course .ci/lint distribution/release/* && git init --quiet");
    commit();
  }

  void write(String path, String text) {
    Texts.write(root.resolve(path), text);
  }

  void commit() {
    shell.commitAll("Change");
  }

  /// The test classes that Maven has been asked to run.
  List<String> testsRun() {
    return Texts.read(folder.resolve("tests-run")).lines().toList();
  }

  String succeed(String command) throws IOException, InterruptedException {
    return shell.succeed(command);
  }

  TestShell.Result run(String command) throws IOException, InterruptedException {
    return shell.run(command);
  }
}
