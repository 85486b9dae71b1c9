package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ProjectTrack;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AssignmentTest {
  private static final Course COURSE = Course.at(Repository.root());

  private static Assignment of(Settings settings, Map<String, String> options) {
    return Assignment.of(
        COURSE, settings, ClassRules.of(COURSE), name -> options.getOrDefault(name, ""));
  }

  private static Assignment of(String week, String track) {
    return of(Settings.USUAL, Map.of("week", week, "track", track));
  }

  private static List<String> graded(Assignment assignment) {
    return assignment.modules().stream()
        .flatMap(module -> module.pages().keySet().stream())
        .filter(assignment.isGraded())
        .toList();
  }

  @Test
  void number_selectsTheCorePathOfThatWeek() {
    assertThat(graded(of("1", "")))
        .containsExactly("1.0", "1.1", "1.2", "1.3", "1.4", "1.5", "1.7");
    for (int week = 1; week <= 8; week++) {
      String prefix = week + ".";
      assertThat(graded(of("week" + week, ""))).isNotEmpty().allMatch(id -> id.startsWith(prefix));
      assertThat(graded(of("" + week, "project")))
          .isNotEmpty()
          .allMatch(id -> id.startsWith("p" + prefix));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.2.0", "1.3.0"})
  void classOfARelease_hasItsAssignments(String release, @TempDir Path folder) throws Exception {
    ClassRules rules = ClassRules.of(ReleasedClass.withChoice("release " + release, folder));
    ClassPoints list = rules.points();
    Function<String, Assignment> week =
        number ->
            Assignment.of(COURSE, Settings.USUAL, rules, name -> name.equals("week") ? number : "");
    assertThat(list.entries().keySet())
        .filteredOn(id -> !ProjectTrack.isStage(id))
        .map(id -> id + " " + list.points(id, 0))
        .containsExactlyInAnyOrderElementsOf(
            ReleasedWork.exercises(ReleasedWork.release(release)).stream()
                .map(exercise -> exercise.id() + " " + exercise.points())
                .toList());
    assertThat(graded(week.apply("6"))).containsExactly("6.0", "6.1", "6.2", "6.4", "6.5", "6.6");
    assertThat(graded(week.apply("7"))).hasSize(9).endsWith("7.6", "7.7", "7.8");
  }

  @Test
  void optionalExercise_countsIfItHasPoints(@TempDir Path folder) {
    Texts.write(folder.resolve("a.yaml"), "points: {'1.6': 2, '1.8': 0, '1.21': 1, '2.21': 1}");
    Assignment one = of(Settings.read(folder.resolve("a.yaml")), Map.of("week", "1"));
    assertThat(Stream.of("1.6", "1.8", "1.21", "1.22", "2.21").filter(one.isGraded()))
        .containsExactly("1.6", "1.21");
  }

  @Test
  void weekOfTheProject_hasAllItsStagesUnlessLimited() {
    assertThat(graded(of("8", "either"))).contains("8.1", "p8.1", "p8.5");
    var limited = Map.of("week", "2", "track", "project", "stage", "p2.2");
    assertThat(graded(of(Settings.USUAL, limited))).containsExactly("p2.1", "p2.2");
  }

  @Test
  void moduleName_stillSelectsTheWholeModule() {
    assertThat(of("week03", "").week()).isZero();
    assertThat(of("week03", "").modules()).extracting(CourseModule::lastWeek).containsExactly(4);
  }

  @Test
  void unknownWeekOrTrack_isRefused() {
    assertThatThrownBy(() -> of("9", "")).hasMessageContaining("from 1 to 8");
    assertThatThrownBy(() -> of("week04", "")).hasMessageContaining("give its number");
    assertThatThrownBy(() -> of("4", "both")).hasMessageContaining("guided, project or either");
    assertThatThrownBy(() -> of("week03", "either")).hasMessageContaining("week's number");
  }
}
