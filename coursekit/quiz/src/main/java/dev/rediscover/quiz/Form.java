package dev.rediscover.quiz;

import java.io.Serializable;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The form of an answer: how a question asks for it, and how a typed answer is read.
@NullMarked
sealed interface Form extends Serializable {
  /// The label of an item, such as `1.`, `(1)`, `1st` or `case 1:`.
  Pattern LABEL =
      Pattern.compile("(\\d+)(?:\\.(?!\\d)|\\)|st|nd|rd|th| *(?::|=|->|\u2192))(?=.*\\w)");

  /// The sentence that ends the question.
  String instruction();

  /// The items of a typed answer in lower case, or nothing if it does not have this form.
  Optional<List<String>> items(String typed);

  /// Whether the order of the items does not matter.
  default boolean isSet() {
    return false;
  }

  /// An answer as the key prints it. Equal answers have the same text.
  default String print(List<?> items) {
    Stream<String> words = items.stream().map(item -> item.toString().toUpperCase(Locale.ROOT));
    List<String> printed = (isSet() ? words.sorted().distinct() : words).toList();
    return printed.isEmpty() ? "none" : String.join(", ", printed);
  }

  /// A typed answer as the key would print it, or nothing if it is unreadable or ambiguous.
  ///
  /// @param labels the numbers that label the items in the key, such as 99 in `99 bytes: 96`
  default Optional<String> read(String typed, List<Long> labels) {
    String plain =
        Normalizer.normalize(typed, Normalizer.Form.NFKC)
            .toLowerCase(Locale.ROOT)
            .replaceAll("[\\p{Pd}\u2212]", "-")
            .replaceFirst("^\\W*(the )?answer( is)?:", "")
            .replace("in any order", "");
    return readPlain(plain).or(() -> readPlain(withoutKeyLabels(plain, labels)));
  }

  private Optional<String> readPlain(String plain) {
    // An item next to one of these words may not be a part of the answer.
    boolean isHedged = !find("\\b(not|except|but|or)\\b|n['\u2019]t\\b", plain).isEmpty();
    return isHedged ? Optional.empty() : items(plain).map(this::print);
  }

  /// Any number of the first `count` letters.
  record Letters(int count, boolean isSet) implements Form {
    private static final String FILLER =
        "\\b(and|then|the|only|is|are|answer|first|second|third|last|(key|replica|node|request"
            + "|read|move|win|find|evict|return)s?|evicted|granted|served|found|returned|continue"
            + "|(in (the )?)?new array|partial resync|(to |now )?n4(\\Ws)?)\\b";

    @Override
    public String instruction() {
      return "Answer with letters in " + (isSet ? "any " : "") + "order, as in: X, Y, Z";
    }

    @Override
    public Optional<List<String>> items(String typed) {
      if (find("\\w+", typed).equals(List.of("none"))) {
        return Optional.of(List.of());
      }
      boolean mayBeRange = isSet && !find("\\w *(-|\\.\\.+) *\\w", typed).isEmpty();
      String last = Draft.letter(count - 1).toLowerCase(Locale.ROOT);
      return withoutLabels(typed)
          .map(rest -> find("[\\p{L}\\p{N}]", rest.replaceAll(FILLER, " ")))
          .filter(letters -> !mayBeRange && String.join("", letters).matches("[a-" + last + "]+"));
    }
  }

  /// So many integers, with any words between them.
  ///
  /// @param names empty, or the names of two numbers, which may then be typed in either order
  record Numbers(int count, List<String> names) implements Form {
    @Override
    public String instruction() {
      var example = new ArrayList<String>();
      for (int i = 0; i < count; i++) {
        example.add((names.isEmpty() ? "" : names.get(i) + ": ") + 10 * (i + 1));
      }
      return "Answer with " + count + " numbers in order, as in: " + String.join(", ", example);
    }

    @Override
    public Optional<List<String>> items(String typed) {
      String named = typed.replace("written", "kill").replace("durable", "power");
      List<Integer> places = names.stream().map(name -> named.indexOf(name.split(" ")[0])).toList();
      boolean isSwapped = !places.isEmpty() && 0 <= places.get(1) && places.get(1) < places.get(0);
      // A hyphen directly after a letter or digit is a separator, and otherwise a sign.
      return withoutLabels(typed.replaceAll("kill *-?9\\b", "kill"))
          .map(rest -> find("(?:(?<!\\w)-)?\\d+", rest.replaceAll("\\b0+(?=\\d)", "")))
          .filter(numbers -> numbers.size() == count)
          .map(numbers -> isSwapped ? numbers.reversed() : numbers);
    }
  }

  /// So many words, each of which is one of the choices. Other words are ignored.
  record Words(int count, List<String> choices) implements Form {
    @Override
    public String instruction() {
      return "Answer with " + count + " words in order, each one of: " + String.join(", ", choices);
    }

    @Override
    public Optional<List<String>> items(String typed) {
      String choice = "(?i)(?<![a-z])(" + String.join("|", choices) + ")(?![a-z])";
      return withoutLabels(typed)
          .map(rest -> find(choice, rest.replaceAll("try\\W+again", "tryagain")))
          .filter(words -> words.size() == count);
    }
  }

  /// The text without its labels, or nothing if they are out of order. If no label is 1, they may
  /// be the items themselves, as in `7th response`, so they stay.
  private static Optional<String> withoutLabels(String typed) {
    List<String> labels = LABEL.matcher(typed).results().map(label -> label.group(1)).toList();
    if (!labels.contains("1")) {
      return Optional.of(typed);
    }
    var ordinals = IntStream.rangeClosed(1, labels.size()).mapToObj(Integer::toString).toList();
    return Optional.of(LABEL.matcher(typed).replaceAll(" ")).filter(_ -> labels.equals(ordinals));
  }

  /// A label that is out of order stays, so that the answer has too many numbers.
  private static String withoutKeyLabels(String typed, List<Long> labels) {
    var read = new StringBuilder();
    String rest = typed;
    for (long label : labels) {
      String[] around = rest.split("\\b" + label + "(?!\\d)[^\\d:]*(:|replies)", 2);
      if (around.length == 2) {
        read.append(around[0]).append(' ');
        // With a full stop, the item would look like an ordinal.
        rest = around[1].replaceFirst("^(\\D*\\d+)\\.(?!\\d)", "$1,");
      }
    }
    return read + rest;
  }

  private static List<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(MatchResult::group).toList();
  }
}
