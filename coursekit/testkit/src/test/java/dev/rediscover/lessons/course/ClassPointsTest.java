package dev.rediscover.lessons.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassPointsTest {
  @Test
  void list_selectsExercisesAndPoints(@TempDir Path folder) throws IOException {
    String text = "\uFEFF# Ours\r\n1.1\t9  core \r\n\r\n1.6 2 optional";
    ClassPoints list = ClassPoints.read(Files.writeString(folder.resolve("points.txt"), text));

    assertThat(list.points("1.1", 3)).isEqualTo(9);
    assertThat(list.isOptional("1.6", false)).isTrue();
    assertThat(list.points("1.2", 4)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"release 1.6.0", "checks 1.5.0", "current"})
  void lineOfAnEarlierRelease_isRefusedWithTheCommitToCheckOut(String line) {
    assertThatThrownBy(() -> ClassPoints.parse("1.1 3 core\n" + line))
        .hasMessageContainingAll(ClassPoints.FILE, line, "46a29646f");
  }
}
