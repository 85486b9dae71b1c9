package dev.rediscover.grader.score;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.lessons.io.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.mozilla.universalchardet.UniversalDetector;

/// The text of a CSV or grading file, which a spreadsheet or an editor may have saved in the code
/// page of the instructor's locale.
///
/// @param text the content, without a byte order mark and with `\n` line endings
/// @param charset the detected encoding
@NullMarked
public record InstructorFile(String text, Charset charset) {
  /// Reads a file.
  ///
  /// @throws IllegalArgumentException if it cannot be read
  public static InstructorFile read(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException("there is no such file");
    }
    try {
      byte[] bytes = Files.readAllBytes(file);
      // The detector needs three non-ASCII letters to recognize UTF-8, and a roster may have one.
      byte[] sample = new String(bytes, ISO_8859_1).repeat(3).getBytes(ISO_8859_1);
      String detected = UniversalDetector.detectCharset(new ByteArrayInputStream(sample));
      Charset charset = Charset.forName(Objects.requireNonNullElse(detected, "windows-1252"));
      return new InstructorFile(TextDecoder.decode(bytes, charset), charset);
    } catch (IOException e) {
      throw new IllegalArgumentException("the file cannot be read: " + e, e);
    }
  }

  /// The advice for a file whose encoding is in doubt, as the end of a sentence about that file. A
  /// few names are too little text to tell code pages apart.
  public Optional<String> encodingDoubt() {
    if (charset.name().startsWith("UTF-") || text.chars().allMatch(c -> c < 0x80)) {
      return Optional.empty();
    }
    return Optional.of(
        "was read as "
            + charset
            + ", which may garble names; save it as CSV UTF-8, with a byte order mark");
  }
}
