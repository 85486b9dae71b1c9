package dev.rediscover.lessons.board;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.Syllabus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/// Whose earlier weeks are under the tested module: the reference, or the learner's own with
/// `-Dlayers=mine`.
///
/// @param flags what to append to a command so that it runs on the same layers, beginning with a blank:
///     ` -Dlayers=mine`; empty for the reference
/// @param mine the folders of the layers that are the learner's: `week01-cache`
public record Layers(String flags, List<String> mine) {
  static final Layers REFERENCE = new Layers("", List.of());

  /// The modules that can be layers. The option of each is its name up to the hyphen.
  public static final List<String> MODULES =
      List.of(
          "week01-cache", "week02-ttl-lru", "week03-replication", "week05-sharding", "week07-raft");

  /// The layers of this JVM's run. Maven and `./course` pass their options on to it.
  public static Layers ofThisRun() {
    return of(System::getProperty);
  }

  /// The layers that the options select for the module in the property `rediscover.module`.
  public static Layers of(BinaryOperator<String> optionOrDefault) {
    String all = optionOrDefault.apply("layers", "");
    String module = optionOrDefault.apply("rediscover.module", "").replaceFirst("^\\w+-", "");
    var flags = new StringBuilder(all.isEmpty() ? "" : " -Dlayers=" + all);
    var mine = new ArrayList<String>();
    for (String week : MODULES) {
      String option = week.substring(0, week.indexOf('-'));
      String own = optionOrDefault.apply(option, "");
      flags.append(own.isEmpty() ? "" : " -D" + option + "=" + own);
      boolean isBelow = module.equals("final") || MODULES.indexOf(week) < MODULES.indexOf(module);
      if (isBelow && (own.isEmpty() ? all : own).equals("mine")) {
        mine.add(week);
      }
    }
    return flags.indexOf("=mine") < 0 ? REFERENCE : new Layers(flags.toString(), mine);
  }

  /// `week01-cache`, `week01-cache and week02-ttl-lru`, or nothing.
  String named() {
    return String.join(" and ", mine);
  }

  /// What is to be known before a red is believed: a line for each layer of the learner's that is not
  /// known to be green.
  ///
  /// @param repository the folder with the modules
  List<String> warnings(Path repository) {
    List<String> lines = new ArrayList<>();
    for (String module : mine) {
      warning(repository.resolve(module))
          .ifPresent(why -> {
            lines.add("! This ran on your own " + module + ", which " + why + ":");
            String command = CourseCommand.of("test", module) + CourseCommand.options(flags);
            lines.add("  test it first   " + command);
          });
    }
    return lines;
  }

  private static Optional<String> warning(Path module) {
    Path board = module.resolve("target/board.json");
    try {
      if (!Files.isRegularFile(board)) {
        // `mvn clean` deletes the board, but not the progress.
        String why =
            Progress.read(module).results().isEmpty() ? "has not been tested yet" : "is not green";
        return isCodeDone(module) ? Optional.empty() : Optional.of(why);
      }
      if (isOlder(board, ModuleSources.of(module))) {
        return Optional.of("has changed since it was tested");
      }
      SavedBoard saved = SavedBoard.read(board);
      boolean isGreen = saved.isSuccess() || saved.isGreen();
      Optional<String> open = isGreen ? Optional.empty() : firstOpen(saved);
      if (open.isPresent()) {
        return open;
      }
      return saved.isPartial() && !isCodeDone(module)
          ? Optional.of("was only partly tested")
          : Optional.empty();
    } catch (IOException | UncheckedIOException unreadable) {
      return Optional.of("could not be read (" + unreadable.getMessage() + ")");
    }
  }

  /// Whether runs of single weeks or exercises have together passed a module's core path.
  private static boolean isCodeDone(Path module) {
    Set<String> ids = Lesson.read(module).sections().keySet();
    Progress progress = Progress.read(module);
    var syllabus = new Syllabus(module);
    return !ids.isEmpty()
        && ids.stream().allMatch(id -> syllabus.isOptional(id) || progress.isDone(id));
  }

  private static boolean isOlder(Path board, ModuleSources sources) throws IOException {
    FileTime tested = Files.getLastModifiedTime(board);
    for (Path file : sources.files().values()) {
      FileTime changed = Files.getLastModifiedTime(file);
      // A date in the future, as after a copy from another time zone, is not an edit.
      if (changed.compareTo(tested) > 0 && changed.toMillis() <= System.currentTimeMillis()) {
        return true;
      }
    }
    return false;
  }

  /// The first exercise that is not done, or nothing if only predictions and bug hunts are left: no
  /// code stands on those.
  private static Optional<String> firstOpen(SavedBoard board) {
    boolean hasQuestions = false;
    for (Map.Entry<String, String> exercise : board.states().entrySet()) {
      String state = exercise.getValue();
      if (!exercise.getKey().isEmpty() && !state.equals("done") && !state.equals("skipped")) {
        if (!ExerciseId.isQuestion(exercise.getKey())) {
          return Optional.of("is not green (" + exercise.getKey() + " " + state + ")");
        }
        hasQuestions = true;
      }
    }
    return hasQuestions ? Optional.empty() : Optional.of("is not green");
  }
}
