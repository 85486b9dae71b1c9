package dev.rediscover.tools.desk;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.update.Kept;
import dev.rediscover.tools.workspace.DeskError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// `./course restore`: saves files under `kept/`, and then reverts them to the last commit.
@NullMarked
public final class Restore {
  private final Path root;
  private final Kept kept;
  private final Git git;

  Restore(Path root, Kept kept) {
    this.root = root;
    this.kept = kept;
    git = new Git(root);
  }

  /// @param files their paths from the repository's root
  public static void print(Path root, List<String> files) {
    var restore = new Restore(root, new Kept(root, LocalDateTime.now(ZoneOffset.UTC)));
    DeskError.tell(() -> files.forEach(file -> restore.run(file).forEach(System.out::println)));
  }

  /// Restores one file, and returns the lines to print.
  List<String> run(String name) {
    Path file = root.resolve(name).normalize();
    if (!file.startsWith(root) || Files.isDirectory(file)) {
      throw new DeskError(name + " is not a file of this repository.");
    }
    String path = SourcePaths.pathIn(root, file);
    if (!git.run("cat-file", "-e", "HEAD:./" + path).isGood()) {
      throw new DeskError("Git has no committed version of " + path + ".");
    }
    var lines = new ArrayList<>(List.of(file.getFileName() + " was restored to your last commit."));
    if (Files.exists(file)) {
      kept.keep(file);
      lines.add(Layout.row("yours", "is saved in " + kept.name()));
    }
    // The index stays as it is, because it may hold a version that was not saved.
    Git.Answer answer = git.run("--literal-pathspecs", "restore", "--source=HEAD", "--", path);
    if (!answer.isGood()) {
      throw new DeskError(answer.text().strip());
    }
    return lines;
  }
}
