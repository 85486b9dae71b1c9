package dev.rediscover.lessons;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Describes the first difference between two lists, sets, maps or long texts.
@NullMarked
public final class Difference {
  /// Shorter texts are easy to compare by eye.
  private static final int LONG_TEXT = 30;

  private static final int EXCERPT = 24;

  private Difference() {}

  /// The difference and, in parentheses, its position: `missing: "ack 5" (item 2)`.
  static Optional<String> between(@Nullable Object expected, @Nullable Object actual) {
    if (expected instanceof Map<?, ?> left && actual instanceof Map<?, ?> right) {
      return inSets(left.entrySet(), right.entrySet());
    }
    if (expected instanceof Set<?> left && actual instanceof Set<?> right) {
      return inSets(left, right);
    }
    if (expected instanceof List<?> left && actual instanceof List<?> right) {
      return inLists(left, right, "item");
    }
    if (expected instanceof Object[] left && actual instanceof Object[] right) {
      return inLists(Arrays.asList(left), Arrays.asList(right), "item");
    }
    if (expected instanceof byte[] left && actual instanceof byte[] right) {
      return areLong(latin1(left), latin1(right))
          ? inTexts(latin1(left), latin1(right), "")
          : Optional.empty();
    }
    if (expected instanceof String left && actual instanceof String right && areLong(left, right)) {
      return left.contains("\n") && !(left + right).contains("\r")
          ? inLists(List.of(left.split("\n", -1)), List.of(right.split("\n", -1)), "line")
          : inTexts(left, right, "");
    }
    return Optional.empty();
  }

  /// A short text, or two that fit on a line each, can be compared in `expected` and `got`.
  private static boolean areLong(String left, String right) {
    return Math.min(left.length(), right.length()) >= LONG_TEXT
        && Math.max(Show.show(left).length(), Show.show(right).length()) > Layout.ROOM;
  }

  /// A description without its position, so that one fault reads the same in different checks.
  public static String withoutPosition(String description) {
    return description.replaceFirst(" \\((?:item|line|offset) [^()]*\\)$", "");
  }

  private static Optional<String> inSets(Set<?> expected, Set<?> actual) {
    return absent("missing: ", expected, actual).or(() -> absent("unexpected: ", actual, expected));
  }

  private static Optional<String> absent(String label, Set<?> all, Set<?> from) {
    var present = new HashSet<>(from);
    return all.stream()
        .filter(e -> !present.contains(e))
        .map(e -> label + Show.show(e))
        .findFirst();
  }

  private static Optional<String> inLists(List<?> expected, List<?> actual, String unit) {
    int at = 0;
    while (at < Math.min(expected.size(), actual.size())
        && Objects.deepEquals(expected.get(at), actual.get(at))) {
      at++;
    }
    List<?> wanted = expected.subList(at, expected.size());
    List<?> found = actual.subList(at, actual.size());
    if (wanted.isEmpty() && found.isEmpty()) {
      return Optional.empty();
    }
    String position = unit + " " + (at + 1);
    boolean isLonger = found.size() > wanted.size();
    boolean isShorter = found.size() < wanted.size();
    String what;
    if (found.isEmpty() || (isShorter && contains(wanted, found.getFirst()))) {
      what = "missing: " + Show.show(wanted.getFirst());
    } else if (wanted.isEmpty() || (isLonger && contains(found, wanted.getFirst()))) {
      what = "unexpected: " + Show.show(found.getFirst());
    } else if (isPermutation(wanted, found)) {
      what =
          String.format(
              Locale.ROOT,
              "out of order: %s must come before %s",
              Show.show(wanted.getFirst()),
              Show.show(found.getFirst()));
    } else {
      return Optional.of(replaced(wanted.getFirst(), found.getFirst(), position));
    }
    return Optional.of(what + " (" + position + ")");
  }

  private static String replaced(@Nullable Object wanted, @Nullable Object found, String position) {
    Optional<String> within =
        wanted instanceof String left && found instanceof String right && isAlike(left, right)
            ? inTexts(left, right, position + ", ")
            : Optional.empty();
    boolean lookAlike = Show.show(wanted).equals(Show.show(found));
    Function<@Nullable Object, String> show = lookAlike ? Show::showWithType : Show::show;
    return within.orElse(
        String.format(
            Locale.ROOT,
            "missing: %s\nunexpected: %s (%s)",
            show.apply(wanted),
            show.apply(found),
            position));
  }

  private static boolean isAlike(String left, String right) {
    return left.regionMatches(0, right, 0, LONG_TEXT);
  }

  private static boolean contains(List<?> list, @Nullable Object element) {
    return list.stream().anyMatch(each -> Objects.deepEquals(each, element));
  }

  private static boolean isPermutation(List<?> left, List<?> right) {
    return counts(left).equals(counts(right))
        && contains(left, right.getFirst())
        && contains(right, left.getFirst());
  }

  private static Map<String, Long> counts(List<?> list) {
    return list.stream().collect(Collectors.groupingBy(Show::show, Collectors.counting()));
  }

  private static Optional<String> inTexts(String expected, String actual, String context) {
    if (expected.equals(actual)) {
      return Optional.empty();
    }
    int from = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
    int shared = 0;
    while (from + shared < Math.min(expected.length(), actual.length())
        && expected.charAt(expected.length() - 1 - shared)
            == actual.charAt(actual.length() - 1 - shared)) {
      shared++;
    }
    if (from + shared < Math.min(expected.length(), actual.length())) {
      // A replaced word is shown whole: true and false, not tru and fals.
      from -= letters(expected, from - 1, -1);
      shared -= letters(expected, expected.length() - shared, 1);
    }
    String wanted = expected.substring(from, expected.length() - shared);
    String found = actual.substring(from, actual.length() - shared);
    var parts = new ArrayList<String>();
    if (!wanted.isEmpty()) {
      parts.add("missing: " + excerpt(wanted));
    }
    if (!found.isEmpty()) {
      parts.add("unexpected: " + excerpt(found));
    }
    String end = shared == 0 ? ", at the end" : "";
    return Optional.of(String.join("\n", parts) + " (" + context + "offset " + from + end + ")");
  }

  /// The length of the run of ASCII letters at `start`, or 0 if it is too long for a word.
  private static int letters(String text, int start, int direction) {
    int count = 0;
    for (int at = start; at >= 0 && at < text.length(); at += direction) {
      if (text.charAt(at) > 'z' || !Character.isLetter(text.charAt(at))) {
        break;
      }
      count++;
    }
    return count <= EXCERPT / 2 ? count : 0;
  }

  private static String excerpt(String text) {
    return text.length() <= EXCERPT ? Show.show(text) : Show.show(text.substring(0, EXCERPT)) + "…";
  }

  private static String latin1(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
