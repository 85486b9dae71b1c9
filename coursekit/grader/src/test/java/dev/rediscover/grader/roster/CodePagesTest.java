package dev.rediscover.grader.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.submission.Submission;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A name in a CSV file is read correctly, or the instructor is told why it was not.
class CodePagesTest {
  private static final List<CourseModule> COURSE = Course.at(Repository.root()).taught();

  @TempDir Path folder;

  private Path write(String text, String encoding) throws IOException {
    return Files.writeString(folder.resolve("list.csv"), text, Charset.forName(encoding));
  }

  private List<Submission> submittedBy(String name) {
    return List.of(new Submission("Al Roe", folder), new Submission(name, folder));
  }

  private Roster roster(String start, String name, String encoding) throws IOException {
    String text = start + "Name;Student ID\r\nAl Roe;1\r\n" + name + ";2\r\n";
    return Roster.read(write(text, encoding), submittedBy(name));
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, false, Zoé Doe",
    "UTF-8, false, Þórður",
    "UTF-8, false, Le Thi Hạ",
    "UTF-8, true, 王伟",
    "UTF-16LE, true, Ayşe Yılmaz",
    "UTF-16BE, true, Jiří Dvořák",
    "windows-1252, false, Jane Doe"
  })
  void unicodeAndAscii_matchWithoutAWarning(String encoding, boolean hasBom, String name)
      throws IOException {
    Roster roster = roster(hasBom ? "\uFEFF" : "", name, encoding);
    assertThat(roster.students()).extracting(Student::name).containsExactly("Al Roe", name);
    assertThat(roster.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, Jürgen Müller",
    "windows-1252, Zoé\u00a0O’Neil",
    "windows-1252, Jane\u00a0Doe",
    "windows-1251, Анна Смирнова"
  })
  void detectedCodePage_matches(String encoding, String name) throws IOException {
    assertThat(roster("", name, encoding).students())
        .extracting(Student::submissionName)
        .containsExactly("Al Roe", name);
  }

  /// The gradebook holds back an unlisted submission, and every row that has none.
  @ParameterizedTest
  @CsvSource({
    "windows-1254, Ayşe Yılmaz",
    "windows-1250, Jiří Dvořák",
    "x-MacRoman, Jürgen Müller",
    "GBK, 王伟"
  })
  void misreadName_isUnmatchedAndExplained(String encoding, String name) throws IOException {
    Roster roster = roster("", name, encoding);
    assertThat(roster.students())
        .filteredOn(Student::isUnlisted)
        .extracting(Student::submissionName)
        .containsExactly(name);
    assertThat(roster.warnings())
        .singleElement()
        .asString()
        .startsWith("list.csv was read as ")
        .contains("save it as CSV UTF-8");
  }

  @Test
  void misreadName_inExtensionsWithoutARoster_isRefused() throws IOException {
    Path file = write("Name;Days late\r\nAyşe Yılmaz;0\r\n", "windows-1254");
    Roster roster = Roster.of(submittedBy("Ayşe Yılmaz"));
    assertThatThrownBy(() -> Extensions.read(file, roster, Settings.USUAL, COURSE, COURSE))
        .hasMessageContainingAll("line 2", "matches no student", "save it as CSV UTF-8");
  }

  @Test
  void utf16WithoutAByteOrderMark_isRefused() {
    assertThatThrownBy(() -> roster("", "Jane Doe", "UTF-16LE"))
        .hasMessageContaining("UTF-16 without a byte order mark");
  }
}
