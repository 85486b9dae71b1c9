package dev.rediscover.tools.cli;

import dev.rediscover.lessons.board.Layers;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The options that choose between the learner's earlier weeks and the reference: `layers` for all
/// weeks, and `week01`, `week02` and so on for one.
@NullMarked
final class LayerOptions {
  /// The weeks that begin a module. A handout's POM has all of these properties as well.
  private static final List<String> WEEKS =
      Layers.MODULES.stream().map(module -> module.substring(0, module.indexOf('-'))).toList();

  private LayerOptions() {}

  /// The option that a value of `--layers` stands for.
  static Map.Entry<String, String> parse(String value) {
    if (isOwner(value)) {
      return Map.entry("layers", value);
    }
    int week = Catalog.weekIn(value);
    if (!value.matches("week\\d+(-.*)?") || week < 1 || week > Catalog.LAST_WEEK) {
      throw new UsageError(
          "--layers "
              + value
              + ": expected mine, solution or one of "
              + String.join(", ", WEEKS)
              + ".");
    }
    return Map.entry(moduleOf(week), "mine");
  }

  /// Rejects a misspelled value, which Maven would try to download, and a misspelled name, which it
  /// would ignore.
  static void check(Catalog catalog, Map<String, String> options) {
    options.forEach((name, value) -> {
      if (isLayer(name) && !isOwner(value)) {
        throw new UsageError(
            "-D" + name + "=" + value + ": invalid value. Use -D" + name + "=mine for your code,",
            "or -D" + name + "=solution for the reference.");
      }
      if (!isLayer(name) && (isOwner(value) || name.matches("(?i)week.+|layer.*"))) {
        int week = Catalog.weekIn(name.replaceAll("\\D", ""));
        String meant = week == 0 ? "layers" : moduleOf(week);
        throw new UsageError(
            "There is no -D" + name + ". Did you mean -D" + meant + "=mine?",
            "Use -Dlayers for all earlier weeks, or select one: -D" + String.join(", -D", WEEKS));
      }
      if (WEEKS.contains(name) && value.equals("mine")) {
        catalog.requireWeek(Catalog.weekIn(name));
      }
    });
  }

  /// The layer options as Maven takes them, each after a space. Empty if all weeks are the
  /// reference.
  static String flags(Map<String, String> options) {
    return Layers.of(options::getOrDefault).flags();
  }

  static boolean isLayer(String name) {
    return name.equals("layers") || WEEKS.contains(name);
  }

  private static boolean isOwner(String value) {
    return value.equals("mine") || value.equals("solution");
  }

  private static String moduleOf(int week) {
    return WEEKS.reversed().stream()
        .filter(name -> Catalog.weekIn(name) <= week)
        .findFirst()
        .orElse(WEEKS.getFirst());
  }
}
