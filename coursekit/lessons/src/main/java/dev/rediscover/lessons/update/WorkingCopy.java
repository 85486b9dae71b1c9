package dev.rediscover.lessons.update;

import dev.rediscover.lessons.build.Git;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The Git and file operations of an update. Paths are relative to the learner's repository.
public final class WorkingCopy {
  private final Path root;
  private final Git git;

  public WorkingCopy(Path root) {
    this.root = root;
    git = new Git(root);
  }

  public void requireClone() {
    if (!git.run("rev-parse", "--is-inside-work-tree").isGood()) {
      throw new UpdateError(
          "This folder is not a git clone, so it cannot be updated.\n"
              + "Clone the course again, and copy your weekNN-*/src/main folders into the clone.");
    }
  }

  public boolean isMerging() {
    return git.run("rev-parse", "--verify", "--quiet", "MERGE_HEAD").isGood();
  }

  public boolean isDetached() {
    return !git.run("symbolic-ref", "--quiet", "HEAD").isGood();
  }

  /// Whether a commit is an ancestor of HEAD.
  public boolean isKnown(String version) {
    return git.run("merge-base", "--is-ancestor", version, "HEAD").isGood();
  }

  /// What the learner has done with a file since the update takes precedence.
  public boolean isUntouchedSince(String merge, String path) {
    return must("rev-list", "-1", merge + "..HEAD", "--", path).isEmpty()
        && git.run("diff", "--quiet", "HEAD", "--", path).isGood();
  }

  public List<String> modified(String from, String to) {
    return must("diff", "--name-only", "--no-renames", "--diff-filter=M", from, to)
        .lines()
        .toList();
  }

  public void write(String path, String text) {
    Path file = root.resolve(path);
    try {
      Files.createDirectories(file.resolveSibling(""));
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Commits these files, or everything that is staged if there are none.
  public void commit(String subject, String... paths) {
    var command = new ArrayList<>(List.of("commit", "--quiet", "--no-verify", "--allow-empty"));
    command.addAll(List.of("--message", subject, "--"));
    command.addAll(List.of(paths));
    must(identified(command.toArray(String[]::new)));
  }

  /// Adds an author to a command if Git has none configured.
  public String[] identified(String... command) {
    var all = new ArrayList<String>();
    if (!git.run("config", "user.email").isGood()) {
      all.addAll(List.of("-c", "user.name=Learner", "-c", "user.email=learner@localhost"));
    }
    all.addAll(List.of(command));
    return all.toArray(String[]::new);
  }

  /// Runs Git and returns its output, or throws an [UpdateError] if it fails.
  public String must(String... arguments) {
    Git.Answer answer = git.run(arguments);
    if (!answer.isGood()) {
      throw new UpdateError(
          "git " + String.join(" ", arguments) + " failed:\n" + answer.text().strip());
    }
    return answer.text().strip();
  }
}
