package dev.rediscover.workshop.grade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.CheckHistory.Change;
import dev.rediscover.lessons.CheckHistory.Mark;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.proof.ToyCourse;
import dev.rediscover.workshop.score.Grades;
import dev.rediscover.workshop.score.Settings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Grades generated histories with the real grader after every commit and across an upgrade.
/// `-Dseed` and `-Dstudents` select other histories and more of them.
@Timeout(1800)
class EarnedPointsTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int STUDENTS = Integer.getInteger("students", 4);
  private static final int COMMITS = 7;
  private static final double ROUNDING = 1e-9;

  @TempDir Path root;

  @Test
  void aFurtherCommitOrAnUpgrade_neverLowersAGrade() throws IOException {
    var folder = new GradingFolder(root);
    var toy = new ToyCourse(folder.course());
    toy.write(ClassPoints.FILE, "release 1");
    toy.write("coursekit/released-points.txt", "");
    Texts.write(folder.policy(), "due: " + StudentClone.DUE + "\nlate: {percent-per-day: 10}");
    var seeds = new SplittableRandom(SEED);
    var students = new TreeMap<String, GeneratedStudent>();
    for (int i = 0; i < STUDENTS; i++) {
      students.put(
          "s" + i, new GeneratedStudent(folder.submissions().resolve("s" + i), seeds.nextLong()));
    }

    var notes = new ArrayList<String>();
    Map<String, Double> before = new HashMap<>();
    for (int commit = 0; commit < COMMITS; commit++) {
      if (commit == COMMITS - 2) {
        upgrade(toy);
      }
      for (GeneratedStudent student : students.values()) {
        student.commit();
      }
      for (Grades grades : grade(folder)) {
        GeneratedStudent student = students.get(grades.submission());
        assertThat(grades.failure()).isEmpty();
        assertThat(grades.points())
            .as("seed %d, %s", SEED, student)
            .isGreaterThan(before.getOrDefault(grades.submission(), 0.0) - ROUNDING)
            .isCloseTo(student.earned(), within(ROUNDING));
        before.put(grades.submission(), grades.points());
        notes.addAll(grades.weeks().getFirst().notes());
      }
    }
    assertThat(before.values()).anyMatch(points -> points > 1);
    assertThat(notes).as("a solution fails the new check").anyMatch(one -> one.contains("advice"));
  }

  /// Adds a check that every generated solution of 1.1 fails. It takes the name of one that a real
  /// release added, so that the grader finds it in the course's own list.
  private static void upgrade(ToyCourse toy) {
    Mark added =
        CheckHistory.COURSE.marks().stream()
            .filter(mark -> mark.change() == Change.ADDED && mark.exercise().equals("1.1"))
            .findFirst()
            .orElseThrow();
    String[] name = added.test().split("#", -1);
    String test =
        """
        package dev.rediscover.toy;

        class TYPE {
          @org.junit.jupiter.api.Test
          @dev.rediscover.lessons.Exercise("1.1")
          void METHOD() {
            var counter = new Counter();
            counter.add(Integer.MAX_VALUE);
            org.assertj.core.api.Assertions.assertThatThrownBy(() -> counter.add(1));
          }
        }
        """;
    toy.write(
        ToyCourse.TESTS.replace("CounterTest", name[0]),
        test.replace("TYPE", name[0]).replace("METHOD", name[1]));
    toy.change(ToyCourse.COUNTER, "count + by", "Math.addExact(count, by)").build();
  }

  private static List<Grades> grade(GradingFolder folder) throws IOException {
    Course course = Course.at(folder.course());
    Settings settings = Settings.read(folder.policy());
    var assignment =
        Assignment.of(
            course,
            settings,
            ClassRules.of(course).orThoseOf(folder.report(), course, settings),
            option -> option.equals("week") ? "1" : "");
    var out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    return assignment
        .run(course, settings, "", folder.report())
        .grade(folder.submissions(), 2, out, false);
  }
}
