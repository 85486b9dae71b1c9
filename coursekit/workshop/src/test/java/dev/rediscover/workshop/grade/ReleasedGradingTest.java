package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.rediscover.workshop.course.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/// The grader resumes from the `records` folders that releases 1.1.0 to 1.7.0 wrote. The first
/// graded a module, and the others a week. Since 1.6.0, the folder also has the class's rules.
///
/// That release's grader made each `released/VERSION/grading.zip`. A
/// record is valid only for the same tests, limits and sources, so the zip also has the toy course,
/// the grading file and the submissions. Its `expected.txt` lists that grader's results. Never
/// regenerate them with a newer build.
@Timeout(600)
@ParameterizedClass
@CsvSource({
  "1.1.0, week01, week01",
  "1.2.0, 1, week01-week1",
  "1.3.0, 1, week01-week1",
  "1.4.0, 1, week01-week1",
  "1.5.0, 1, week01-week1",
  "1.6.0, 1, week01-week1",
  "1.7.0, 1, week01-week1"
})
class ReleasedGradingTest {
  /// The modification time of the unpacked files, which shows whether the grader wrote one again.
  private static final FileTime UNPACKED = FileTime.fromMillis(1_000_000_000_000L);

  @Parameter(0)
  private String release;

  @Parameter(1)
  private String assignment;

  @Parameter(2)
  private String recordsFolder;

  private GradingFolder folder;
  private Path records;

  @BeforeEach
  void unpack(@TempDir Path root) throws IOException {
    String fixture = "/released/" + release + "/grading.zip";
    try (var zip = new ZipInputStream(getClass().getResourceAsStream(fixture))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = root.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
        Files.setLastModifiedTime(file, UNPACKED);
      }
    }
    folder = new GradingFolder(root);
    records = folder.report().resolve("records");
  }

  /// They affect how later submissions run, but no grade shows them.
  @Test
  void unrestrictedTestsAreFound() {
    Path week = records.resolve(recordsFolder);
    var json = JsonParser.parseString(Texts.read(week.resolve(".tests.json"))).getAsJsonObject();
    var reader = new Records(week);

    assertThat(reader.tried(json.get("print").getAsString()).orElseThrow().open())
        .containsExactly("dev.rediscover.toy.CounterTest#failsOnTheReference");
  }
}
