package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Told;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.course.Hints;
import dev.rediscover.lessons.course.Lesson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decides where a failed check sends the learner: to its own step and hint, or to the earlier
/// exercise that owns the violated invariant.
@NullMarked
record Signpost(RunResult run, Lesson lesson, String exercise, CheckResult check) {
  /// The check's step if the lesson has it, and otherwise its exercise.
  String own() {
    String step = ExerciseId.ofStep(exercise, check.step);
    return lesson.has(step) ? step : exercise;
  }

  /// The earlier exercise or step that the failure names as its [Told#owner].
  Optional<String> owner() {
    String owner = check.thrown() instanceof Told told ? told.owner() : "";
    return Optional.of(owner)
        .filter(lesson::has)
        .filter(id -> !id.equals(exercise))
        .filter(id -> ExerciseId.IN_ORDER.compare(id, own()) < 0);
  }

  /// The exercise or step to read and edit.
  String target() {
    return owner().orElse(own());
  }

  List<String> ownerRow() {
    return owner().stream()
        .map(id -> Layout.row("owner", id + " " + lesson.of(id).title() + " must uphold this rule"))
        .toList();
  }

  /// The command that finds the faulty method. It substitutes the reference, so it serves only the
  /// weeks' coding exercises, and not in a handout that lacks their reference.
  List<String> blameRow(Layers layers) {
    Path reference = run.folder().resolveSibling("solutions").resolve(run.module());
    if (ExerciseId.week(exercise) == 0
        || ExerciseId.isQuestion(exercise)
        || !Files.exists(reference.resolve("src/main"))
        || Files.exists(reference.resolve(HandoutLayout.STAND_IN))) {
      return List.of();
    }
    String command = CourseCommand.of("blame", own()) + CourseCommand.options(layers.flags());
    return List.of(Layout.row("blame", command));
  }

  /// The hint's title and the command that shows it. Empty if the page lacks the hint, as a
  /// handout's may.
  List<String> hintRow() {
    String page = ExerciseId.exercise(target());
    Optional<String> diagnosed =
        check.thrown() instanceof Told told && ExerciseId.exercise(told.owner()).equals(page)
            ? hint(page, told.ownerHint())
            : Optional.empty();
    return diagnosed
        .or(() -> owner().map(id -> CourseCommand.of("hint", id)))
        .or(() -> hint(exercise, check.hint))
        .map(text -> List.of(Layout.row("hint", text)))
        .orElse(List.of());
  }

  /// The row for the checklist of the first method in `suspects` that has one on the check's page.
  /// The hints of the check's own step take precedence.
  Optional<String> checklistRow(String suspects) {
    if (!run.learners() || !lesson.has(exercise) || owner().isPresent()) {
      return Optional.empty();
    }
    return Checklists.find(suspects, Hints.of(run.folder(), lesson, own()))
        .or(() -> Checklists.find(suspects, Hints.of(run.folder(), lesson, exercise)))
        .flatMap(number -> hint(exercise, number))
        .map(text -> Layout.row("hint", text));
  }

  private Optional<String> hint(String id, int number) {
    if (number == 0 || !lesson.has(id)) {
      return Optional.empty();
    }
    String command = CourseCommand.of("hint", id, String.valueOf(number));
    return Hints.numbered(run.folder(), lesson, id, number)
        .map(hint -> hint.lines().findFirst().orElse("").replaceFirst("^Hint \\d+:? *", ""))
        .map(title -> (title + "\n" + command).strip());
  }
}
