package dev.rediscover.tools.update;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.workspace.ToyRepository;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A folder in which a test writes files and runs Git.
public class ToyGit {
  final Path root;

  public ToyGit(Path root) {
    this.root = root;
  }

  Path resolve(String path) {
    return root.resolve(path);
  }

  public void write(String path, String text) {
    FileBytes.write(resolve(path), text);
  }

  /// Returns the output of a command that must succeed.
  public String git(String... arguments) {
    return new Git(root).pipe("", withAuthor(arguments));
  }

  static String[] withAuthor(String... arguments) {
    var author = Stream.of("-c", "user.name=A", "-c", "user.email=a@localhost");
    return Stream.concat(author, Stream.of(arguments)).toArray(String[]::new);
  }

  public void commitAll() {
    git("add", "--all");
    git("commit", "--quiet", "--message", "Change");
  }

  String status() {
    return git("status", "--porcelain");
  }

  List<String> update() {
    return new Update(root, ToyRepository.kept(root)).run();
  }
}
