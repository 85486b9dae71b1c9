package dev.rediscover.lessons.board;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.junit.BoardListener;
import dev.rediscover.lessons.limits.TestOutput;
import dev.rediscover.toy.ToyLauncher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.RestoreSystemProperties;

@RestoreSystemProperties
class FirstFailureTest {
  private static final String RULE = "the first rule";
  private static final String HEADING = "-- output of Toys$Talking#second";
  private static final String OUTPUT = "output of a later test";

  @TempDir Path root;

  /// Everything that a learner's run prints when a later test prints some lines.
  private String printed(int lines, String artifact) throws IOException {
    Path module = Files.createDirectory(root.resolve("week01-toy"));
    Toys.Talking.lines = lines;
    var bytes = new ByteArrayOutputStream();
    var capture = new PrintStream(bytes, true, UTF_8);
    PrintStream out = System.out;
    System.setProperty("rediscover.module", artifact);
    System.setProperty("test", "Toys*Talking");
    System.setOut(capture);
    try {
      ToyLauncher.run(new BoardListener(module), Toys.Talking.class);
      TestOutput.restoreStreams();
      assertThat(System.out).isSameAs(capture);
    } finally {
      System.setOut(out);
    }
    return bytes.toString(UTF_8);
  }

  @Test
  void firstFailure_isPrintedBeforeTheNextTestRuns_andOnlyOnce() throws IOException {
    assertThat(printed(1, "mine-week01-toy"))
        .containsSubsequence(RULE, "check 1 of 2", HEADING, OUTPUT, "next: 1.2")
        .containsOnlyOnce(RULE);
  }

  @Test
  void firstFailure_staysInViewDuringAFlood() throws IOException {
    String text = printed(5000, "mine-week01-toy");
    assertThat(text.lines()).hasSizeLessThan(24);
    assertThat(text)
        .containsOnlyOnce(RULE)
        .containsSubsequence("4,999 lines omitted; see week01-toy/target/output.txt", HEADING);
    assertThat(Files.readAllLines(root.resolve("week01-toy/target/output.txt")))
        .startsWith(HEADING)
        .hasSize(5001);
  }

  @Test
  void firstFailure_pushedOutOfViewInAnIde_isRepeatedAboveTheBoard() throws IOException {
    String text = printed(50, "");
    assertThat(text).containsSubsequence(RULE, OUTPUT);
    assertThat(text.substring(text.lastIndexOf(OUTPUT))).containsSubsequence(RULE, "next: 1.2");
  }
}
