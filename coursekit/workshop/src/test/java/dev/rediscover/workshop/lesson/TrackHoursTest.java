package dev.rediscover.workshop.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The hours of the two tracks agree wherever they are stated. The `lessons` proof ties the guided
/// hours of each introduction to its exercise pages.
class TrackHoursTest {
  private static final Course COURSE = Course.at(Path.of("../.."));
  private static final CourseModule PROJECT = CourseModule.project(COURSE.root());

  @Test
  void overviews_stateTheHoursOfThePages() {
    String start = Texts.read(COURSE.root().resolve("START-HERE.md"));
    double allGuided = 0;
    double allProject = 0;
    for (CourseModule module : COURSE.taught().stream().filter(m -> !m.isDrills()).toList()) {
      for (int week = module.firstWeek(); week <= module.lastWeek(); week++) {
        Path introduction = module.weekFolder(week).resolve("README.md");
        double guided = number(introduction, "The core path takes about ([\\d.]+) hours");
        double project = projectHours(week);
        assertThat(number(introduction, "The stages take about ([\\d.]+) hours"))
            .as("the project's hours in the introduction of week " + week)
            .isEqualTo(project);
        assertThat(number(PROJECT.lesson(), "### Week " + week + ": .*\\s+About ([\\d.]+) hours"))
            .as("the hours of week " + week + " in the project's README")
            .isEqualTo(project);
        assertThat(start).contains(row(String.valueOf(week), guided, project));
        allGuided += guided;
        allProject += project;
      }
    }
    assertThat(start).contains(row("Total", allGuided, allProject));
  }

  private static double projectHours(int week) {
    double minutes = 0;
    for (Map.Entry<String, Path> stage : PROJECT.pages().entrySet()) {
      if (ProjectTrack.week(stage.getKey()) == week) {
        minutes += LessonPage.read(stage.getValue()).time().orElseThrow().minutes();
      }
    }
    return Math.round(minutes / 30) / 2.0;
  }

  private static String row(String label, double guided, double project) {
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %s |",
        label,
        Grades.number(guided),
        Grades.number(project),
        Grades.number(guided + project));
  }

  private static double number(Path page, String regex) {
    Matcher found = Pattern.compile(regex).matcher(Texts.read(page));
    assertThat(found.find()).as(regex + " in " + page).isTrue();
    return Double.parseDouble(found.group(1));
  }
}
