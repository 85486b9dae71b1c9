package dev.rediscover.workshop.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The times in `docs/syllabus.md` are those of the pages that they summarize.
class SyllabusPageTest {
  private static final Course COURSE = Course.at(Path.of("../.."));
  private static final String PAGE = Texts.read(COURSE.root().resolve("docs/syllabus.md"));

  private static List<MatchResult> find(String regex, String text) {
    return Pattern.compile(regex, Pattern.MULTILINE).matcher(text).results().toList();
  }

  @Test
  void termCoversEveryCoreExerciseOnceWithItsHours() {
    var minutes = new TreeMap<String, Integer>(ExerciseId.IN_ORDER);
    COURSE.taught().stream()
        .flatMap(module -> module.pages().entrySet().stream())
        .forEach(page ->
            LessonPage.read(page.getValue())
                .time()
                .filter(LessonPage.Time::isCore)
                .ifPresent(time -> minutes.put(page.getKey(), time.minutes())));
    var covered = new ArrayList<String>();
    List<MatchResult> rows =
        find("^\\| \\d+ \\|[^|]+\\| (\\d\\.\\d+)(?: (?:to|and) (\\S+))? \\| ([\\d.]+) \\|", PAGE);
    for (MatchResult row : rows) {
      String last = row.group(2) == null ? row.group(1) : row.group(2);
      var range = minutes.subMap(row.group(1), true, last, true);
      covered.addAll(range.keySet());
      int sum = range.values().stream().mapToInt(Integer::intValue).sum();
      assertThat(Double.parseDouble(row.group(3)))
          .as(row.group())
          .isEqualTo(Math.round(sum / 30.0) / 2.0);
    }
    assertThat(rows).hasSize(14);
    assertThat(covered).containsExactlyElementsOf(minutes.keySet());
  }

  /// A module's release exposes the reference of the modules before it.
  @Test
  void termReleasesAWeekWhenItBegins_andAModuleAfterThePreviousOneIsDue() {
    int released = 0;
    for (MatchResult row :
        find("^\\| \\d+ \\|[^|]+\\| (\\d)\\.\\d+ to (\\d)\\.\\d+ \\|[^|]+\\| (\\d?) ?\\|", PAGE)) {
      released = row.group(3).isEmpty() ? released : Integer.parseInt(row.group(3));
      int week = released;
      assertThat(Integer.parseInt(row.group(2))).as(row.group()).isEqualTo(week);
      assertThat(COURSE.taught())
          .filteredOn(module -> module.firstWeek() <= week && week <= module.lastWeek())
          .singleElement()
          .as(row.group())
          .matches(module -> module.firstWeek() <= Integer.parseInt(row.group(1)));
    }
    assertThat(released).isEqualTo(COURSE.lastWeek());
  }

  @Test
  void interviewDaysHaveTheTimesOfTheirDrillsAndStayUnderThreeHours() {
    List<MatchResult> rows = find("^\\| \\d+ \\| (\\[[^|]+) \\| (\\d+) \\|(.*)", PAGE);
    assertThat(rows).hasSize(14);
    String budget = find("^\\*Minutes\\* is the drill's.*", PAGE).getFirst().group();
    List<Integer> parts =
        find("(\\d+) minutes", budget).stream().map(n -> Integer.valueOf(n.group(1))).toList();
    for (MatchResult row : rows) {
      int sum = 0;
      int followUps = 0;
      for (MatchResult link : find("\\(\\.\\./(.+?)\\)", row.group(1))) {
        sum += LessonPage.read(COURSE.root().resolve(link.group(1))).minutesToBeat();
        followUps += parts.getFirst();
      }
      assertThat(Integer.parseInt(row.group(2))).as(row.group()).isEqualTo(sum);
      int middle = parts.get(row.group(3).startsWith(" Debugging round") ? 2 : 1);
      int reading = row.group(3).startsWith(" none ") ? 0 : middle;
      int design = parts.stream().skip(3).mapToInt(Integer::intValue).sum();
      int rest = followUps + reading + (row.group(3).endsWith(" none |") ? 0 : design);
      assertThat(sum + rest).as(row.group()).isLessThan(180);
    }
  }

  @Test
  void interviewPlanHasTwoDebuggingRounds_oneOfThemAssisted() {
    assertThat(find("\\| Debugging round: `\\w+`, ([^|]+) \\|", PAGE))
        .extracting(row -> row.group(1))
        .containsExactly("alone", "with an assistant");
  }

  /// A day that leaves its question to the mock could draw that of another day.
  @Test
  void interviewDaysNameTheirQuestionsAndRepeatNone() {
    var questions = new ArrayList<String>();
    for (MatchResult row : find("^\\| \\d+ \\| \\[[^|]+ \\| \\d+ \\|.*$", PAGE)) {
      assertThat(row.group())
          .containsPattern("(\\(\\.\\./exercises/system-design[^)]+\\)|none) \\|$");
      find("\\(\\.\\./(exercises/.+?)\\)", row.group())
          .forEach(link -> questions.add(link.group(1)));
    }
    assertThat(questions).isNotEmpty().doesNotHaveDuplicates();
  }
}
