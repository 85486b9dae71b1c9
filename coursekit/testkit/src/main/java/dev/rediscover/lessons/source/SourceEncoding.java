package dev.rediscover.lessons.source;

import dev.rediscover.lessons.course.ModuleSources;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.jspecify.annotations.NullMarked;

/// Explains a source file that `javac` cannot decode. Some Windows editors save such files.
@NullMarked
public final class SourceEncoding {
  private SourceEncoding() {}

  /// The first problem among the files that a module compiles, which it names relative to `root`.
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
    Optional<String> notUtf8 =
        Optional.of(name + " is not UTF-8: save it with the encoding UTF-8.");
    String text;
    try {
      text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException e) {
      return notUtf8;
    }
    if (text.indexOf(ByteOrderMark.UTF_BOM) == 0) {
      return Optional.of(name + " starts with a byte order mark: save it as UTF-8 without BOM.");
    }
    // ASCII text in UTF-16 is valid UTF-8, but one byte of its first character is zero.
    return text.lastIndexOf('\0', 1) >= 0 ? notUtf8 : Optional.empty();
  }
}
