package dev.rediscover.lessons.build;

import dev.rediscover.lessons.history.CourseHistory;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// What git knows of the learner's repository. Where there is no git, or no repository, it knows nothing.
public final class Git {
  /// What came of a call.
  ///
  /// @param code git's exit code; -1 where there is no git, or it took too long
  /// @param text what it printed, errors included
  public record Answer(int code, String text) {
    /// Whether git did what it was asked for.
    public boolean isGood() {
      return code == 0;
    }
  }

  private final Path root;

  /// @param root the repository
  public Git(Path root) {
    this.root = root;
  }

  /// The commit of `branch` whose files were copied to start this repository, which has a history
  /// of its own. Of equal matches it is the oldest, because merging a change twice loses nothing.
  public Optional<String> copiedFrom(String branch) {
    return run("rev-list", "-1", "HEAD", branch, "--").isGood()
        ? new CourseHistory(this::pipe, branch).originsOf("HEAD").stream().findFirst()
        : Optional.empty();
  }

  /// Calls git and waits as long as a fetch may take.
  public Answer run(String... arguments) {
    return run(ProcessBuilder.Redirect.PIPE, ProcessBuilder.Redirect.PIPE, arguments);
  }

  /// Calls git with standard input, and returns its output without any warnings.
  ///
  /// @throws UncheckedIOException with git's message if it fails
  public String pipe(String input, String... arguments) {
    try {
      File in = Files.createTempFile("git", ".in").toFile();
      File errors = Files.createTempFile("git", ".err").toFile();
      try {
        Files.writeString(in.toPath(), input);
        Answer answer =
            run(ProcessBuilder.Redirect.from(in), ProcessBuilder.Redirect.to(errors), arguments);
        if (!answer.isGood()) {
          throw new IOException(
              new String(Files.readAllBytes(errors.toPath()), StandardCharsets.UTF_8).strip());
        }
        return answer.text();
      } finally {
        // This may fail on Windows, where a background process of git keeps them open.
        in.delete();
        errors.delete();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "git " + String.join(" ", arguments) + " failed:\n" + e.getMessage(), e);
    }
  }

  private Answer run(
      ProcessBuilder.Redirect input, ProcessBuilder.Redirect errors, String... arguments) {
    var command = new ArrayList<>(List.of("git", "-C", root.toString()));
    command.addAll(List.of(arguments));
    try {
      Process git =
          new ProcessBuilder(command)
              .redirectInput(input)
              .redirectError(errors)
              .redirectErrorStream(errors == ProcessBuilder.Redirect.PIPE)
              .start();
      git.getOutputStream().close();
      String text = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      boolean ended = git.waitFor(600, TimeUnit.SECONDS);
      return new Answer(ended ? git.exitValue() : -1, text);
    } catch (IOException | UncheckedIOException e) {
      return new Answer(-1, String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer(-1, "interrupted");
    }
  }
}
