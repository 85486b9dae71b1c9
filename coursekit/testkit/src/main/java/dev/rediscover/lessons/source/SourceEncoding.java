package dev.rediscover.lessons.source;

import dev.rediscover.lessons.course.ModuleSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Explains a source file that `javac` cannot decode. Some Windows editors save such files.
@NullMarked
public final class SourceEncoding {
  private SourceEncoding() {}

  /// The first problem among the Java files below a folder, which it names relative to `root`.
  public static Optional<String> firstProblem(Path root, Path folder) {
    return firstProblem(root, new ModuleSources(List.of(folder)));
  }

  /// The same for the files that a module compiles.
  public static Optional<String> firstProblem(Path root, ModuleSources sources) {
    return sources.files().values().stream()
        .flatMap(file -> problemIn(root, file).stream())
        .findFirst();
  }

  private static Optional<String> problemIn(Path root, Path file) {
    String name = (file.startsWith(root) ? root.relativize(file) : file).toString();
    try {
      return problem(name.replace('\\', '/'), Files.readAllBytes(file));
    } catch (IOException e) {
      // An editor is replacing the file.
      return Optional.empty();
    }
  }

  /// One line with the remedy, or empty if the file is UTF-8 without a byte order mark.
  public static Optional<String> problem(String name, byte[] content) {
    String text = new String(content, StandardCharsets.UTF_8);
    if (text.startsWith("\uFEFF")) {
      return Optional.of(name + " starts with a byte order mark: save it as UTF-8 without BOM.");
    }
    // UTF-16 without a byte order mark is valid UTF-8, but every other byte is zero.
    boolean isUtf16 = content.length > 1 && (content[0] == 0 || content[1] == 0);
    return isUtf16 || !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), content)
        ? Optional.of(name + " is not UTF-8: save it with the encoding UTF-8.")
        : Optional.empty();
  }
}
