package dev.rediscover.lessons.question;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Locates the first wrong part of a prediction without storing the answer.
///
/// The resource `prefixes.txt` has one line per answer: the hash that the test stores, then a short
/// checksum of the first part, of the first two parts, and so on. Parts are separated by spaces.
@NullMarked
public final class AnswerPrefixes {
  /// The path of the checksums in the repository.
  public static final String FILE =
      "coursekit/testkit/src/main/resources/dev/rediscover/lessons/question/prefixes.txt";

  private static final int CHECKSUM_DIGITS = 4;

  private AnswerPrefixes() {}

  /// The line to store for an answer.
  ///
  /// @param hash the hash of the answer, as its test stores it
  /// @param answer the answer in its normalized form
  public static String line(String hash, String answer) {
    return hash + " " + String.join(" ", checksums(hash, parts(answer)));
  }

  /// The stored checksums of the answer with this hash; empty if there are none.
  static List<String> stored(String hash) {
    return FileBytes.resourceLines(AnswerPrefixes.class, "prefixes.txt")
        .filter(line -> line.startsWith(hash + " "))
        .findFirst()
        .map(line -> parts(line.substring(hash.length() + 1)))
        .orElse(List.of());
  }

  /// Says where a wrong answer first differs from the one with these checksums.
  static String firstMistake(String hash, List<String> expected, String answer) {
    List<String> parts = parts(answer);
    int at = Arrays.mismatch(expected.toArray(), checksums(hash, parts).toArray());
    if (expected.isEmpty() || at < 0) {
      return "which is not correct";
    }
    if (at == parts.size()) {
      return "correct so far, but incomplete";
    }
    String part = String.format(Locale.ROOT, "part %d (%s)", at + 1, parts.get(at));
    return at == expected.size()
        ? "the answer should end before " + part
        : part + " is the first wrong one";
  }

  private static List<String> parts(String text) {
    return List.of(text.split(" "));
  }

  private static List<String> checksums(String hash, List<String> parts) {
    return IntStream.rangeClosed(1, parts.size())
        .mapToObj(n -> Fingerprint.ofText(hash + " " + String.join(" ", parts.subList(0, n))))
        .map(digest -> digest.substring(0, CHECKSUM_DIGITS))
        .toList();
  }
}
