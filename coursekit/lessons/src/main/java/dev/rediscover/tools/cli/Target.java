package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.ProjectTrack;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What one word of a command line names.
///
/// @param module the learner's module
/// @param week the week, or 0 if the word names a whole module or one exercise
/// @param exercise the exercise, step, drill or stage, or an empty string
@NullMarked
record Target(Path module, int week, String exercise) {
  /// Resolves `1.2`, `4.2.1`, `skip-list`, `p2.3`, `week4`, `p2`, `project` or a module's folder.
  static Target of(Catalog catalog, String word) {
    // Shells complete a folder's name with a separator, and PowerShell also puts one in front.
    String folder = word.replace('\\', '/').replaceFirst("^\\./", "").replaceFirst("/$", "");
    for (Path module : catalog.modules()) {
      if (catalog.name(module).equals(folder) || folder.equals("" + module.getFileName())) {
        return new Target(module, 0, "");
      }
    }
    int week = Catalog.weekIn(word);
    if (word.matches("p\\d{1,4}")) {
      catalog.requireProjectWeek(week);
      return new Target(catalog.project(), week, "");
    }
    if (word.matches("\\d{1,4}|week\\d{1,4}(-.*)?")) {
      return new Target(catalog.moduleOfWeek(week), week, "");
    }
    return new Target(catalog.moduleOf(word), 0, word);
  }

  /// Whether a word is a pattern for test classes and methods, such as `DictTest#find*`.
  static boolean isTestPattern(String word) {
    return !word.matches("P\\d.*") && word.matches(".*[A-Z#*].*");
  }

  /// The module of the first class in a test pattern: the preferred one if it has that class.
  static Path moduleOfTest(Catalog catalog, String pattern, Path preferred) {
    String file = pattern.replaceFirst("[#,$].*", "").replaceFirst(".*\\.", "") + ".java";
    Optional<Path> other = catalog.modules().stream().filter(m -> hasTest(m, file)).findFirst();
    return hasTest(preferred, file) ? preferred : other.orElse(preferred);
  }

  private static boolean hasTest(Path module, String file) {
    return ModuleSources.testsOf(module).files().values().stream()
        .anyMatch(test -> file.equals(String.valueOf(test.getFileName())));
  }

  boolean isProject() {
    return ProjectTrack.isModule(module);
  }

  /// Whether an exercise of the module is part of this target.
  boolean includes(String id) {
    return exercise.isEmpty() ? week == 0 || week == Catalog.weekIn(id) : exercise.equals(id);
  }
}
