package dev.rediscover.tools.update;

import dev.rediscover.tools.build.Git;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A temporary checkout of HEAD in which an update is prepared, so that a merge that fails or is
/// interrupted never reaches the learner's files.
public final class Worktree implements AutoCloseable {
  private final Path repository;
  private final Path folder;

  public Worktree(Path repository) {
    this.repository = repository;
    try {
      folder = Files.createTempDirectory("update");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    new WorkingCopy(repository).must("worktree", "add", "--quiet", "--detach", folder.toString());
  }

  public Path folder() {
    return folder;
  }

  /// Fast-forwards the learner's branch. Git refuses if that would overwrite an uncommitted file.
  public void apply() {
    String result = new WorkingCopy(folder).must("rev-parse", "HEAD");
    new WorkingCopy(repository).must(Git.merge("--ff-only", result));
  }

  @Override
  public void close() {
    new Git(repository).run("worktree", "remove", "--force", folder.toString());
  }
}
