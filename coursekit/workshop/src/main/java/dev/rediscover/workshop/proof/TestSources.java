package dev.rediscover.workshop.proof;

import dev.rediscover.lessons.Unchecked;
import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.workshop.course.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Reads the [TestInventory#SOURCES] by their paths in the repository.
@NullMarked
final class TestSources {
  private TestSources() {}

  /// Those of the working tree.
  static Map<String, String> in(Path root) {
    var texts = new TreeMap<String, String>();
    for (Path file : Texts.find(root, folder -> !isForeign(root.relativize(folder)), ".java")) {
      String path = root.relativize(file).toString().replace('\\', '/');
      if (TestInventory.SOURCES.matcher(path).matches()) {
        texts.put(path, Texts.read(file));
      }
    }
    return texts;
  }

  /// Those of a commit.
  ///
  /// @throws IllegalArgumentException if the repository lacks it
  static Map<String, String> in(Path root, String commit) {
    Path scratch = Unchecked.get(() -> Files.createTempDirectory("released-tests"));
    try {
      Path zip = scratch.resolve("sources.zip");
      Git.Answer answer = new Git(root).run("archive", "-0", "--output=" + zip, commit, "*.java");
      if (!answer.isGood()) {
        throw new IllegalArgumentException(
            "this proof needs a clone with the last release's commit: " + answer.text().strip());
      }
      try (FileSystem archive = FileSystems.newFileSystem(zip)) {
        return in(archive.getPath("/"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      TemporaryFiles.delete(scratch);
    }
  }

  private static boolean isForeign(Path folder) {
    return folder.endsWith("target") || folder.endsWith("node_modules") || folder.endsWith(".git");
  }
}
