package dev.rediscover.workshop.handout;

import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import dev.rediscover.lessons.source.Starter;
import java.util.Iterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Makes a starter file with empty exercise regions in place of its placeholders. In a handout,
/// `./course reset` and `blame` read it instead of the reference solution.
@NullMarked
final class Outline {
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "(?ms)^( *)throw new UnsupportedOperationException\\(\\s*\"exercise .*?\"\\);$");

  private Outline() {}

  /// The outline is derived from the starter, so it cannot reveal more than the starter does.
  static String of(Marked solution) {
    Iterator<Region> regions =
        solution.regions().stream().filter(each -> each.kind() == Region.Kind.EXERCISE).iterator();
    return PLACEHOLDER
        .matcher(Starter.of(solution))
        .replaceAll(placeholder -> {
          Region region = regions.next();
          String mark = placeholder.group(1) + "// exercise " + region.exercise();
          return Matcher.quoteReplacement(mark + " begin: " + region.text() + "\n" + mark + " end");
        });
  }
}
