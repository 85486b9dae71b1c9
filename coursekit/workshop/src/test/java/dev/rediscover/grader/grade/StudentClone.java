package dev.rediscover.grader.grade;

import dev.rediscover.tools.history.GitProcess;
import dev.rediscover.workshop.handout.TestShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/// A student's repository. Times are days after the deadline.
record StudentClone(Path folder) {
  static final Instant DUE = Instant.parse("2020-02-01T12:00:00Z");

  static Instant day(double day) {
    return DUE.plus(Duration.ofMinutes(Math.round(day * 24 * 60)));
  }

  /// Commits all files, and returns how the reports name the commit. The first commit creates the
  /// repository, with the branch `main`.
  String commit(double day) throws IOException {
    if (!Files.exists(folder.resolve(".git"))) {
      git(day, "init", "--initial-branch=main");
    }
    git(day, "add", "--all");
    git(day, "commit", "--allow-empty", "-m", "Work");
    return "commit " + git(day, "rev-parse", "--short=9", "HEAD");
  }

  String git(double day, String... arguments) throws IOException {
    ProcessBuilder builder = GitProcess.in(folder, arguments);
    builder.environment().putAll(TestShell.committingAt(day(day).toString()));
    return TestShell.Result.of(builder).expect(0).strip();
  }
}
