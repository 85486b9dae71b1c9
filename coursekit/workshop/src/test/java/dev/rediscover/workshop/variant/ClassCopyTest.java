package dev.rediscover.workshop.variant;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Texts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassCopyTest {
  @TempDir Path root;

  private void write(String cohort) {
    ClassCopy.write(Course.at(root), cohort);
  }

  @Test
  void write_aCopyThatHasACohort_isRefused() {
    Texts.write(root.resolve("pom.xml"), "<cohort>autumn-26</cohort>");
    assertThatThrownBy(() -> write("autumn-27")).hasMessageContaining("begin with a fresh one");
  }

  @Test
  void write_aWordThatAPomCannotHold_isRefused() {
    Texts.write(root.resolve("pom.xml"), "<cohort></cohort>");
    assertThatThrownBy(() -> write("autumn <27>")).hasMessageContaining("such as autumn-27");
  }
}
