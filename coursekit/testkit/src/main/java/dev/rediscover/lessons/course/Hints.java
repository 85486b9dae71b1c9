package dev.rediscover.lessons.course;

import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The folded hints of an exercise, one after another.
public final class Hints {
  private static final Pattern STEP = Pattern.compile("\\b[Ss]tep (\\d+)");

  private Hints() {}

  /// The hints as plain text, from the one that helps to think to the one that is close to the answer.
  ///
  /// @param module the folder of the week
  /// @param section what the lesson says of the exercise
  public static List<String> of(Path module, Lesson.Section section) {
    return in(LessonPage.readOrEmpty(module.resolve(section.place())));
  }

  /// The hints of an exercise, or for a step all but those of other steps. A hint belongs to the
  /// step whose section contains it, or that its summary names.
  public static List<String> of(Path module, Lesson lesson, String id) {
    Lesson.Section exercise = lesson.of(ExerciseId.exercise(id));
    var hints = new ArrayList<>(of(module, exercise));
    if (ExerciseId.isStep(id)) {
      int number = ExerciseId.step(id);
      for (LessonPage.Step step : LessonPage.read(module.resolve(exercise.place())).steps()) {
        if (step.number() != number) {
          hints.removeAll(in(step.content()));
        }
      }
      hints.removeIf(hint -> namesOnlyOtherSteps(hint.lines().findFirst().orElse(""), number));
    }
    return hints;
  }

  /// The hint whose summary has this number. A handout leaves gaps in the numbers.
  public static Optional<String> numbered(Path module, Lesson lesson, String id, int number) {
    return of(module, lesson, ExerciseId.exercise(id)).stream()
        .filter(hint -> hint.matches("(?s)Hint " + number + "\\b.*"))
        .findFirst();
  }

  private static boolean namesOnlyOtherSteps(String summary, int step) {
    List<String> named = STEP.matcher(summary).results().map(found -> found.group(1)).toList();
    return !named.isEmpty() && !named.contains(String.valueOf(step));
  }

  private static List<String> in(LessonPage page) {
    return page.hints().stream()
        .map(hint -> hint.summary().replaceAll("</?code>", "") + hint.body().replace("**", ""))
        .map(text -> text.replace("`", "").strip())
        .toList();
  }
}
