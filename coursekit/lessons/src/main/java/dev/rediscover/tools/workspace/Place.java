package dev.rediscover.tools.workspace;

import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.ReferenceSources;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where an exercise is: its module, its section of the lesson, and the files that it is written in.
///
/// @param root the repository
/// @param module the learner's folder of the week
/// @param id the exercise
/// @param section what the lesson says of it
public record Place(Path root, Path module, String id, Lesson.Section section) {
  /// A source file with a part of the exercise.
  ///
  /// @param mine the learner's; it may be missing
  /// @param solution the reference, with its marks; in a handout its regions are empty
  public record Source(Path mine, Marked solution) {}

  private static final Pattern WEEK = Pattern.compile("(?:week)?0*(\\d{1,4})");

  /// Finds an exercise by its id.
  ///
  /// @throws DeskError if there is none
  public static Place of(Path root, String id) {
    var possible = new TreeMap<String, String>(ExerciseId.IN_ORDER);
    for (Path module : ExercisePages.modules(root)) {
      Lesson lesson = Lesson.read(module);
      if (lesson.sections().containsKey(id) && !lesson.of(id).test().isEmpty()) {
        return new Place(root, module, id, lesson.of(id));
      }
      lesson
          .sections()
          .forEach((other, section) -> {
            // A page that nothing tests is there to be read.
            if (!section.test().isEmpty()) {
              possible.put(other, section.title());
            }
          });
    }
    throw new DeskError(unknown(id, possible));
  }

  /// Names what may have been meant: the exercises of that week, or the drills.
  private static String unknown(String id, Map<String, String> possible) {
    Matcher number = WEEK.matcher(id);
    int week = number.lookingAt() ? Integer.parseInt(number.group(1)) : 0;
    List<String> near =
        possible.entrySet().stream()
            .filter(entry -> ExerciseId.week(entry.getKey()) == week)
            .map(entry -> "  " + entry.getKey() + "  " + entry.getValue())
            .toList();
    if (near.isEmpty()) {
      return "There is no exercise " + id + ", and no such week.";
    }
    List<String> alike = near.stream().filter(line -> line.contains(id)).toList();
    return "There is no exercise "
        + id
        + (week == 0
            ? ". An exercise has a number, such as 1.2, and a drill a name:\n"
            : ". There are:\n")
        + String.join("\n", week > 0 || alike.isEmpty() ? near : alike);
  }

  /// The files in which a part of the exercise is to be written.
  public List<Source> sources() {
    var sources = new ArrayList<Source>();
    ReferenceSources.of(root, module)
        .forEach((mine, file) -> {
          String text = read(file);
          if (text.contains("exercise " + id + " begin")) {
            sources.add(new Source(mine, Marked.read(file.getFileName().toString(), text)));
          }
        });
    return sources;
  }

  /// The files of a design lab, which have no marked regions. Empty for any other exercise.
  public List<Path> wholeFiles() {
    return DesignTrack.isModule(module)
        ? ExercisePages.filesToEdit(module.resolve(section.place()))
        : List.of();
  }

  /// The exercise's page, from the repository on.
  public String page() {
    return show(module) + "/" + section.place();
  }

  /// A path as people say it: from the repository on.
  public String show(Path file) {
    return root.relativize(file).toString().replace('\\', '/');
  }

  /// A text with plain line ends. Some editors on Windows don't write UTF-8: then an ü is one byte.
  public static String read(Path file) {
    byte[] bytes = FileBytes.read(file);
    String text = new String(bytes, StandardCharsets.UTF_8);
    boolean isWhole = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes);
    return (isWhole ? text : new String(bytes, StandardCharsets.ISO_8859_1)).replace("\r\n", "\n");
  }
}
