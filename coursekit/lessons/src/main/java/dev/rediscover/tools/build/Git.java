package dev.rediscover.tools.build;

import dev.rediscover.tools.history.CourseHistory;
import dev.rediscover.tools.history.GitProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// What git knows of the learner's repository. Where there is no git, or no repository, it knows nothing.
public final class Git {
  /// What came of a call.
  ///
  /// @param code git's exit code; -1 if it could not be run
  /// @param text its standard output, followed by its standard error only if it failed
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
    return call("", arguments);
  }

  /// Calls git with standard input, and returns its output without any warnings.
  ///
  /// @throws UncheckedIOException with git's message if it fails
  public String pipe(String input, String... arguments) {
    Answer answer = call(input, arguments);
    if (!answer.isGood()) {
      String message = answer.text().strip();
      throw new UncheckedIOException(
          "git " + String.join(" ", arguments) + " failed:\n" + message, new IOException(message));
    }
    return answer.text();
  }

  /// Prefixes a command with this repository's author. A missing name or email address is derived
  /// from `role`.
  public String[] identified(String role, String... command) {
    var all = new ArrayList<>(setting("user.name", role));
    all.addAll(setting("user.email", role.toLowerCase(Locale.ROOT) + "@localhost"));
    all.addAll(List.of(command));
    return all.toArray(String[]::new);
  }

  /// The command that merges into the user's branch, whatever its `mergeOptions` are. It does not
  /// fast-forward over an ignored file.
  public static String[] merge(String... arguments) {
    var all = new ArrayList<>(List.of("merge", "--quiet", "--commit", "--no-squash", "--no-edit"));
    all.addAll(List.of("--no-gpg-sign", "--no-verify-signatures", "--no-overwrite-ignore"));
    all.addAll(List.of(arguments));
    return all.toArray(String[]::new);
  }

  private List<String> setting(String key, String fallback) {
    String value = pipe("", "config", "--default=", "--get", key).strip();
    return List.of("-c", key + "=" + (value.isEmpty() ? fallback : value));
  }

  private Answer call(String input, String... arguments) {
    try {
      File in = Files.createTempFile("git", ".in").toFile();
      File errors = Files.createTempFile("git", ".err").toFile();
      try {
        Files.writeString(in.toPath(), input);
        Process git =
            GitProcess.in(root, arguments).redirectInput(in).redirectError(errors).start();
        String text = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = git.waitFor();
        if (code != 0) {
          text += new String(Files.readAllBytes(errors.toPath()), StandardCharsets.UTF_8);
        }
        return new Answer(code, text);
      } finally {
        // This may fail on Windows, where a background process of git keeps them open.
        in.delete();
        errors.delete();
      }
    } catch (IOException e) {
      return new Answer(-1, String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer(-1, "interrupted");
    }
  }
}
