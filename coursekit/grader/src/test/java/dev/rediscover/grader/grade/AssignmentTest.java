package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void project_countsAllCoreStages_andOptionalOnesOnRequest(@TempDir Path folder) {
    List<String> core = Grade.stages(COURSE).stream().filter(id -> !id.startsWith("p9.")).toList();
    assertThat(core).contains("p3.6", "p4.7", "p5.5", "p6.5", "p8.5");
    assertThat(stages(Settings.USUAL, "", "")).isEqualTo(core);

    Texts.write(folder.resolve("a.yaml"), "points: {p9.2: 1}");
    assertThat(stages(Settings.read(folder.resolve("a.yaml")), "p8.5", ""))
        .containsExactly("p8.5", "p9.2");
    assertThat(stages(Settings.USUAL, "", "p9.2")).endsWith("p2.9", "p9.2");
    assertThat(stages(Settings.USUAL, "p9.1", "")).startsWith("p9.1", "p9.2");
  }

  private static List<String> stages(Settings settings, String from, String to) {
    Assignment project = of(settings, Map.of("week", "project", "from", from, "stage", to));
    return Grade.stages(COURSE).stream().filter(project.isGraded()).toList();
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
