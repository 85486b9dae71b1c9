package dev.rediscover.lessons.build;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.SourcePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Explains a compile error that is caused by a copy of a source file, such as `Dict 2.java`. The
/// content identifies a copy, because each file manager and sync client has its own naming scheme.
@NullMarked
public final class StrayCopies {
  private static final Pattern TOP_LEVEL_TYPE =
      Pattern.compile("(?m)^(?:[a-z-]+ +)*(?:class|@?interface|enum|record) +(\\w+)");

  private StrayCopies() {}

  /// The screen for the first file in `src/main/java` that has the path of a given file, or an
  /// empty list. A compiler that gets the sources by their paths would see only one of the two.
  public static List<String> ofGivenFile(Path root, Path module) {
    Path main = module.resolve(SourcePaths.MAIN);
    for (var file : new ModuleSources(List.of(main)).files().entrySet()) {
      Path given = module.resolve(SourcePaths.GIVEN).resolve(file.getKey());
      if (Files.exists(given)) {
        return List.of(
            module.getFileName() + " does not compile: " + given.getFileName() + " exists twice",
            Layout.row("given", SourcePaths.pathIn(root, given)),
            Layout.row("copy", SourcePaths.pathIn(root, file.getValue())),
            Layout.row(
                "hint",
                "make your changes in the given file and delete the copy, or let\n"
                    + CourseCommand.of("update")
                    + " merge the two"));
      }
    }
    return List.of();
  }

  /// One line with the remedy for each copy among `sources`, which it names relative to `root`.
  static List<String> in(Path root, ModuleSources sources) {
    var lines = new ArrayList<String>();
    for (Path file : sources.files().values()) {
      originalOf(file, sources).ifPresent(original -> lines.add(remedy(root, file, original)));
    }
    return lines;
  }

  private static String remedy(Path root, Path copy, Path original) {
    String name = (copy.startsWith(root) ? root.relativize(copy) : copy).toString();
    return name.replace('\\', '/')
        + " is a copy of "
        + original.getFileName()
        + ": move it out of src, or delete it.";
  }

  private static Optional<Path> originalOf(Path file, ModuleSources sources) {
    String text;
    try {
      text = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      // An editor is replacing the file.
      return Optional.empty();
    }
    String declared = PackageLines.declaredIn(text);
    String folder = declared.isEmpty() ? "" : declared.replace('.', '/') + "/";
    List<Path> homes =
        TOP_LEVEL_TYPE
            .matcher(text)
            .results()
            .map(type -> sources.file(folder + type.group(1) + ".java"))
            .toList();
    // On macOS, a name that differs only in case is the same file.
    return homes.stream().anyMatch(home -> home.toString().equalsIgnoreCase(file.toString()))
        ? Optional.empty()
        : homes.stream().filter(Files::exists).findFirst();
  }
}
