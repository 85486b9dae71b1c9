package dev.rediscover.compare;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A page with generated regions, each between `<!-- begin NAME -->` and `<!-- end NAME -->`.
///
/// @param name the file's name, for error messages
@NullMarked
record MarkedPage(String name, String text) {
  boolean has(String region) {
    return text.contains(begin(region)) || text.contains(end(region));
  }

  /// Replaces the content of these regions and keeps all other text.
  ///
  /// @throws CannotCompare if markers are missing, repeated, reversed or nested
  MarkedPage with(Map<String, String> regions) {
    String result = text;
    for (Map.Entry<String, String> region : regions.entrySet()) {
      String begin = begin(region.getKey());
      String end = end(region.getKey());
      int from = result.indexOf(begin);
      int to = result.indexOf(end);
      if (from < 0
          || to < from
          || from != result.lastIndexOf(begin)
          || to != result.lastIndexOf(end)
          || result.indexOf("<!--", from + 1) != to) {
        throw new CannotCompare(
            name + " needs exactly one " + begin + ", and " + end + " as the next comment.");
      }
      result =
          result.substring(0, from)
              + begin
              + "\n\n"
              + region.getValue().strip()
              + "\n\n"
              + result.substring(to);
    }
    return new MarkedPage(name, result);
  }

  private static String begin(String region) {
    return "<!-- begin " + region + " -->";
  }

  private static String end(String region) {
    return "<!-- end " + region + " -->";
  }
}
