package dev.rediscover.lessons.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The course's tests, told from edited ones.
class CourseTestsTest {
  @TempDir Path module;

  @Test
  void list_doesNotCareHowLinesEnd_butWhatTheySay() throws IOException {
    Path test = module.resolve("src/test/java/DictTest.java");
    FileBytes.write(test, "class DictTest {\n}\n");
    String list = CourseTests.list(module);
    assertThat(list).endsWith("  src/test/java/DictTest.java\n").hasLineCount(1);

    Files.writeString(test, "class DictTest {\r\n}\r\n");
    assertThat(CourseTests.list(module)).isEqualTo(list);
    Files.writeString(test, "class DictTest { }\n");
    assertThat(CourseTests.list(module)).isNotEqualTo(list);
  }

  private boolean isChangedAfter(UnaryOperator<String> edit) throws IOException {
    String path = "src/test/java/dev/rediscover/store/DictTest.java";
    Path week = module.resolve("week01-cache");
    String original = Files.readString(Path.of("../../week01-cache", path));
    assertThat(edit.apply(original)).isNotEqualTo(original);
    FileBytes.write(week.resolve(path), edit.apply(original));
    return CourseTests.changed(week).contains(path);
  }

  @Test
  void changed_ignoresFormatting() throws IOException {
    assertThat(isChangedAfter(text -> text.replaceAll("(?m)^  ", "\t"))).isFalse();
    assertThat(isChangedAfter(text -> text.replace(") {\n", ") // note\n{\n"))).isFalse();
    assertThat(isChangedAfter(text -> text.replace("api.Test;", "api.*;"))).isFalse();
    assertThat(isChangedAfter(text -> text.replaceAll("(rule\\(\"\\w+ )", "$1\"\n + \"")))
        .isFalse();
  }

  @Test
  void changed_findsEditsOfCodeAnnotationsAndStrings() throws IOException {
    assertThat(isChangedAfter(text -> text.replace(".got(", ".expect("))).isTrue();
    assertThat(isChangedAfter(text -> text.replace("@Test", "// @Test"))).isTrue();
    assertThat(isChangedAfter(text -> text.replace("rule(\"", "rule(\" "))).isTrue();
  }

  @Test
  void changed_inAnEmptyWeek_isEveryTestOfTheList() {
    Path empty = module.resolve("week01-cache");
    assertThat(CourseTests.changed(empty))
        .contains("src/test/java/dev/rediscover/store/DictTest.java");
    assertThat(CourseTests.changed(module.resolve("nosuch-week"))).isEmpty();
  }

  @Test
  void files_whileAnEditorSavesThroughOthers_areThoseThatStay() throws Exception {
    Path stays = Files.writeString(module.resolve("Dict.java"), "class Dict {}");
    var isOver = new AtomicBoolean();
    Thread editor =
        Thread.startVirtualThread(() -> {
          var file = module.resolve("Dict.java~").toFile();
          while (!isOver.get()) {
            assertThatCode(file::createNewFile).doesNotThrowAnyException();
            file.delete();
          }
        });
    try {
      for (int look = 0; look < 5_000; look++) {
        assertThatCode(() -> Fingerprint.files(module)).doesNotThrowAnyException();
      }
    } finally {
      isOver.set(true);
      editor.join();
    }
    assertThat(Fingerprint.files(module)).containsExactly(stays);
  }
}
