package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.workshop.course.Texts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassRulesTest {
  @TempDir Path folder;

  @Test
  void emptyRulesOfAReport_areRefused() {
    Texts.write(folder.resolve(ClassRules.FILE), "");

    assertThatThrownBy(() -> ClassRules.keptIn(folder))
        .hasMessageContaining("rules.txt is damaged");
  }
}
