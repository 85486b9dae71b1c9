package dev.rediscover.workshop.ci;

import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import dev.rediscover.workshop.handout.TestShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
      Map.of(
          "a/ServerTest.java", "final",
          "a/WeekTest.java", "week01-cache",
          "a/workshop/grade/GradeTest.java", "coursekit/workshop",
          "a/workshop/handout/TermTest.java", "coursekit/workshop",
          "a/StartHereTest.java", "acceptance",
          "a/StageTest.java", "exercises/project",
          "a/NewTest.java", "new-module");

  /// The tests that `--all` adds.
  static final Map<String, String> RELEASE_TESTS =
      Map.of(
          "a/EmbeddingTest.java", "acceptance",
          "a/workshop/grade/CheatingTest.java", "coursekit/workshop",
          "a/project/proof/RediscoverStagesTest.java", "solutions/project",
          "a/PartitionStageTest.java", "exercises/project",
          "a/ReleasedCloneTest.java", "coursekit/workshop",
          "a/project/proof/WrongSolutionsTest.java", "solutions/project",
          "a/ide/ImportTest.java", "acceptance",
          "a/publishing/NotesTest.java", "acceptance");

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
    try (var setup = ToyCheckout.class.getResourceAsStream("/ci/setup.sh")) {
      write(".ci/setup.sh", new String(setup.readAllBytes(), StandardCharsets.UTF_8));
    }
    write(".gitignore", "target/\n");
    write(".ci/lint", "#!/bin/sh\n");
    write("distribution/release/build-book", "#!/bin/sh\necho book built\n");
    write("distribution/release/dry-run-image", "#!/bin/sh\necho image built\n");
    write("week02-ttl-lru/pom.xml", "");
    var tests = new TreeMap<>(DEFAULT_TESTS);
    tests.putAll(RELEASE_TESTS);
    tests.forEach((test, module) -> write(module + "/src/test/java/" + test, ""));
    tests.values().removeIf("acceptance"::equals);
    write("coursekit/slow-tests.txt", String.join("\n", tests.keySet()) + "\n");
    succeed("chmod +x .ci/lint distribution/release/* && git init --quiet");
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
