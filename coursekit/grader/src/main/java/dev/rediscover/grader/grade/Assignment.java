package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.Syllabus;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// What a run grades: whole modules, or one week on one or both tracks.
///
/// @param modules for one week on both tracks, the guided module and then the project
/// @param week the week's number, or 0 for whole modules
/// @param isGraded selects the exercises and stages
@NullMarked
record Assignment(
    List<CourseModule> modules, int week, Predicate<String> isGraded, ClassRules rules) {
  /// No leading zero, because `week03` is the module with weeks 3 and 4.
  private static final Pattern NUMBER = Pattern.compile("(?:week)?([1-9]\\d?)");

  /// Interprets the options.
  ///
  /// @param options gives each option's value, or the empty string
  /// @throws IllegalArgumentException if the course has no such week, module, track or stage
  static Assignment of(
      Course course, Settings settings, ClassRules rules, UnaryOperator<String> options) {
    String name = options.apply("week");
    String track = options.apply("track");
    Matcher number = NUMBER.matcher(name);
    Set<String> listed = settings.points().keySet();
    var stages =
        StageGrading.range(
            Grade.stages(course), options.apply("from"), options.apply("stage"), listed);

    Predicate<String> isInClass =
        id ->
            (rules.points().includes(id) || hasPoints(settings, id))
                && (!ProjectTrack.isStage(id) || stages.test(id));
    if (number.matches()) {
      return ofWeek(course, settings, rules, Integer.parseInt(number.group(1)), track, isInClass);
    }
    if (!track.isEmpty()) {
      throw new IllegalArgumentException("a track needs a week's number, " + weeks(course));
    }
    try {
      return new Assignment(Grade.modules(course, name, settings), 0, isInClass, rules);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          e.getMessage() + ". To grade one week, give its number, " + weeks(course), e);
    }
  }

  private static boolean hasPoints(Settings settings, String id) {
    return settings.points().getOrDefault(id, 0.0) > 0;
  }

  private static Assignment ofWeek(
      Course course,
      Settings settings,
      ClassRules rules,
      int week,
      String track,
      Predicate<String> isInClass) {
    CourseModule guided =
        course
            .teaching(week)
            .orElseThrow(
                () -> Refusal.of("there is no week %d; the weeks go %s", week, weeks(course)));
    CourseModule project = CourseModule.project(course.root());
    List<CourseModule> modules =
        switch (track) {
          case "", "guided" -> List.of(guided);
          case "project" -> List.of(project);
          case "either" -> List.of(guided, project);
          default ->
              throw new IllegalArgumentException(
                  "the track must be guided, project or either; it is " + track);
        };
    var syllabus = new Syllabus(guided.home(), rules.points());
    Predicate<String> isAssigned = id -> !syllabus.isOptional(id) || hasPoints(settings, id);
    return new Assignment(
        modules,
        week,
        id ->
            ProjectTrack.isStage(id)
                ? ProjectTrack.week(id) == week && isInClass.test(id)
                : ExerciseId.week(id) == week && isAssigned.test(id),
        rules);
  }

  private static String weeks(Course course) {
    return "from 1 to " + course.lastWeek();
  }

  /// A run of the grader for this assignment.
  Grade.Run run(Course course, Settings settings, String cohort, Path report) {
    return new Grade.Run(course, settings, cohort, report, this);
  }

  /// Whether each student is graded on only one of two tracks.
  boolean isEitherTrack() {
    return week > 0 && modules.size() > 1;
  }

  /// The name of a module's part of the assignment in the reports.
  String title(CourseModule module) {
    return week == 0 ? module.name() : "week " + week;
  }

  /// The folder of a module's records. A week has its own, because it runs only some of the tests.
  String recordsFolder(CourseModule module) {
    return week == 0 ? module.key() : module.key() + "-week" + week;
  }

  /// The modules reduced to the graded week, so that another week's extension does not apply.
  List<CourseModule> gradedWeeks() {
    return week == 0
        ? modules
        : modules.stream()
            .map(one -> new CourseModule(one.root(), one.name(), week, week, one.below()))
            .toList();
  }
}
