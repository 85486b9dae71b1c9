package dev.rediscover.lessons.course;

import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The plan of a module: its week titles, its optional exercises, and the order to suggest them in.
@NullMarked
public final class Syllabus {
  private final Path module;
  private final Set<String> optional = new HashSet<>();

  /// Reads the `Time:` lines of the module's exercise pages, unless a class has its own core path.
  public Syllabus(Path module) {
    this(module, ClassPoints.beside(module));
  }

  public Syllabus(Path module, ClassPoints list) {
    this.module = module;
    ExercisePages.byId(module)
        .forEach((id, page) -> {
          var time = LessonPage.readOrEmpty(page).time();
          if (list.isOptional(id, time.isPresent() && !time.get().isCore())) {
            optional.add(id);
          }
        });
  }

  /// Whether an exercise is off the core path. Predictions and bug hunts always are.
  public boolean isOptional(String id) {
    return ExerciseId.isQuestion(id) || optional.contains(ExerciseId.exercise(id));
  }

  /// The title of a week's introduction, such as `Week 7: Raft consensus`.
  public String title(int week) {
    String title = LessonPage.readOrEmpty(module.resolve("week" + week + "/README.md")).title();
    return title.isEmpty() ? "Week " + week : title;
  }

  /// The path of a week's wrap-up page within the module, if it has one.
  public Optional<String> wrapUp(int week) {
    return Optional.of("week" + week + "/wrap-up.md")
        .filter(page -> Files.exists(module.resolve(page)));
  }

  /// The most urgent of some exercises: the current one, then the core exercises of its week and of
  /// later weeks, then the week's optional ones. Earlier weeks come last.
  ///
  /// @param position the exercise that the learner last worked on
  /// @param open the unfinished exercises
  public Optional<String> next(String position, Collection<String> open) {
    return open.stream()
        .min(
            Comparator.comparingInt((String id) -> rank(position, id))
                .thenComparing(id -> ExerciseId.IN_ORDER.compare(id, position) < 0)
                .thenComparing(ExerciseId.IN_ORDER));
  }

  /// The unfinished optional exercises that a learner passes over on the way to `next`.
  public List<String> passedOver(String position, String next, Collection<String> open) {
    return open.stream()
        .filter(this::isOptional)
        .filter(id -> ExerciseId.IN_ORDER.compare(position, id) < 0)
        .filter(id -> ExerciseId.IN_ORDER.compare(id, next) < 0)
        .sorted(ExerciseId.IN_ORDER)
        .toList();
  }

  private int rank(String position, String id) {
    int weeksAhead = ExerciseId.week(id) - ExerciseId.week(position);
    if (id.equals(position)) {
      return 0;
    }
    if (!isOptional(id)) {
      return weeksAhead == 0 ? 1 : weeksAhead > 0 ? 2 : 4;
    }
    return weeksAhead == 0 ? 3 : 5;
  }
}
