package dev.rediscover.grader.roster;

import dev.rediscover.grader.score.InstructorFile;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Compares names and IDs as different systems write them.
@NullMarked
final class Names {
  /// A letter that a code page lacked, or the bytes of UTF-8 as the letters of Windows-1252.
  private static final Pattern GARBLED =
      Pattern.compile("[?\uFFFD]|[Â-ß][\\x80-\\xBF€‚ƒ„…†‡ˆ‰Š‹ŒŽ˜™š›œžŸ]|[à-ï][\\x80-\\xBF]");

  private Names() {}

  /// Explains why a name matches nothing, if a conversion between encodings has damaged it.
  static Optional<String> encodingFault(String name) {
    return Optional.of(name)
        .filter(GARBLED.asPredicate())
        .map(_ ->
            String.format(
                Locale.ROOT,
                "the name \"%s\" was saved in the wrong encoding; correct it, and %s",
                name,
                InstructorFile.SAVE_AS_CSV));
  }

  /// The letters and digits of a text, in lower case and without accents.
  static String key(String text) {
    return String.join("", words(text));
  }

  private static List<String> words(String text) {
    String plain = Normalizer.normalize(text, Normalizer.Form.NFKD).replaceAll("\\p{M}", "");
    // Only upper case unites the Turkish dotless i with i, and the German sharp s with ss.
    return List.of(
        plain.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+"));
  }

  /// Whether two names agree, as `Jane Doe`, `Doe, Jane` and Canvas' `doejane` do.
  static boolean isSameName(String one, String other) {
    return isRotation(one, key(other)) || isRotation(other, key(one));
  }

  /// Whether two names share no word apart from initials, so that they are not one person's.
  static boolean contradict(String one, String other) {
    return !isSameName(one, other)
        && words(one).stream().noneMatch(word -> word.length() > 1 && words(other).contains(word));
  }

  private static boolean isRotation(String name, String key) {
    var words = new ArrayList<>(words(name));
    for (int i = 0; i < words.size() && !key.isEmpty(); i++) {
      if (String.join("", words).equals(key)) {
        return true;
      }
      Collections.rotate(words, 1);
    }
    return false;
  }

  /// Whether two IDs agree. Spreadsheets drop leading zeros and may append `.0`.
  static boolean isSameId(String one, String other) {
    return !one.isEmpty() && plainId(one).equalsIgnoreCase(plainId(other));
  }

  static String plainId(String id) {
    return id.replaceFirst("^0*(\\d+)(?:[.,]0+)?$", "$1");
  }
}
