package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.build.Git;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Path;

/// A learner's solved clone of a release, whose origin has moved on to this repository's HEAD.
final class SolvedClone {
  /// What every released updater says about the starters whose given code has moved to a base
  /// class.
  private static final String SPLIT_STARTER =
      " *! ((Keyspace\\.\\w+|ReadWriteStore\\.\\w+|RespReader\\.release) has a new signature"
          + "|Keyspace\\.write was changed by both).*";

  private final String head;
  private final TestShell learner;

  SolvedClone(Path folder, String commit) throws Exception {
    TestShell.require("git");
    TestShell.require("mvn");
    assumeTrue(
        new Git(CourseCopy.ORIGINAL).run("cat-file", "-e", commit + "^{commit}").isGood(),
        "the repository's history is not available");
    head = new TestShell(CourseCopy.ORIGINAL).git("rev-parse", "HEAD");
    var shell = new TestShell(folder);
    shell.git("clone", "--quiet", "--shared", "--bare", CourseCopy.ORIGINAL.toString(), "origin");
    // HEAD may be detached here, so the origin gets a branch of its own.
    shell.git("-C", "origin", "update-ref", "refs/heads/course", commit);
    shell.git("clone", "--quiet", "--shared", "--branch", "course", "origin", "learner");
    shell.git("-C", "origin", "update-ref", "refs/heads/course", head);
    shell.git("-C", "origin", "symbolic-ref", "HEAD", "refs/heads/course");
    learner = new TestShell(folder.resolve("learner"));
    ReleasedWork.commitSolutions(learner);
  }

  TestShell learner() {
    return learner;
  }

  /// Runs the release's own updater, which must reach HEAD and warn only of [#SPLIT_STARTER].
  void update() throws Exception {
    String output = learner.succeed("./course update");

    assertThat(output).contains("Updated to the version");
    assertThat(output.lines().filter(line -> line.contains(" ! ")))
        .allMatch(line -> line.matches(SPLIT_STARTER));
    assertThat(learner.git("merge-base", "HEAD", head)).isEqualTo(head);
  }
}
