package dev.rediscover.acceptance.checkpoints;

import dev.rediscover.acceptance.support.FreePorts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Maps the values on a page that differ in each run, such as ports and IDs, to those of this run.
final class PageValues {
  /// The lock of a test that follows a page, because two at once would choose the same ports.
  static final String PORTS = "the ports of the pages";

  private static final Pattern WORD = Pattern.compile("\\w+");

  /// Group 1 is a value that the output defines, and that later steps may refer to.
  private static final Pattern VARYING =
      Pattern.compile("…\n?|((?<=PID: |process_id:)\\d+|[0-9a-f]{40}|\\d+(?= of 16384|\n-MOVED))");

  private final Map<String, String> actual = new HashMap<>();

  PageValues() {
    // These ports and their bus ports are below the ephemeral range, so no client can take them.
    int port = 7000;
    for (String shown : List.of("7001", "7002", "7003")) {
      port = FreePorts.from(port + 1);
      actual.put(shown, String.valueOf(port));
    }
  }

  String resolve(String text) {
    return WORD.matcher(text).replaceAll(word -> actual.getOrDefault(word.group(), word.group()));
  }

  /// Exchanges the roles that two actual ports have on the page.
  void swap(String one, String other) {
    actual.replaceAll((_, value) -> value.equals(one) ? other : value.equals(other) ? one : value);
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
        defined.add(varying.group());
        regex.append("(\\w+)");
      } else if (varying.group().endsWith("\n") && isLineStart(shown, varying.start())) {
        regex.append("(?s:.*\n)?");
      } else {
        regex.append(varying.group().replace("…", ".*"));
      }
    }
    regex.append(Pattern.quote(resolve(shown.substring(end))));
    String lines = output.lines().map(l -> l.stripTrailing() + "\n").collect(Collectors.joining());
    Matcher match = Pattern.compile(regex.toString()).matcher(lines);
    if (!match.matches()) {
      return false;
    }
    for (int i = 0; i < defined.size(); i++) {
      actual.put(defined.get(i), match.group(i + 1));
    }
    return true;
  }

  private static boolean isLineStart(String text, int index) {
    return index == 0 || text.charAt(index - 1) == '\n';
  }
}
