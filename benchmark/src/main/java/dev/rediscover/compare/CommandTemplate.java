package dev.rediscover.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Commands with the placeholders that `commands.txt` describes.
@NullMarked
final class CommandTemplate {
  /// The number of elements from `{e}` to `{f}`.
  static final int RANGE = 10;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\w+}");

  /// What the placeholders stand for in every repetition.
  record Values(CommandData data, String value, String dump, Random random) {}

  final String text;
  final List<List<String>> commands;

  CommandTemplate(String text) {
    this.text = text;
    this.commands = Stream.of(text.split("; ", -1)).map(CommandLine::words).toList();
  }

  /// Whether each repetition differs from all earlier ones.
  boolean isSerial() {
    return text.contains("{serial}") || text.contains("{new}");
  }

  List<String[]> expand(Values values, int index, int serial) {
    List<String[]> expanded = new ArrayList<>();
    for (List<String> command : commands) {
      List<String> words = new ArrayList<>();
      for (String word : command) {
        if (word.equals("{ten}") || word.equals("{scored}")) {
          for (int i = index; i < index + RANGE; i++) {
            if (word.equals("{scored}")) {
              words.add(Integer.toString(i));
            }
            words.add(values.data.element(i));
          }
        } else {
          words.add(replace(word, values, index, serial));
        }
      }
      expanded.add(words.toArray(String[]::new));
    }
    return expanded;
  }

  private static String replace(String word, Values values, int index, int serial) {
    if (word.indexOf('{') < 0) {
      return word;
    }
    CommandData data = values.data;
    StringBuilder result = new StringBuilder();
    for (String part : PLACEHOLDER.splitWithDelimiters(word, 0)) {
      result.append(
          switch (part) {
            case "{i}" -> index;
            case "{j}" -> index + RANGE - 1;
            case "{n}" -> data.size;
            case "{half}" -> data.size / 2;
            case "{e}" -> data.element(index);
            case "{f}" -> data.element(index + RANGE - 1);
            case "{absent}" -> data.element(2 * data.size + index);
            case "{serial}" -> data.size + serial;
            case "{new}" -> data.element(data.size + serial);
            case "{fraction}" ->
                Integer.toString(values.random.nextInt(1_000_000, 2_000_000)).substring(1);
            case "{value}" -> values.value;
            case "{dump}" -> values.dump;
            default -> part;
          });
    }
    return result.toString();
  }
}
