package dev.rediscover.grader.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.submission.Upload;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    "windows-1252, Jane\u00a0Doe",
    "windows-1251, Анна Смирнова",
    "windows-1254, Ayşe Yılmaz",
    "x-MacRoman, Jürgen Müller",
    "GBK, 王伟"
  })
  void rosterInACodePage_isRefused(String encoding, String name) {
    assertThatThrownBy(() -> roster("", name, encoding))
        .hasMessageContainingAll("list.csv: line 3 is not UTF-8", "CSV UTF-8");
  }

  /// As GB18030, the degree sign and the three bytes after it are one character.
  @Test
  void extensionsInACodePage_areRefused() throws IOException {
    Path file = write("name,note,extension\r\nAl Roe,certificat n°1,5 days\r\n", "windows-1252");
    Roster roster = Roster.of(submittedBy("Jane Doe"));
    assertThatThrownBy(() -> Extensions.read(file, roster, Settings.USUAL, COURSE, COURSE))
        .hasMessageContainingAll("list.csv: line 2 is not UTF-8", "CSV UTF-8");
  }

  /// The file is valid UTF-8, but an earlier conversion has damaged the name.
  @ParameterizedTest
  @ValueSource(strings = {"Ay?e Y?lmaz", "Ay\uFFFDe Y\uFFFDlmaz", "AyÅŸe YÄ±lmaz", "??"})
  void garbledName_isBlamedOnTheEncoding(String garbled) throws IOException {
    String name = "Ayşe Yılmaz";
    Path list = write("Name,Days late\nAl Roe,0\n" + garbled + ",0\n", "UTF-8");
    assertThat(Roster.read(list, submittedBy(name)).warnings())
        .anySatisfy(warning -> assertThat(warning).contains("line 3", "wrong encoding"));
    Roster unlisted = Roster.of(submittedBy(name));
    assertThatThrownBy(() -> Extensions.read(list, unlisted, Settings.USUAL, COURSE, COURSE))
        .hasMessageContainingAll("line 3", "wrong encoding");

    var sender = new Upload.Sender(Upload.Platform.MOODLE, name, "12", false);
    var upload = new Upload(sender, folder, "", 0, Optional.empty());
    var moodle = List.of(new Submission(name + "_12", folder, List.of(upload), ZoneOffset.UTC));
    Path sheet = write("Identifier,Full name\nParticipant 12," + garbled + "\n", "UTF-8");
    assertThatThrownBy(() -> Roster.read(sheet, moodle))
        .hasMessageContainingAll("list.csv", "wrong encoding", "CSV UTF-8")
        .hasMessageNotContaining("group");
  }

  @Test
  void garbledName_thatMatchesById_needsNoWarning() throws IOException {
    Path list = write("Name,ID\nAy?e Y?lmaz,7\n", "UTF-8");
    assertThat(Roster.read(list, List.of(new Submission("7", folder))).warnings()).isEmpty();
  }

  @Test
  void utf16WithoutAByteOrderMark_isRefused() {
    assertThatThrownBy(() -> roster("", "Jane Doe", "UTF-16LE"))
        .hasMessageContaining("UTF-16 without a byte order mark");
  }
}
