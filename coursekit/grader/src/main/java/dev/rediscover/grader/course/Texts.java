package dev.rediscover.grader.course;

import dev.rediscover.lessons.io.FileBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Files as texts and trees, with the exceptions that the workshop wants: unchecked ones.
public final class Texts {
  private Texts() {}

  /// The text of a file, with plain line ends.
  public static String read(Path file) {
    try {
      return Files.readString(file).replace("\r\n", "\n");
    } catch (IOException e) {
      throw new UncheckedIOException("can't read " + file, e);
    }
  }

  /// The texts of some files, under the same keys.
  public static Map<String, String> read(Map<String, Path> files) {
    var texts = new TreeMap<String, String>();
    files.forEach((path, file) -> texts.put(path, read(file)));
    return texts;
  }

  /// The first bytes of a file of any size, without the space around them.
  public static String beginning(Path file, int bytes) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(bytes), StandardCharsets.UTF_8).strip();
    }
  }

  /// The last name in a path with forward slashes.
  public static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /// Writes a text, makes the folders that it needs, and returns the file.
  public static Path write(Path file, String text) {
    FileBytes.write(file, text);
    return file;
  }

  /// The regular files of a tree, sorted.
  public static List<Path> walk(Path tree) {
    try (Stream<Path> all = Files.walk(tree)) {
      return all.filter(file -> Files.isRegularFile(file) && !FileBytes.isMetadata(file))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("can't list " + tree, e);
    }
  }

  /// The files with a suffix in the accepted folders of a tree, sorted.
  public static List<Path> find(Path tree, Predicate<Path> isEntered, String suffix) {
    if (!Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
      return tree.toString().endsWith(suffix) ? List.of(tree) : List.of();
    }
    List<Path> entries = isEntered.test(tree) ? FileBytes.list(tree) : List.of();
    return entries.stream()
        .flatMap(entry -> find(entry, isEntered, suffix).stream())
        .sorted()
        .toList();
  }

  /// When the newest file of a tree was written, in milliseconds; 0 if there is none.
  public static long newestMillis(Path tree) {
    List<Path> files = Files.exists(tree) ? walk(tree) : List.of();
    return files.stream().mapToLong(file -> file.toFile().lastModified()).max().orElse(0);
  }

  /// `1 test`, `2 tests`.
  public static String count(long many, String one) {
    if (many == 1) {
      return "1 " + one;
    }
    return many + " " + (one.endsWith("s") || one.endsWith("x") ? one + "es" : one + "s");
  }
}
