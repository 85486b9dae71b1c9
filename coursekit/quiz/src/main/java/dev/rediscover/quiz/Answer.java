package dev.rediscover.quiz;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A list of words or numbers, or a set of letters.
@NullMarked
record Answer(String text, boolean isSet) {
  /// Each letter is a token, so `AB` equals `a, b`. A number is one token, so `1, 23` differs from
  /// `12, 3`. A hyphen directly after a letter or digit is a separator, and otherwise a sign.
  private static final Pattern TOKEN = Pattern.compile("(?:(?<!\\w)-)?\\d+|[\\p{L}\\p{N}]");

  static Answer of(List<?> items, boolean isSet) {
    Stream<String> words = items.stream().map(String::valueOf);
    return new Answer(
        String.join(" ", (isSet ? words.sorted().distinct() : words).toList()), isSet);
  }

  /// Whether a typed answer is this one, apart from case, spacing and separators.
  boolean matches(String typed) {
    return tokens(typed).equals(tokens(text));
  }

  private List<String> tokens(String typed) {
    String plain =
        Normalizer.normalize(typed, Normalizer.Form.NFKC)
            .toLowerCase(Locale.ROOT)
            .replaceAll("[\\p{Pd}\u2212]", "-")
            .replaceAll("\\b(and|then)\\b", " ");
    Stream<String> tokens = TOKEN.matcher(plain).results().map(MatchResult::group);
    return (isSet ? tokens.sorted().distinct() : tokens).toList();
  }
}
