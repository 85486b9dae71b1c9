package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Penalties;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clones of the repository, which have the starters of both tracks.
class TracksTest {
  private static final Course COURSE = Course.at(Repository.root());
  private static final CourseModule GUIDED = COURSE.find("week01").orElseThrow();
  private static final CourseModule PROJECT = CourseModule.project(COURSE.root());

  private final OtherTrack bothTracks =
      new OtherTrack(COURSE, List.of(GUIDED, PROJECT), Submission::sources);

  @TempDir Path folder;

  private Submission clone(String name, CourseModule... workedOn) {
    for (CourseModule module : List.of(GUIDED, PROJECT)) {
      Path sources = folder.resolve(name).resolve(module.name()).resolve("src/main");
      String edit = List.of(workedOn).contains(module) ? "class Work {}" : "// a note";
      CourseModule.files(module.starterMain())
          .forEach((path, file) ->
              Texts.write(sources.resolve(path), Texts.read(file).replace("\n", "\r\n") + edit));
    }
    return new Submission(name, folder.resolve(name));
  }

  private static WeekGrade grade(int done, int exercises) {
    List<ExerciseGrade> grades =
        IntStream.range(0, exercises)
            .mapToObj(
                i -> new TestResult("T#t", i < done ? Verdict.PASSED : Verdict.WRONG, "", "", 1))
            .map(result -> ExerciseGrade.of("1.1", 1, List.of(result), 0))
            .toList();
    return new WeekGrade("week 1", 1, grades, "", List.of(), Penalties.NONE);
  }

  @Test
  void workOnlyOnTheOtherTrack_isNamed() {
    var guidedRun = new OtherTrack(COURSE, List.of(GUIDED), Submission::sources);
    var projectRun = new OtherTrack(COURSE, List.of(PROJECT), Submission::sources);
    Submission guided = clone("guided", GUIDED);
    Submission project = clone("project", PROJECT);

    assertThat(guidedRun.describe(project).orElseThrow()).startsWith("This is a project-track");
    assertThat(projectRun.describe(guided).orElseThrow()).startsWith("This is a guided-track");
    assertThat(guidedRun.describe(guided)).isEmpty();
    assertThat(projectRun.describe(project)).isEmpty();
    assertThat(guidedRun.describe(clone("idle"))).isEmpty();
    assertThat(guidedRun.describe(clone("both", GUIDED, PROJECT))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"src/main", "src/given"})
  void givenFiles_areWorkOnlyIfChanged(String root) {
    Submission idle = clone("idle");
    Path sources = idle.place().resolve(GUIDED.name()).resolve(root);
    CourseModule.files(GUIDED.starterGiven())
        .forEach((path, file) -> Texts.write(sources.resolve(path), Texts.read(file)));
    assertThat(bothTracks.hasWork(idle, GUIDED)).isFalse();

    Texts.write(sources.resolve("java/dev/rediscover/bytes/Slice.java"), "class Slice {}");
    assertThat(bothTracks.hasWork(idle, GUIDED)).isTrue();
  }

  @Test
  void eitherTrack_countsTheBetterOneOutOfTheGuidedMaximum() {
    Submission both = clone("both", GUIDED, PROJECT);
    var failed = List.of(ExerciseGrade.ourFault("p1.1", "no compiler"));
    var ungraded = new WeekGrade("week 1", 1, failed, "no compiler", List.of(), Penalties.NONE);
    var tracks =
        new EitherTrack(
            List.of(grade(0, 8), grade(0, 8), grade(5, 8), grade(7, 8), grade(7, 8)),
            List.of(grade(0, 4), grade(1, 4), grade(3, 4), grade(3, 4), ungraded));

    List<WeekGrade> chosen =
        tracks.choose(
            List.of(clone("idle"), clone("project", PROJECT), both, both, both),
            List.of(GUIDED, PROJECT),
            bothTracks);

    assertThat(chosen)
        .extracting(one -> one.weight() * one.points())
        .containsExactly(0.0, 2.0, 6.0, 7.0, 0.0);
    assertThat(chosen)
        .extracting(one -> one.weight() * one.pointsMax())
        .containsExactly(8.0, 8.0, 8.0, 8.0, 0.0);
    assertThat(chosen.get(2).notes())
        .containsExactly("Graded on the project track. The guided track would earn 62.5%.");
    assertThat(chosen.getLast().problem()).isEqualTo("no compiler");

    var withoutMaximum = new EitherTrack(List.of(ungraded), List.of(grade(4, 4)));
    assertThat(withoutMaximum.choose(List.of(both), List.of(GUIDED, PROJECT), bothTracks))
        .containsExactly(ungraded);
  }
}
