package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.build.Git;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A learner's solved clone of a release, whose origin has moved on to this repository's HEAD.
/// [ReleasedCloneTest] describes the files that it is made from.
final class SolvedClone {
  record Solved(String module, String id, int points) {
    static Solved parse(String line) {
      String[] words = line.split(" ");
      return new Solved(words[0], words[1], Integer.parseInt(words[2]));
    }
  }

  /// What every released updater says about the starters whose given code has moved to a base
  /// class.
  private static final String SPLIT_STARTER =
      " *! ((Keyspace\\.\\w+|ReadWriteStore\\.\\w+|RespReader\\.release) has a new signature"
          + "|Keyspace\\.write was changed by both).*";

  private final String release;
  private final String head;
  private final TestShell learner;

  SolvedClone(Path folder, String release, String commit) throws Exception {
    TestShell.require("git");
    TestShell.require("mvn");
    assumeTrue(
        new Git(CourseCopy.ORIGINAL).run("cat-file", "-e", commit + "^{commit}").isGood(),
        "the repository's history is not available");
    this.release = release;
    head = new TestShell(CourseCopy.ORIGINAL).git("rev-parse", "HEAD");
    var shell = new TestShell(folder);
    shell.git("clone", "--quiet", "--shared", "--bare", CourseCopy.ORIGINAL.toString(), "origin");
    // HEAD may be detached here, so the origin gets a branch of its own.
    shell.git("-C", "origin", "update-ref", "refs/heads/course", commit);
    shell.git("clone", "--quiet", "--shared", "--branch", "course", "origin", "learner");
    shell.git("-C", "origin", "update-ref", "refs/heads/course", head);
    shell.git("-C", "origin", "symbolic-ref", "HEAD", "refs/heads/course");
    learner = new TestShell(folder.resolve("learner"));
    learner.git("pull", "--quiet", "--ff-only", fixture("solved-clone.bundle").toString(), "main");
  }

  TestShell learner() {
    return learner;
  }

  List<Solved> solved() throws Exception {
    return Files.readAllLines(fixture("solved-clone.txt")).stream().map(Solved::parse).toList();
  }

  /// Runs the release's own updater, which must reach HEAD and warn only of [#SPLIT_STARTER].
  void update() throws Exception {
    String output = learner.succeed("./course update");

    assertThat(output).contains("Updated to the version");
    assertThat(output.lines().filter(line -> line.contains(" ! ")))
        .allMatch(line -> line.matches(SPLIT_STARTER));
    assertThat(learner.git("merge-base", "HEAD", head)).isEqualTo(head);
  }

  private Path fixture(String name) throws Exception {
    return Path.of(SolvedClone.class.getResource("/released/" + release + "/" + name).toURI());
  }
}
