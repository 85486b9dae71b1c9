package dev.rediscover.lessons.course;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds a module's exercise pages, such as `week7/7.1-leader-election.md`.
@NullMarked
public final class ExercisePages {
  /// The folder of the pages that belong to no week.
  public static final String OPTIONAL_FOLDER = "optional";

  static final String DESIGN_MODULE = "exercises/system-design";

  private static final Pattern NAME = Pattern.compile("(p?\\d{1,4}\\.\\d{1,4})-.*\\.md");
  private static final String WEEK_FOLDER = "week\\d{1,4}";

  private ExercisePages() {}

  /// The page of each exercise, in exercise order.
  public static SortedMap<String, Path> byId(Path module) {
    var pages = new TreeMap<String, Path>(ExerciseId.IN_ORDER);
    for (Path folder : list(module, WEEK_FOLDER + "|" + OPTIONAL_FOLDER)) {
      for (Path page : markdownIn(folder)) {
        idOf(page).ifPresent(id -> pages.merge(id, page, ExercisePages::original));
      }
    }
    return pages;
  }

  /// The exercise ID in a page's file name, or empty for other pages.
  public static Optional<String> idOf(Path page) {
    Matcher name = NAME.matcher(String.valueOf(page.getFileName()));
    return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
  }

  /// The folders of a module's weeks, such as `week7`, sorted by name.
  public static List<Path> weekFolders(Path module) {
    return list(module, WEEK_FOLDER).stream().filter(Files::isDirectory).toList();
  }

  /// The Markdown files directly in a folder, sorted by name.
  public static List<Path> markdownIn(Path folder) {
    return list(folder, ".*\\.md");
  }

  /// The learner's modules in a repository: the weeks in order, the drills, the design labs.
  public static List<Path> modules(Path root) {
    Stream<Path> others = Stream.of("exercises", DESIGN_MODULE).map(root::resolve);
    var weeks = new TreeMap<String, Path>();
    for (Path module : list(root, "week\\d\\d-.+")) {
      String week = String.valueOf(module.getFileName()).replaceFirst("-.*", "");
      if (Files.isDirectory(module)) {
        weeks.merge(week, module, ExercisePages::original);
      }
    }
    return Stream.concat(weeks.values().stream(), others.filter(Files::isDirectory)).toList();
  }

  /// Chooses between a file or folder and its copy, whose name has a suffix such as ` - Copy`.
  private static Path original(Path first, Path second) {
    return second.toString().length() < first.toString().length() ? second : first;
  }

  /// The source files that the `Edit:` line of a drill or design links to.
  public static List<Path> filesToEdit(Path page) {
    return LessonPage.read(page).editLinks().stream()
        .map(Markdown.Link::file)
        .filter(file -> file.startsWith("src/main/") && file.endsWith(".java"))
        .map(page::resolveSibling)
        .distinct()
        .toList();
  }

  private static List<Path> list(Path folder, String regex) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return FileBytes.list(folder).stream()
        .filter(file -> String.valueOf(file.getFileName()).matches(regex))
        .toList();
  }
}
