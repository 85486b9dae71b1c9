package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.submission.Submission.Sources;
import dev.rediscover.grader.submission.Upload.Platform;
import dev.rediscover.grader.submission.Upload.Sender;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.ZipBytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BulkDownloadTest {
  private static final CourseModule WEEK =
      Course.at(Repository.root()).find("week01").orElseThrow();
  private static final String PACKAGE = "package dev.rediscover.store;\n";

  @TempDir Path folder;

  private void file(String name, String mark) {
    Texts.write(folder.resolve(name), PACKAGE + mark);
  }

  /// A zip with `Dict.java` and `Keyspace.java`.
  private void zip(String name, String mark) {
    String store = "w/src/main/java/dev/rediscover/store/";
    byte[] text = (PACKAGE + mark).getBytes(StandardCharsets.UTF_8);
    var entries = Map.of(store + "Dict.java", text, store + "Keyspace.java", text);
    FileBytes.write(folder.resolve(name), ZipBytes.of(entries, Deflater.BEST_SPEED));
  }

  private List<Submission> all() {
    return Submission.in(folder, ZoneOffset.ofHours(1));
  }

  /// Each submission's name, followed by the marks of its files.
  private List<String> contents() {
    return all().stream()
        .map(one ->
            one.name() + " " + one.sources(WEEK).files().values().toString().replace(PACKAGE, ""))
        .toList();
  }

  private List<String> leftOut() {
    return all().stream()
        .flatMap(one -> one.sources(WEEK).leftOut().stream())
        .map(line -> line.replaceFirst(": .*", "").replace('\\', '/'))
        .toList();
  }

  @Test
  void canvas_isGroupedByUserId() {
    file("doe_12346_678903_Dict.java", "old");
    file("doe_12346_678950_Dict-1.java", "new");
    file("doe_12346_678951_Keyspace (2)-3.java", "keys");
    file("doe_12346_678952_notes.pdf", "");
    zip("doe_LATE_99_700000_week1-1.zip", "zip");
    file("doe_LATE_99_700001_Keyspace.java", "fix");
    file("LATE_anon_x7Kp2_700002_Dict.java", "anon");
    file("van_roe_5_text.html", "");
    file("mal_6_700003_x_doe_attempt_2027-02-01-10-00-00_y_7_assignsubmission_file_a.txt", "");
    file("syllabus.pdf", "");
    file("__MACOSX/._syllabus.pdf", "");

    assertThat(contents())
        .containsExactly(
            "anon_x7Kp2 [anon]",
            "doe_12346 [new, keys]",
            "doe_99 [zip, fix]",
            "mal_6 []",
            "van_roe_5 []");
    assertThat(all().get(2).sender()).contains(new Sender(Platform.CANVAS, "doe", "99", true));
    assertThat(all().get(1).sender()).contains(new Sender(Platform.CANVAS, "doe", "12346", false));
    assertThat(leftOut())
        .contains("doe_12346_678903_Dict.java", "doe_12346_678952_notes.pdf", "van_roe_5_text.html")
        .hasSize(4);
    assertThat(Submission.strangers(folder)).containsExactly("syllabus.pdf");
  }

  @Test
  void moodle_isGroupedByParticipant_withAndWithoutFolders() {
    file("Jane Doe_11_assignsubmission_file_/Dict.java", "old");
    file("Jane Doe_11_assignsubmission_file_/Dict (1).java", "one");
    file("Jane Doe_11_assignsubmission_onlinetext_/onlinetext.html", "");
    zip("Jane Doe_12_assignsubmission_file/week 1/upload.zip", "two");
    file("Al Roe_13_assignsubmission_file_Dict.java", "flat");
    file("Al Roe_13_assignsubmission_onlinetext_onlinetext.html", "");
    zip("Bo Poe_14_assignsubmission_file_hw_1_2_final.zip", "flat zip");
    file("Cy Moe_15_assignsubmission_file/src/main/java/dev/rediscover/store/Dict.java", "tree");

    assertThat(contents())
        .containsExactly(
            "Al Roe_13 [flat]",
            "Bo Poe_14 [flat zip, flat zip]",
            "Cy Moe_15 [tree]",
            "Jane Doe_11 [one]",
            "Jane Doe_12 [two, two]");
    assertThat(leftOut())
        .containsExactly(
            "Al Roe_13_assignsubmission_onlinetext_onlinetext.html",
            "Jane Doe_11_assignsubmission_file_/Dict.java",
            "Jane Doe_11_assignsubmission_onlinetext_/onlinetext.html");
    assertThat(all().getFirst().sources(WEEK).handedIn())
        .as("the time of a loose file is that of the download")
        .isEqualTo(Instant.EPOCH);
  }

  @Test
  void blackboard_takesTheLatestAttemptWithSources() {
    String first = "hw_1_2_j_doe_attempt_2027-02-01-10-00-00";
    String second = "hw_1_2_j_doe_attempt_2027-02-03-18-30-05";
    String third = "hw_1_2_j_doe_attempt_2027-02-09-09-00-00";
    for (String attempt : List.of(first, second, third)) {
      Texts.write(folder.resolve(attempt + ".txt"), "Name: Jane Doe (j_doe)\r\nAssignment: hw\r\n");
    }
    zip(first + "_week1.zip", "first");
    file(second + "_Dict.java", "second");
    file(third + "_apology.pdf", "");
    String translated = "Woche 1_k_doe_Versuch_2027-02-01-11-00-00";
    Texts.write(folder.resolve(translated + ".txt"), "Name: Jane Doe (k_doe)\n");
    zip(translated + "_week1.zip", "other");
    file("Week 1_roe_attempt_2027-02-01-12-00-00_Dict.java", "no receipt");

    assertThat(contents())
        .containsExactly("j_doe [second]", "k_doe [other, other]", "roe [no receipt]");
    assertThat(all().getFirst().sender())
        .contains(new Sender(Platform.BLACKBOARD, "Jane Doe", "j_doe", false));
    Sources sources = all().getFirst().sources(WEEK);
    assertThat(sources.handedIn()).isEqualTo(Instant.parse("2027-02-03T17:30:05Z"));
    assertThat(leftOut()).containsExactly(third + "_apology.pdf");
    assertThat(sources.earlier())
        .extracting(Sources::handedIn)
        .containsExactly(Instant.parse("2027-02-01T09:00:00Z"));
    assertThat(Submission.strangers(folder)).isEmpty();
  }

  @Test
  void instructorsOwnNames_thatLookLikeCanvas_stayApart() {
    for (String name : List.of("hw_2027_1_ann", "hw_2027_1_ben", "cs_101_5_cy", "cs_101_6_di")) {
      zip(name + ".zip", name);
    }
    assertThat(all())
        .extracting(Submission::name)
        .containsExactly("cs_101_5_cy", "cs_101_6_di", "hw_2027_1_ann", "hw_2027_1_ben");
  }

  @Test
  void damagedArchive_isTheStudentsProblem_andIsListed() {
    file("doe_1_2_week1.zip", "not a zip");
    assertThat(all().getFirst().sources(WEEK).problem()).contains("Is the archive damaged");
    assertThat(leftOut()).containsExactly("doe_1_2_week1.zip");
  }
}
