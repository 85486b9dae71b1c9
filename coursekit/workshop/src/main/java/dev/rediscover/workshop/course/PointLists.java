package dev.rediscover.workshop.course;

import dev.rediscover.lessons.AdvisoryChecks;
import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Decides which [ClassPoints] apply in an instructor's copy of the course.
@NullMarked
public final class PointLists {
  private static final String RELEASED = "coursekit/released-points.txt";
  private static final double MINUTES_PER_POINT = 30;
  private static final Pattern MARK =
      Pattern.compile("@Exercise\\((?:value = )?\"([\\w.-]+)\"(?:, points = (\\d+))?\\)");

  private PointLists() {}

  /// The list to grade by. A copy that names none may belong to a class of an earlier release.
  public static ClassPoints forGrading(Path root) {
    return chosen(root).orElseGet(() -> released(root));
  }

  /// The list that the copy's [ClassPoints#FILE] has or asks for.
  public static Optional<ClassPoints> chosen(Path root) {
    if (asksForCurrent(root)) {
      return Optional.of(current(root));
    }
    return Optional.of(ClassPoints.parse(ownText(root))).filter(own -> !own.entries().isEmpty());
  }

  public static boolean asksForCurrent(Path root) {
    return ownText(root).lines().map(String::strip).anyMatch(ClassPoints.CURRENT::equals);
  }

  /// The releases to grade by. A copy that records none may belong to a class of any release.
  public static ClassReleases releases(Path root) {
    return ClassReleases.parse(ownText(root));
  }

  /// The checks that only give advice when this copy grades.
  public static AdvisoryChecks advisory(Path root) {
    return new AdvisoryChecks(CheckHistory.COURSE, releases(root));
  }

  /// The content of the copy's [ClassPoints#FILE].
  public static String ownText(Path root) {
    Path file = root.resolve(ClassPoints.FILE);
    return Files.exists(file) ? TextDecoder.read(file) : "";
  }

  /// The list of the releases up to 1.3.0, which did not record one.
  public static ClassPoints released(Path root) {
    return ClassPoints.read(root.resolve(RELEASED));
  }

  /// Tells the instructor if the grader falls back on the [#released] list or on the first
  /// release's checks.
  public static void printDefault(Path root) {
    if (chosen(root).isEmpty() && Files.exists(root.resolve(RELEASED))) {
      System.out.println(
          "Using the exercises and points of release 1.3.0."
              + " To choose the current ones, read docs/handout.md#exercises-and-points.");
    }
    if (!ClassReleases.isRecordedIn(ownText(root))) {
      advisoryNotice(releases(root)).ifPresent(System.out::println);
    }
  }

  /// Says how to require the checks that are newer than a class, if there are any.
  public static Optional<String> advisoryNotice(ClassReleases releases) {
    String oldest = Collections.min(releases.byWeek(), CheckHistory.OLDEST_FIRST);
    String current = CheckHistory.COURSE.current();
    return oldest.equals(current)
        ? Optional.empty()
        : Optional.of(
            "Checks that are newer than the class (release "
                + oldest
                + ") only give advice. To require them, add the line `checks "
                + current
                + "` to "
                + ClassPoints.FILE
                + ".");
  }

  /// The list of a new class. The points of a week's exercise follow its time estimate, and a
  /// drill or stage has those of its tests.
  public static ClassPoints current(Path root) {
    var entries = new TreeMap<String, ClassPoints.Entry>(ExerciseId.IN_ORDER);
    var modules = new ArrayList<>(Course.at(root).taught());
    modules.add(CourseModule.project(root));
    for (CourseModule module : modules) {
      Map<String, Path> pages = module.pages();
      pointsInTests(module)
          .forEach((id, inTests) -> {
            Optional<LessonPage.Time> time =
                Optional.ofNullable(pages.get(id)).flatMap(page -> LessonPage.read(page).time());
            int points = time.filter(_ -> !module.isProject()).map(PointLists::of).orElse(inTests);
            boolean isOptional = time.filter(stated -> !stated.isCore()).isPresent();
            entries.put(id, new ClassPoints.Entry(points, isOptional));
          });
    }
    return new ClassPoints(entries);
  }

  private static int of(LessonPage.Time time) {
    return (int) Math.max(1, Math.round(time.minutes() / MINUTES_PER_POINT));
  }

  private static Map<String, Integer> pointsInTests(CourseModule module) {
    var points = new TreeMap<String, Integer>();
    module.testSources().values().stream()
        .flatMap(file -> MARK.matcher(Texts.read(file)).results())
        .forEach(mark -> {
          int stated = Integer.parseInt(Objects.requireNonNullElse(mark.group(2), "1"));
          points.merge(mark.group(1), stated, Math::max);
        });
    return points;
  }

  /// The content of a [ClassPoints#FILE].
  public static String text(ClassPoints list, ClassReleases releases) {
    var text =
        new StringBuilder("# Before you edit, read \"Exercises and points\" in docs/handout.md.\n");
    text.append(releases.text());
    list.entries()
        .forEach((id, entry) ->
            text.append(
                id + " " + entry.points() + (entry.isOptional() ? " optional\n" : " core\n")));
    return text.toString();
  }
}
