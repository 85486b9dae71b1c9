package dev.rediscover.grader.score;

import dev.rediscover.grader.course.Refusal;
import dev.rediscover.lessons.io.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Reads a CSV or grading file. A legacy code page is refused, because a wrong guess at it can
/// swallow a delimiter or a line break, and so change a grade.
@NullMarked
public final class InstructorFile {
  /// The remedy for a spreadsheet.
  public static final String SAVE_AS_CSV = "save the sheet as CSV UTF-8";

  private InstructorFile() {}

  /// Returns the content, without a byte order mark and with `\n` line endings.
  ///
  /// @param remedy what to do about another encoding
  /// @throws IllegalArgumentException if it cannot be read
  public static String read(Path file, String remedy) {
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException("there is no such file");
    }
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file);
    } catch (IOException e) {
      throw new IllegalArgumentException("the file cannot be read: " + e, e);
    }
    String text = TextDecoder.decode(bytes);
    if (text.startsWith("PK\3\4") || text.contains("\0")) {
      throw Refusal.of(
          "this is not a text file, or is UTF-16 without a byte order mark; %s", remedy);
    }
    if (!TextDecoder.isWellFormed(bytes)) {
      long line = text.substring(0, text.indexOf('\uFFFD') + 1).lines().count();
      throw Refusal.of("line %d is not UTF-8; %s", line, remedy);
    }
    return text;
  }
}
