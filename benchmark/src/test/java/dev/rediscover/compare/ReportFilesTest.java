package dev.rediscover.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportFilesTest {
  private static final String README =
      "Before\n<!-- begin headline -->\nold\n<!-- end headline -->\nAfter\n";

  @TempDir Path root;
  private Path page;
  private Path readme;
  private String original;
  private ReportFiles files;

  /// Uses the real page, so that a marker that is lost there fails these tests.
  @BeforeEach
  void copyPages() throws IOException {
    Path docs = Files.createDirectory(root.resolve("docs"));
    original = Files.readString(Path.of("../docs/performance.md"));
    page = Files.writeString(docs.resolve("performance.md"), original);
    readme = Files.writeString(root.resolve("README.md"), README);
    files = new ReportFiles(docs);
  }

  @Test
  void write_replacesOnlyTheRegions() throws IOException {
    files.write(SampleReport.complete(false));

    String written = Files.readString(page);
    assertThat(outsideRegions(written)).isEqualTo(outsideRegions(original));
    assertThat(written.replaceAll(" +", " "))
        .contains(
            "Long setup.",
            "(images/performance.svg)",
            "| CPU per BullMQ job, first 20,000 jobs of a new server | 2.00 µs | 1.00 µs |",
            "| First EVAL of a new server | 2.00 ms | 1.00 ms |",
            "| First EVAL of a new server, no AOT cache | 2.00 ms | 1.00 ms |",
            "| CPU per BullMQ job, after 100,000 jobs | 2.00 µs | 1.00 µs | 2.00 (0.50-4.00) |")
        .doesNotContain(ReportText.QUICK);
    assertThat(readme)
        .content()
        .startsWith("Before\n")
        .contains("Short setup.")
        .doesNotContain("old")
        .endsWith("\nAfter\n");
    assertThat(fileNames())
        .containsExactlyInAnyOrder("README.md", "performance.md", "performance.svg");
  }

  @Test
  void write_quickRun_labelsEveryFile_untilAFullRunReplacesIt() throws IOException {
    List<Path> all = List.of(page, readme, root.resolve("docs/images/performance.svg"));

    files.write(SampleReport.complete(true));
    for (Path file : all) {
      assertThat(Files.readString(file)).contains(ReportText.QUICK);
    }
    files.write(SampleReport.complete(false));
    for (Path file : all) {
      assertThat(Files.readString(file)).doesNotContain(ReportText.QUICK);
    }
  }

  @Test
  void write_readmeWithoutMarkers_isLeftAlone() throws IOException {
    Files.writeString(readme, "Another project");

    files.write(SampleReport.complete(false));

    assertThat(Files.readString(readme)).isEqualTo("Another project");
  }

  @Test
  void write_lastFileFails_changesNothing() throws IOException {
    Files.createDirectories(root.resolve(".README.md.new/occupied"));

    assertThatThrownBy(() -> files.write(SampleReport.complete(false)))
        .hasMessageContaining("Cannot write");

    assertThat(Files.readString(page)).isEqualTo(original);
    assertThat(fileNames()).containsExactlyInAnyOrder("README.md", "performance.md");
  }

  @Test
  void check_changesNothing() throws IOException {
    files.check();

    assertThat(Files.readString(page)).isEqualTo(original);
    assertThat(fileNames()).containsExactlyInAnyOrder("README.md", "performance.md");
  }

  @Test
  void check_namesTheProblem() throws IOException {
    Files.createDirectories(root.resolve("docs/images/performance.svg"));
    assertThatThrownBy(files::check).hasMessageContaining("performance.svg");

    Files.writeString(page, original.replace("<!-- end raft -->", ""));
    assertThatThrownBy(files::check).hasMessageContaining("<!-- end raft -->");

    Files.delete(page);
    assertThatThrownBy(files::check).hasMessageContaining("Cannot read " + page);
  }

  @Test
  void markers_repeatedReversedOrNested_areRejected() {
    String begin = "<!-- begin a -->";
    String end = "<!-- end a -->";
    for (String text :
        List.of(end + begin, begin + end + begin + end, begin + "<!-- begin b -->" + end, end)) {
      assertThatThrownBy(() -> new MarkedPage("page", text).with(Map.of("a", "new")))
          .isInstanceOf(CannotCompare.class);
    }
  }

  private static String outsideRegions(String text) {
    return text.replaceAll("(?s)<!-- begin .*?<!-- end ", "");
  }

  private List<String> fileNames() throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile).map(file -> file.getFileName().toString()).toList();
    }
  }
}
