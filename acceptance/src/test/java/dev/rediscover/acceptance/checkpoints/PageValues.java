package dev.rediscover.acceptance.checkpoints;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Maps the values on a page that differ in each run, such as IDs, to those of this run.
final class PageValues {
  private static final Pattern WORD = Pattern.compile("\\w+");

  /// Group 1 is a value that the output defines, and that later steps may refer to. [ProseSteps]
  /// marks further ones with braces.
  private static final Pattern VARYING =
      Pattern.compile("…\n?|((?<=PID: |process_id:)\\d+|[0-9a-f]{40}|\\{\\w+}|\\d+(?= of 16384))");

  private final Map<String, String> actual = new HashMap<>();

  String resolve(String text) {
    return WORD.matcher(text).replaceAll(word -> actual.getOrDefault(word.group(), word.group()));
  }

  /// If the page's value is a port, two nodes exchange their roles.
  void define(String shown, String value) {
    if (shown.matches("700\\d")) {
      String previous = resolve(shown);
      actual.putIfAbsent(value, value);
      actual.replaceAll((_, port) -> port.equals(value) ? previous : port);
    }
    actual.put(shown, value);
  }

  /// Whether the output is what the page shows. If so, it defines the page's varying values.
  boolean matches(String shown, String output) {
    var regex = new StringBuilder();
    var defined = new ArrayList<String>();
    Matcher varying = VARYING.matcher(shown);
    int end = 0;
    while (varying.find()) {
      regex.append(Pattern.quote(resolve(shown.substring(end, varying.start()))));
      end = varying.end();
      if (varying.group(1) != null) {
        String name = varying.group().replaceAll("[{}]", "");
        if (defined.contains(name)) {
          regex.append('\\').append(defined.indexOf(name) + 1);
        } else {
          defined.add(name);
          regex.append("(\\w+)");
        }
      } else if (varying.group().endsWith("\n") && isLineStart(shown, varying.start())) {
        regex.append("(?s:.*\n)?");
      } else {
        regex.append(varying.group().replace("…", ".*"));
      }
    }
    regex.append(Pattern.quote(resolve(shown.substring(end)))).append("\n*");
    String lines = output.lines().map(l -> l.stripTrailing() + "\n").collect(Collectors.joining());
    Matcher match = Pattern.compile(regex.toString()).matcher(lines);
    if (!match.matches()) {
      return false;
    }
    for (int i = 0; i < defined.size(); i++) {
      define(defined.get(i), match.group(i + 1));
    }
    return true;
  }

  private static boolean isLineStart(String text, int index) {
    return index == 0 || text.charAt(index - 1) == '\n';
  }
}
