package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.submission.Submission.Sources;
import dev.rediscover.lessons.io.ZipBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubmissionTest {
  private static final String DICT = "src/main/java/dev/rediscover/store/Dict.java";
  private static final String SLICE = "dev/rediscover/bytes/Slice.java";

  private final CourseModule week = Course.at(Repository.root()).find("week01").orElseThrow();

  @TempDir Path folder;

  private Sources sources(String name) {
    return Submission.in(folder, ZoneId.systemDefault()).stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow()
        .sources(week);
  }

  private void zip(String name, String path, String text) throws IOException {
    zip(name, text, new ZipEntry(path));
  }

  /// Writes a zip whose entries all have the same text.
  private void zip(String name, String text, ZipEntry... entries) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
      for (ZipEntry entry : entries) {
        zip.putNextEntry(entry);
        zip.write(text.getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private static ZipEntry savedAt(Instant time, String path) {
    return new ZipEntry(path).setLastModifiedTime(FileTime.from(time));
  }

  private static void link(Path link, Path target) throws IOException {
    try {
      Files.createSymbolicLink(link, target);
    } catch (FileSystemException denied) {
      if (!OS.WINDOWS.isCurrentOs()) {
        throw denied;
      }
    }
    assumeTrue(Files.isSymbolicLink(link), "Windows allows symbolic links only in Developer Mode");
  }

  @Test
  void sources_behindALinkToSomebodyElse_areNotTaken() throws IOException {
    Texts.write(folder.resolve("ann/week01-cache/" + DICT), "ann's");
    Files.createDirectories(folder.resolve("ben/week01-cache"));
    link(folder.resolve("ben/week01-cache/src"), Path.of("../../ann/week01-cache/src"));
    Files.createDirectory(folder.resolve("cleo"));
    link(folder.resolve("cleo/week01-cache"), Path.of("../ann/week01-cache"));
    Files.createDirectory(folder.resolve("dan"));
    link(folder.resolve("dan/src"), Path.of("../ann/week01-cache/src"));
    assertThat(sources("ann").files()).hasSize(1);
    for (String name : List.of("ben", "cleo", "dan")) {
      assertThat(sources(name).files()).as(name).isEmpty();
      assertThat(sources(name).problem()).as(name).contains(" is a link to another folder");
    }
    link(folder.resolve("eve"), Path.of("ann"));
    assertThat(sources("eve").problem()).startsWith("eve is a link to another folder");
  }

  @Test
  void sources_ofAnArchiveOfAnotherFormat_sayWhy() {
    Texts.write(folder.resolve("ann.7z"), "packed");
    Texts.write(folder.resolve("ben/homework.rar"), "packed");
    assertThat(sources("ann").problem())
        .isEqualTo("ann.7z can't be read: it must be a folder, a zip, a tar or a tar.gz");
    assertThat(sources("ben").problem()).startsWith("homework.rar can't be read");
  }

  @Test
  void sources_ofAZipThatHasMoreThanItSays_areNotRead() throws IOException {
    zip("ann.zip", DICT, " ".repeat(2 << 20));
    Path zip = folder.resolve("ann.zip");
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(zip)).order(ByteOrder.LITTLE_ENDIAN);
    int entry = 0;
    while (bytes.getInt(entry) != 0x02014b50) {
      entry++;
    }
    assertThat(bytes.getInt(entry + 24)).as("the size that the zip names").isEqualTo(2 << 20);
    bytes.putInt(entry + 24, 10);
    Files.write(zip, bytes.array());
    assertThat(sources("ann").problem()).contains("the submission is too large");
  }

  @Test
  void sources_ofAZipThatLeadsOut_areNotRead() throws IOException {
    zip("ann.zip", "../ben/" + DICT, "class Dict {}");
    assertThat(sources("ann").files()).isEmpty();
    assertThat(sources("ann").problem())
        .contains("can't be read: ../ben/", " points outside the archive");
    assertThat(folder.resolve("ben")).doesNotExist();
  }

  @Test
  void sources_ofAZipFromWindows_areFound() throws IOException {
    // Its backslashes, its line ends, and an ö as its console writes it.
    String path = "L\u00f6sung\\week01-cache\\" + DICT.replace('/', '\\');
    OutputStream file = Files.newOutputStream(folder.resolve("ann.zip"));
    try (var zip = new ZipOutputStream(file, Charset.forName("IBM437"))) {
      zip.putNextEntry(new ZipEntry(path));
      zip.write("class Dict {\r\n}".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(sources("ann").problem()).isEmpty();
    assertThat(sources("ann").files())
        .containsExactly(entry("dev/rediscover/store/Dict.java", "class Dict {\n}"));
  }

  @Test
  void sources_ofAZipFromAMac_areFound() throws IOException {
    zip(
        "ann.zip",
        "",
        new ZipEntry("__MACOSX/U\u0308bung/" + DICT.replace("Dict", "._Dict")),
        new ZipEntry("U\u0308bung/.DS_Store"),
        new ZipEntry("U\u0308bung/" + DICT),
        new ZipEntry("U\u0308bung/src/main/java/own/Schlu\u0308ssel.java"));
    assertThat(sources("ann").files())
        .containsOnlyKeys("dev/rediscover/store/Dict.java", "own/Schl\u00fcssel.java");
  }

  @Test
  void sources_withoutFolders_areFoundByTheirPackage() {
    Texts.write(folder.resolve("ann/Dict.java"), "package dev.rediscover.store;\nclass Dict {}");
    Texts.write(folder.resolve("ann/my/Own.java"), "package own;\nclass Own {}");
    Texts.write(folder.resolve("ann/Deadlines.java"), "package dev.rediscover.expiry;");
    assertThat(sources("ann").files())
        .containsOnlyKeys("dev/rediscover/store/Dict.java", "own/Own.java");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann/week01-cache/src/", "ann/src/", "ann/"})
  void sources_inBothRoots_areMergedAndMainTakesPrecedence(String src) {
    String text = "package dev.rediscover.bytes; // ";
    String own = SLICE.replace("Slice", "Own");
    Texts.write(folder.resolve(src + "given/java/" + SLICE), text + "given");
    Texts.write(folder.resolve(src + "given/java/" + own), text);
    assertThat(sources("ann").files()).isEqualTo(Map.of(SLICE, text + "given", own, text));

    Texts.write(folder.resolve(src + "main/java/" + SLICE), text + "main");
    assertThat(sources("ann").files()).isEqualTo(Map.of(SLICE, text + "main", own, text));
  }

  @Test
  void sources_ofAnotherWeek_areNotTaken() {
    String other = "src/main/java/dev/rediscover/expiry/Deadlines.java";
    Texts.write(folder.resolve("ann/" + other), "class Deadlines {}");
    Texts.write(folder.resolve("ben/second/" + other), "class Deadlines {}");
    Texts.write(folder.resolve("ben/first/" + DICT), "class Dict {}");
    Texts.write(folder.resolve("cleo/solutions/week01-cache/" + DICT), "class Dict {}");
    assertThat(sources("ann").files()).isEmpty();
    assertThat(sources("ben").files()).containsOnlyKeys("dev/rediscover/store/Dict.java");
    assertThat(sources("cleo").files()).isEmpty();
  }

  @Test
  void sources_ofSomebodyElsesZip_areNotTaken() throws IOException {
    zip("ann.zip", DICT, "ann's");
    Files.createDirectory(folder.resolve("ben"));
    link(folder.resolve("ben/mine.zip"), Path.of("../ann.zip"));
    assertThat(sources("ann").files()).hasSize(1);
    assertThat(sources("ben").files()).isEmpty();
  }

  @Test
  void sources_ofAFolderWithManyZips_areTheNewestOfTheWeek() throws IOException {
    zip("ann/a.zip", "second", savedAt(Instant.ofEpochSecond(1_800_000_000), DICT));
    zip("ann/b.zip", "first", savedAt(Instant.ofEpochSecond(1_700_000_000), DICT));
    String other = "src/main/java/dev/rediscover/expiry/Deadlines.java";
    zip(
        "ann/week02.zip",
        "class Deadlines {}",
        savedAt(Instant.ofEpochSecond(1_900_000_000), other));
    assertThat(sources("ann").files()).containsValue("second").hasSize(1);
  }

  @Test
  void name_fromAMac_isTheOneThatPeopleType() {
    String names = System.getProperty("sun.jnu.encoding");
    assumeTrue(names.equals("UTF-8"), "names of files are in " + names + ", which lacks letters");
    Texts.write(folder.resolve("Ju\u0308rgen/" + DICT), "class Dict {}");
    assertThat(Submission.in(folder, ZoneId.systemDefault()))
        .extracting(Submission::name)
        .containsExactly("J\u00fcrgen");
  }

  @Test
  void sources_ofADamagedZip_sayWhy() throws IOException {
    Files.write(folder.resolve("ann.zip"), new byte[0]);
    assertThat(sources("ann").problem())
        .contains("ann.zip can't be read: ", "Is the archive damaged, or locked with a password?");
    var entries = Map.of(DICT, "class Dict {}".getBytes(StandardCharsets.UTF_8));
    Path zip = Files.write(folder.resolve("ben.zip"), ZipBytes.of(entries, 0));
    String bytes = Files.readString(zip, StandardCharsets.ISO_8859_1);
    Files.writeString(zip, bytes.replace("class", "cl\0ss"), StandardCharsets.ISO_8859_1);
    assertThat(sources("ben").problem()).contains("a file in the archive is corrupt");
  }

  @Test
  void notes_nameWhatDoesNotCount() {
    Texts.write(folder.resolve("ann/" + DICT), "class Dict {}");
    Texts.write(folder.resolve("ann/" + DICT.replace("Dict.java", "Fast.kt")), "class Fast");
    Texts.write(folder.resolve("ann/pom.xml"), "<project/>");
    String tests = "ann/src/test/java/dev/rediscover/store/";
    Texts.write(folder.resolve(tests + "DictTest.java"), "class DictTest {}");
    Texts.write(folder.resolve(tests + "MyOwnTest.java"), "class MyOwnTest {}");
    assertThat(sources("ann").notes())
        .containsExactly(
            "DictTest.java: not the course's version, which the grader ran instead.",
            "pom.xml: not the course's version. The grader ignores added dependencies.",
            "Fast.kt: not read. Only Java sources count.");
  }

  @Test
  void notes_nameASecondCopyOfTheModule() {
    for (String copy : List.of("draft/", "final/", "draft/kept/1/")) {
      Texts.write(folder.resolve("ann/" + copy + DICT), "class Dict {}");
    }
    assertThat(sources("ann").notes())
        .containsExactly("final/src/main/java/: not read. The grader took draft/src/main/java/.");
  }

  @Test
  void notes_ignoreTheCourseVersionInThePom() {
    String pom = Texts.read(Path.of("../../week01-cache/pom.xml"));
    Texts.write(folder.resolve("ann/" + DICT), "class Dict {}");
    Texts.write(folder.resolve("ann/pom.xml"), pom.replaceFirst("<version>[^<]+", "<version>1"));
    assertThat(sources("ann").notes()).isEmpty();
  }

  @Test
  void handedIn_ofAZipWithLocalTimes_isInTheZoneOfTheDeadline() throws IOException {
    var local = new ZipEntry(DICT);
    local.setTimeLocal(LocalDateTime.parse("2027-02-01T23:30:00"));
    Instant saved = Instant.parse("2027-02-01T17:45:00Z");
    for (String name : List.of("ann.zip", "Ben_1_assignsubmission_file_src.zip", "cleo/src.zip")) {
      zip(name, "", new ZipEntry(local));
    }
    zip("dan.zip", "", savedAt(saved, DICT));
    assertThat(Submission.in(folder, ZoneOffset.of("+05:45")))
        .extracting(one -> one.sources(week).handedIn())
        .containsExactly(saved, saved, saved, saved);
  }
}
