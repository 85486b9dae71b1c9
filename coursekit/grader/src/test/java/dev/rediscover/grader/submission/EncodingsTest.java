package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.lessons.io.FileBytes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Sources and settings are read the same however an editor saved them.
class EncodingsTest {
  private static final CourseModule WEEK =
      Course.at(Repository.root()).find("week01").orElseThrow();
  private static final String DICT = "dev/rediscover/store/Dict.java";
  private static final String SOURCE =
      "// Größe – 5 €\npackage dev.rediscover.store;\nclass Dict { char c = 'é'; }\n";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "UTF-32LE,true"})
  void sourcesAndSettings_areDecoded(Charset charset, boolean hasBom) throws IOException {
    String pom = Texts.read(WEEK.home().resolve("pom.xml"));
    Map<String, String> files =
        Map.of(
            "tree/src/main/java/" + DICT,
            SOURCE,
            "tree/pom.xml",
            pom,
            "loose/Dict.java",
            SOURCE,
            "grading.yaml",
            "assignment: Übung\nlate:\n  days:\n    Jürgen: 2\n");
    for (String ending : List.of("\n", "\r\n", "\r")) {
      for (var file : files.entrySet()) {
        String text = (hasBom ? "\uFEFF" : "") + file.getValue().replace("\n", ending);
        FileBytes.write(folder.resolve(file.getKey()), text.getBytes(charset));
      }
      for (String name : List.of("tree", "loose")) {
        var sources = new Submission(name, folder.resolve(name)).sources(WEEK);
        assertThat(sources.files()).isEqualTo(Map.of(DICT, SOURCE));
        assertThat(sources.notes()).isEmpty();
      }
      Settings settings = Settings.read(folder.resolve("grading.yaml"));
      assertThat(settings.assignment()).isEqualTo("Übung");
      assertThat(settings.lateDays()).containsEntry("Jürgen", 2.0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16LE", "UTF-16BE"})
  void sourceInAnotherEncoding_getsANote(Charset charset) throws IOException {
    Files.writeString(folder.resolve("Dict.java"), SOURCE, charset);
    assertThat(new Submission("ann", folder).sources(WEEK).notes())
        .containsExactly(DICT + " is not UTF-8, so some of its characters were misread.");
  }

  @Test
  void gradingFileInWindows1252_isRefused() throws IOException {
    String text = "late:\r\n  # certificat n°1\r\n  percent-per-day: 10\r\n";
    Path file = Files.writeString(folder.resolve("grading.yaml"), text, Charset.forName("cp1252"));
    assertThatThrownBy(() -> Settings.read(file))
        .hasMessageContainingAll("grading.yaml: line 2 is not UTF-8", "save the file as UTF-8");
  }
}
