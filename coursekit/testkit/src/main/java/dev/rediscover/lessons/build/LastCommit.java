package dev.rediscover.lessons.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The last commit of a learner's repository. Without Git or a repository, every result is empty.
@NullMarked
record LastCommit(Path root) {
  /// The files below `folder` that differ from the commit.
  List<String> changed(String folder) {
    return paths("diff", "-z", "--name-only", "--no-renames", "--relative", "HEAD", "--", folder);
  }

  /// The commit's files below `folder` that are called `name`.
  List<String> committed(String folder, String name) {
    return paths("ls-tree", "-r", "-z", "--name-only", "HEAD", "--", folder).stream()
        .filter(path -> path.endsWith("/" + name))
        .toList();
  }

  private List<String> paths(String... arguments) {
    var command = new ArrayList<>(List.of("git", "-C", root.toString()));
    command.addAll(List.of(arguments));
    try {
      Process git =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      String text = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      boolean hasPaths = git.onExit().join().exitValue() == 0 && !text.isEmpty();
      return hasPaths ? List.of(text.split("\0")) : List.of();
    } catch (IOException noGit) {
      return List.of();
    }
  }
}
