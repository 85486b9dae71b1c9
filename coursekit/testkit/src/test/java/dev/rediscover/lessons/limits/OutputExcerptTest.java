package dev.rediscover.lessons.limits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputExcerptTest {
  private final List<String> screen = new ArrayList<>();
  private Path file;
  private OutputExcerpt excerpt;
  private PrintStream out;

  @BeforeEach
  void open(@TempDir Path folder) {
    file = folder.resolve("target/output.txt");
    excerpt = new OutputExcerpt(new OutputFile(file, "output.txt"), screen::add);
    out = new PrintStream(excerpt, false, UTF_8);
  }

  private void printLines(int count) {
    IntStream.rangeClosed(1, count).forEach(out::println);
  }

  @Test
  void shortOutput_isShownWhole() {
    printLines(99);
    out.print("no newline");
    assertThat(excerpt.finish()).isTrue();
    assertThat(screen).hasSize(100).endsWith("99", "no newline");
  }

  @Test
  void output_isHeadedByItsTest_andASilentTestIsNotNamed() throws IOException {
    excerpt.began("first");
    out.print("no newline");
    excerpt.began("silent");
    excerpt.began("last");
    printLines(2);
    excerpt.finish();
    assertThat(screen)
        .containsExactly("-- output of first", "no newline", "-- output of last", "1", "2")
        .isEqualTo(Files.readAllLines(file));
  }

  @Test
  void flood_showsBothEndsAndACount_andIsSavedWhole() throws IOException {
    printLines(5000);
    assertThat(excerpt.finish()).isFalse();
    out.println("too late");
    assertThat(screen)
        .hasSize(31)
        .containsSequence("20", "... 4,970 lines omitted; see output.txt", "4991")
        .endsWith("5000");
    assertThat(Files.readAllLines(file)).hasSize(5000);
  }

  @Test
  void endlessLine_isBoundedOnTheScreenAndOnDisk() throws IOException {
    out.print("x");
    byte[] megabyte = "\u00e9".repeat(1 << 19).getBytes(UTF_8);
    IntStream.range(0, 18).forEach(_ -> out.writeBytes(megabyte));
    excerpt.finish();
    assertThat(screen)
        .containsExactly(
            "x" + "\u00e9".repeat(119) + "...",
            "... long lines shortened; first 16 MB in output.txt");
    assertThat(Files.size(file)).isLessThan(OutputFile.BYTES_MAX + 100);
  }

  @Test
  void unwritableFile_isReported() throws IOException {
    Files.createDirectories(file);
    printLines(200);
    excerpt.finish();
    assertThat(screen).contains("... 170 lines omitted; cannot write output.txt");
  }
}
