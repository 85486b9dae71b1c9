package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.TestSelection;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Checks the options that select tests, and finds the modules that have those tests.
@NullMarked
final class Selection {
  private static final List<String> OPTIONS = List.of("week", "exercise", "stage", "from");

  private Selection() {}

  /// The learner's modules that the options select, each with a word that names a selected part.
  ///
  /// @param isProject whether `week` means a week of the project track
  static Map<Path, String> modules(
      Catalog catalog, Map<String, String> options, boolean isProject) {
    var modules = new LinkedHashMap<Path, String>();
    for (String option : OPTIONS) {
      List<String> values = TestSelection.values(options.getOrDefault(option, ""));
      if (options.containsKey(option) && (values.isEmpty() || values.contains("true"))) {
        throw new UsageError(
            "-D"
                + option
                + " needs a value, as in -Dweek=4, \"-Dexercise=4.2\" or \"-Dstage=p2.3\".");
      }
      for (String value : values) {
        if (option.equals("week")) {
          String word = (isProject ? "p" : "week") + weekOf(catalog, value);
          modules.putIfAbsent(Target.of(catalog, word).module(), word);
        } else if (option.equals("exercise")) {
          modules.putIfAbsent(catalog.moduleOf(value), value);
        } else {
          catalog.requireStage(options.getOrDefault(option, ""));
          modules.putIfAbsent(catalog.project(), value);
        }
      }
    }
    checkStages(options);
    return modules;
  }

  /// Besides a number, `week` accepts the name of a module, which selects all of that module.
  private static int weekOf(Catalog catalog, String value) {
    int week = Catalog.weekIn(value);
    boolean namesModule =
        catalog.weekModules().stream()
            .anyMatch(m -> (catalog.name(m) + "-").startsWith(value + "-"));
    if (namesModule || value.matches("\\d{1,4}")) {
      return week;
    }
    throw new UsageError(
        "-Dweek=" + value + ": expected a week number from 1 to " + Catalog.LAST_WEEK + ".",
        Catalog.testRow(value.contains(".") ? value : "week" + Math.max(1, week)));
  }

  private static void checkStages(Map<String, String> options) {
    String from = options.getOrDefault("from", "");
    String stage = options.getOrDefault("stage", "");
    if (!stage.isEmpty() && from.compareTo(stage) > 0) {
      throw new UsageError("The first stage, " + from + ", must not come after " + stage + ".");
    }
  }
}
