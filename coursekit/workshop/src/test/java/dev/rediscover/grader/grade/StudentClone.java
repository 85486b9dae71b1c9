package dev.rediscover.grader.grade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.history.GitProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/// A student's repository. Times are days after the deadline.
record StudentClone(Path folder) {
  static final Instant DUE = Instant.parse("2020-02-01T12:00:00Z");

  static Instant day(double day) {
    return DUE.plus(Duration.ofMinutes(Math.round(day * 24 * 60)));
  }

  /// Commits all files, and returns how the reports name the commit.
  String commit(double day) throws IOException {
    git(day, "add", "--all");
    git(day, "commit", "--allow-empty", "-m", "Work");
    return "commit " + git(day, "rev-parse", "--short=9", "HEAD");
  }

  String git(double day, String... arguments) throws IOException {
    ProcessBuilder builder = GitProcess.in(folder, arguments).redirectErrorStream(true);
    for (String role : new String[] {"GIT_AUTHOR_", "GIT_COMMITTER_"}) {
      builder
          .environment()
          .putAll(
              Map.of(
                  role + "NAME", "A",
                  role + "EMAIL", "a@localhost",
                  role + "DATE", day(day).toString()));
    }
    Process git = builder.start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertThat(git.onExit().join().exitValue()).as(output).isZero();
    return output.strip();
  }
}
