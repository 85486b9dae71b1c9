package dev.rediscover.lessons.course;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The layout of the system design track. Each design has a page and a lab, whose starter is a
/// complete but naive program instead of a solution with placeholders.
@NullMarked
public final class DesignTrack {
  /// The learner's module, as `-pl` takes it.
  public static final String MODULE = ExercisePages.DESIGN_MODULE;

  /// The generated copies of the starter's files, from which `./course reset` restores a lab.
  public static final String ORIGINALS = "solutions/system-design/starter";

  private static final String REFERENCE = "solutions/system-design";
  private static final Set<String> OTHER_PAGES =
      Set.of("README.md", "method.md", "building-blocks.md");

  private DesignTrack() {}

  /// Whether the folder is the learner's module of the track.
  public static boolean isModule(Path folder) {
    return folder.endsWith(MODULE);
  }

  /// The page of each design, sorted by name. A handout has none before its last release.
  public static List<Path> pages(Path root) {
    return ExercisePages.markdownIn(root.resolve(MODULE)).stream()
        .filter(page -> !OTHER_PAGES.contains(String.valueOf(page.getFileName())))
        .toList();
  }

  /// The ID of the design on a page.
  public static String idOf(Path page) {
    return String.valueOf(page.getFileName()).replace(".md", "");
  }

  /// The reference version of one of the learner's source files.
  public static Path reference(Path root, Path source) {
    return root.resolve(REFERENCE).resolve(root.resolve(MODULE).relativize(source));
  }

  /// The copy of one of the learner's source files as the course ships it.
  public static Path original(Path root, Path source) {
    Path inPackage = source.subpath(source.getNameCount() - 2, source.getNameCount());
    return root.resolve(ORIGINALS).resolve(inPackage + ".txt");
  }
}
