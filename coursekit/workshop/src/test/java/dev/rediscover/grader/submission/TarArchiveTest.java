package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.submission.Submission.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TarArchiveTest {
  private static final CourseModule WEEK =
      Course.at(Repository.root()).find("week01").orElseThrow();
  private static final String DICT = "dev/rediscover/store/Dict.java";
  private static final String PATH = "./src/main/java/" + DICT;
  private static final Instant TIME = Instant.parse("2020-02-01T10:00:01Z");

  @TempDir Path folder;

  private Submission submission() {
    List<Submission> all = Submission.in(folder, ZoneOffset.ofHours(5));
    assertThat(all).hasSize(1);
    return all.getFirst();
  }

  private Path tar(String name, Map<String, String> texts) throws IOException {
    Tars.write(folder.resolve(name), TIME, texts);
    return folder.resolve(name);
  }

  private void assertUnreadable(String reason) {
    Sources sources = submission().sources(WEEK);
    assertThat(sources.files()).isEmpty();
    assertThat(sources.problem()).contains(reason);
    assertThat(sources.unreadable()).containsExactly(sources.problem());
  }

  @ParameterizedTest
  @CsvSource({
    "ann.tar.gz,ann",
    "ann.TGZ,ann",
    "ann.tar,ann",
    "ann.tar (1).gz,ann",
    "ann/week1.tar.gz,ann",
    "ann_1_5_week1.tar-1.gz,ann_1",
    "Ann_1_assignsubmission_file/week1.tgz,Ann_1",
    "W_ann_attempt_2020-02-01-15-00-01_week1.tar.gz,ann"
  })
  void archive_isReadWithItsTimes(String file, String student) throws IOException {
    String own = "own/" + "long/".repeat(30) + "Schlüssel.java";
    tar(file, Map.of(PATH, "dict", "./src/main/java/" + own, "own", "big", " ".repeat(2 << 20)));

    Sources sources = submission().sources(WEEK);
    assertThat(submission().name()).isEqualTo(student);
    assertThat(sources.files()).isEqualTo(Map.of(DICT, "dict", own, "own"));
    assertThat(sources.handedIn()).isEqualTo(TIME);
    assertThat(sources.unreadable()).isEmpty();
  }

  @Test
  void pathOutsideTheArchive_isRefused() throws IOException {
    tar("ann.tar.gz", Map.of("../ben/" + PATH, "dict"));
    assertUnreadable("points outside the archive");
  }

  @ParameterizedTest
  @ValueSource(bytes = {TarConstants.LF_SYMLINK, TarConstants.LF_LINK})
  void link_isNotFollowed(byte type) throws IOException {
    try (var tar = Tars.open(folder.resolve("ann.tar"))) {
      var link = new TarArchiveEntry(PATH, type);
      link.setLinkName("../ben/" + PATH);
      tar.putArchiveEntry(link);
      tar.closeArchiveEntry();
    }
    assertUnreadable("contains no file");
  }

  @Test
  void largeSource_isRefused() throws IOException {
    tar("ann.tgz", Map.of(PATH, " ".repeat(2 << 20)));
    assertUnreadable("too large");
  }

  @Test
  void hugeFileOrName_isRefusedBeforeItIsRead() throws IOException {
    for (byte type : List.of(TarConstants.LF_NORMAL, TarConstants.LF_GNUTYPE_LONGNAME)) {
      var entry = new TarArchiveEntry("huge", type);
      entry.setSize(2L << 30);
      byte[] beginning = new byte[2 << 20];
      entry.writeEntryHeader(beginning);
      Files.write(folder.resolve("ann.tar"), beginning);
      assertUnreadable("too large");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann.tar", "ann.tar.gz"})
  void truncatedArchive_isUnreadable(String name) throws IOException {
    Path file = tar(name, Map.of(PATH, "dict".repeat(2000)));
    byte[] bytes = Files.readAllBytes(file);
    for (int length : List.of(0, 5, bytes.length / 2)) {
      Files.write(file, Arrays.copyOf(bytes, length));
      assertUnreadable("Is the archive damaged");
    }
  }

  @Test
  void wrongChecksum_isUnreadable() throws IOException {
    Path file = tar("ann.tar.gz", Map.of(PATH, "dict"));
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 8]++;
    Files.write(file, bytes);
    assertUnreadable("Is the archive damaged");
  }

  @Test
  void archiveInAnArchive_isUnreadable() throws IOException {
    tar("ann.tar.gz", Map.of("week1.zip", "PK"));
    assertUnreadable("week1.zip can't be read");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rar", "7z", "tar.xz", "zip"})
  void unreadableUpload_isReportedBesideAReadableOne(String suffix) throws IOException {
    tar("ann_1_5_work.tar", Map.of(PATH, "dict"));
    Files.writeString(folder.resolve("ann_1_6_work." + suffix), "packed");

    Sources sources = submission().sources(WEEK);
    assertThat(sources.files()).containsOnlyKeys(DICT);
    assertThat(sources.unreadable()).singleElement().asString().contains("work." + suffix);
  }
}
