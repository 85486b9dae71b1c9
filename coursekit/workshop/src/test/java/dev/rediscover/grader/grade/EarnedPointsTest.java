package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.rediscover.grader.score.Grades;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Grades generated histories with the real grader after every commit.
/// `-Dseed` and `-Dstudents` select other histories and more of them.
@Timeout(1800)
class EarnedPointsTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int STUDENTS = Integer.getInteger("students", 4);
  private static final int COMMITS = 7;
  private static final double ROUNDING = 1e-9;

  @TempDir Path root;

  @Test
  void aFurtherCommit_neverLowersAGrade() throws IOException {
    var folder = new GradingFolder(root);
    new ToyCourse(folder.course()).build();
    folder.write("grading.yaml", "due: " + StudentClone.DUE + "\nlate: {percent-per-day: 10}");
    var seeds = new SplittableRandom(SEED);
    var students = new TreeMap<String, GeneratedStudent>();
    for (int i = 0; i < STUDENTS; i++) {
      students.put(
          "s" + i, new GeneratedStudent(folder.submissions().resolve("s" + i), seeds.nextLong()));
    }

    Map<String, Double> before = new HashMap<>();
    for (int commit = 0; commit < COMMITS; commit++) {
      for (GeneratedStudent student : students.values()) {
        student.commit();
      }
      for (Grades grades : folder.grade("1").grades()) {
        GeneratedStudent student = students.get(grades.submission());
        assertThat(grades.failure()).isEmpty();
        assertThat(grades.points())
            .as("seed %d, %s", SEED, student)
            .isGreaterThan(before.getOrDefault(grades.submission(), 0.0) - ROUNDING)
            .isCloseTo(student.earned(), within(ROUNDING));
        before.put(grades.submission(), grades.points());
      }
    }
    assertThat(before.values()).anyMatch(points -> points > 1);
  }
}
