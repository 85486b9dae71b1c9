package dev.rediscover.lessons.build;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/// Of many names the one that was meant.
public final class Nearest {
  private Nearest() {}

  /// The name with the fewest typos (a letter too many, too few, another, or two exchanged), if they
  /// are few for its length.
  public static Optional<String> to(String typed, Collection<String> names) {
    return names.stream()
        .min(Comparator.comparingInt(name -> typos(typed, name)))
        .filter(name -> typos(typed, name) <= Math.max(1, name.length() / 4));
  }

  /// The Damerau-Levenshtein distance, ignoring case.
  static int typos(String from, String to) {
    return new DamerauLevenshteinDistance()
        .apply(from.toLowerCase(Locale.ROOT), to.toLowerCase(Locale.ROOT));
  }
}
