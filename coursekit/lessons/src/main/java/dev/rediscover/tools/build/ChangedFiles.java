package dev.rediscover.tools.build;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The files of a working tree that differ from a commit: modified, deleted or new, but not
/// ignored.
///
/// @param paths relative to `root`, with `/` as the separator
@NullMarked
public record ChangedFiles(Path root, Set<String> paths) {
  /// Asks Git for the changes.
  ///
  /// @throws java.io.UncheckedIOException with Git's message if it fails
  public static ChangedFiles since(Path root, String commit) {
    var git = new Git(root);
    String names =
        git.pipe("", "diff", "--name-only", "--no-renames", "--relative", "-z", commit, "--")
            + git.pipe("", "ls-files", "--others", "--exclude-standard", "-z");
    return new ChangedFiles(
        root,
        Stream.of(names.split("\0")).filter(name -> !name.isEmpty()).collect(Collectors.toSet()));
  }

  /// Whether the whole path of a changed file matches a regular expression.
  public boolean anyMatches(String regex) {
    return paths.stream().anyMatch(path -> path.matches(regex));
  }

  /// Those of some files under `root` that have changed.
  public List<Path> among(List<Path> files) {
    return files.stream()
        .filter(file -> paths.contains(root.relativize(file).toString().replace('\\', '/')))
        .toList();
  }
}
