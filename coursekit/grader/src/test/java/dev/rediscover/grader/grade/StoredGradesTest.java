package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Texts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredGradesTest {
  private static final String HEADER = "student,status,total,points max\n";

  @TempDir Path report;

  private List<String> shown(String file, String text) {
    Texts.write(report.resolve(ClassRules.FILE), "");
    Texts.write(report.resolve(file), text);
    return StoredGrades.describe(report).stream().map(line -> line.replaceAll(" +", " ")).toList();
  }

  @Test
  void submissionThatWasNotGraded_hasNoGrade() {
    assertThat(shown("grades.csv", "submission,week,points,points max\nann,week 1,,\n"))
        .startsWith("ann no grade week 1");
    assertThat(shown("gradebook.csv", HEADER + "ann,grader error,,10\n"))
        .startsWith("ann no grade grader error");
  }

  @Test
  void name_cannotControlTheTerminal() {
    assertThat(shown("gradebook.csv", HEADER + "\"Doe,\n\033[2J\",graded,7,10\n"))
        .startsWith("Doe, [2J 7 of 10 graded");
  }

  @ParameterizedTest
  @ValueSource(strings = {"student;status;total\nann;graded;7\n", HEADER + "\"an", HEADER + "ann"})
  void unreadableGradebook_leavesThePages(String text) {
    assertThat(shown("gradebook.csv", text))
        .anyMatch(line -> line.startsWith("gradebook.csv is damaged"))
        .contains("Pages and exports in " + report + ":");
  }
}
