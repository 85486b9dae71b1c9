package dev.rediscover.grader.course;

import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Decides which [ClassPoints] apply in an instructor's copy of the course.
@NullMarked
public final class PointLists {

  private static final double MINUTES_PER_POINT = 30;
  private static final Pattern MARK =
      Pattern.compile("@Exercise\\((?:value = )?\"([\\w.-]+)\"(?:, points = (\\d+))?\\)");

  private PointLists() {}

  /// The list to grade by. In a copy that chooses none, it is the one that the board shows.
  public static ClassPoints forGrading(Path root) {
    ClassPoints chosen = ClassPoints.read(root.resolve(ClassPoints.FILE));
    return chosen.entries().isEmpty() ? list(root, false) : chosen;
  }

  /// The list of a new handout. The points of a week's exercise follow its time estimate, and a
  /// drill or stage has those of its tests.
  public static ClassPoints current(Path root) {
    return list(root, true);
  }

  private static ClassPoints list(Path root, boolean isByTime) {
    var entries = new TreeMap<String, ClassPoints.Entry>(ExerciseId.IN_ORDER);
    for (CourseModule module : Course.at(root).graded()) {
      Map<String, Path> pages = module.pages();
      pointsInTests(Texts.read(module.testSources()).values())
          .forEach((id, inTests) -> {
            Optional<LessonPage.Time> time =
                Optional.ofNullable(pages.get(id)).flatMap(page -> LessonPage.read(page).time());
            int points =
                time.filter(_ -> isByTime && !module.isProject())
                    .map(PointLists::of)
                    .orElse(inTests);
            boolean isOptional = time.filter(stated -> !stated.isCore()).isPresent();
            entries.put(id, new ClassPoints.Entry(points, isOptional));
          });
    }
    return new ClassPoints(entries);
  }

  private static int of(LessonPage.Time time) {
    return (int) Math.max(1, Math.round(time.minutes() / MINUTES_PER_POINT));
  }

  /// The points that the texts of some tests state for each exercise.
  public static Map<String, Integer> pointsInTests(Collection<String> tests) {
    var points = new TreeMap<String, Integer>();
    tests.stream()
        .flatMap(text -> MARK.matcher(text).results())
        .forEach(mark -> {
          int stated = Integer.parseInt(Objects.requireNonNullElse(mark.group(2), "1"));
          points.merge(mark.group(1), stated, Math::max);
        });
    return points;
  }

  /// The content of a [ClassPoints#FILE].
  public static String text(ClassPoints list) {
    var text =
        new StringBuilder("# Before you edit, read \"Exercises and points\" in docs/handout.md.\n");
    list.entries()
        .forEach((id, entry) ->
            text.append(
                id + " " + entry.points() + (entry.isOptional() ? " optional\n" : " core\n")));
    return text.toString();
  }
}
