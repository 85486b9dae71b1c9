package dev.rediscover.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.fixture.Poll;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The interactive lab survives faults and bad input, and ends with its input.
@LargeTest
@Timeout(120)
class StoreLabTest {
  @Test
  void session_runsToTheEndOfItsInput(@TempDir Path folder) throws IOException {
    String input =
        """
        incr hits
        kill a
        kill a
        kill z
        start b
        hello

        INCR hits
        status
        start a
        isolate a
        ask a
        heal
        GET hits
        GET missing
        ONCE ann 1 INCR hits
        ONCE ann 1 INCR hits
        """;
    var output = new ByteArrayOutputStream();
    var in = new BufferedReader(new StringReader(input));
    StoreLab.run(folder, in, new PrintStream(output, true, UTF_8), Poll.limit(1));
    assertThat(output.toString(UTF_8).replace("store> ", "").lines())
        .containsSubsequence(
            "1",
            "a is down",
            "(error) a is down; type: start a",
            "(error) name a member: a, b, c or leader",
            "(error) b is already running",
            "(error) invalid command (help lists the commands)",
            "2",
            "a  down",
            "a is up",
            "(error) name a member and a query, as in: ask a GET key",
            "all members reach each other",
            "2",
            "(nil)",
            "3",
            "3");
  }
}
