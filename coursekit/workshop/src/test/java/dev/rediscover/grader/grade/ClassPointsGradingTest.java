package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The toy course's pages make 1.1 optional, and the class's list may say otherwise.
@Timeout(600)
class ClassPointsGradingTest {
  private static final String LIMITS = "limits: {test-seconds: 120, runs: 1}";

  private GradingFolder folder;
  private ToyCourse toy;

  @BeforeEach
  void changeTheCourse(@TempDir Path root) {
    folder = new GradingFolder(root);
    toy = new ToyCourse(folder.course()).build();
    toy.write("week01-toy/week1/1.1-add.md", "Time: about 60 minutes (optional)\n");
    toy.write("week01-toy/week1/1.2-full.md", "Time: about 100 minutes (core)\n");
    folder.write("grading.yaml", LIMITS);
    folder.submit("ann", "Counter", "", "");
  }

  private List<String> grades(String week) throws IOException {
    List<String> lines = folder.gradeCohort(week);
    return lines.stream().filter(line -> line.matches("ann 1\\.[12] .*")).toList();
  }

  @Test
  void totalsChangeOnlyInANewReportFolder() throws IOException {
    toy.write(ClassPoints.FILE, "1.1 7 core\n");
    assertThat(grades("1")).containsExactly("ann 1.1 DONE 7.0/7.0");
    assertThat(grades("week01")).containsExactly("ann 1.1 DONE 7.0/7.0");

    toy.write(ClassPoints.FILE, "1.1 2 optional\r\n1.2 3 core\r\n");
    assertThat(grades("1")).containsExactly("ann 1.1 DONE 7.0/7.0");
    TemporaryFiles.delete(folder.report());
    assertThat(grades("1")).containsExactly("ann 1.2 DONE 3.0/3.0");
    assertThat(grades("week01")).containsExactly("ann 1.1 DONE 2.0/2.0", "ann 1.2 DONE 3.0/3.0");
  }

  @Test
  void gradingFileAddsAnExerciseToTheClassesOwnList() throws IOException {
    toy.write(ClassPoints.FILE, "1.1 4 core\n");
    folder.write("grading.yaml", LIMITS + "\npoints: {'1.2': 5}");

    assertThat(grades("1")).containsExactly("ann 1.1 DONE 4.0/4.0", "ann 1.2 DONE 5.0/5.0");
  }

  @Test
  void misspelledList_isRefused() {
    toy.write(ClassPoints.FILE, "curent\n");

    assertThatThrownBy(() -> grades("1")).hasMessageEndingWith("but found curent");
  }
}
