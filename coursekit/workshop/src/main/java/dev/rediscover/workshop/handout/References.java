package dev.rediscover.workshop.handout;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The values of `--references`. Each includes those before it.
@NullMarked
enum References {
  /// The compiled references that the released weeks build on.
  NEEDED,
  /// The compiled references of all weeks.
  ALL,
  /// The last release: the source of every solution, and whatever needs or describes it.
  SOURCE;

  static References parse(String word) {
    return Stream.of(values())
        .filter(each -> each.word().equals(word))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "references " + word + ": expected needed, all or source"));
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
