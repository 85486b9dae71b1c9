package dev.rediscover.types.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.LoggedEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// XDELEX and XACKDEL are logged as XACK and XDEL, which every release can apply.
final class StreamDeleteEffectsTest {
  /// Entries 1 to 3 are pending in group `g`, and 2 and 3 in group `h`. Entry 3 is deleted.
  private static final String SETUP =
      "XADD s 1 f v; XADD s 2 f v; XADD s 3 f v; XGROUP CREATE s g 0; XGROUP CREATE s h 1;"
          + " XREADGROUP GROUP g c STREAMS s >; XREADGROUP GROUP h c STREAMS s >; XDEL s 3";

  @ParameterizedTest
  @CsvSource({
    "XDELEX s IDS 3 1 2 9, *3 :1 :1 :-1, XDEL s 1-0 2-0",
    "XDELEX s ACKED IDS 2 1 2, *2 :2 :2, ''",
    "XDELEX s DELREF IDS 1 3, *1 :-1, MULTI XACK s g 3-0 XACK s h 3-0 EXEC",
    "XACKDEL s g ACKED IDS 1 2, *1 :2, XACK s g 2-0",
    "XACKDEL s g ACKED IDS 2 1 2, *2 :1 :2, MULTI XACK s g 1-0 2-0 XDEL s 1-0 EXEC",
    "XACKDEL s h DELREF IDS 2 1 2, *2 :-1 :1, MULTI XACK s g 2-0 XACK s h 2-0 XDEL s 2-0 EXEC",
    "XACKDEL s g IDS 1 3, *1 :1, XACK s g 3-0",
    "XACKDEL s g IDS 2 1 x, -ERR Invalid stream ID specified as stream command argument, ''"
  })
  void command_logsOnlyWhatItChanged(String command, String reply, String effects) {
    var node = new LoggedEngine();
    for (String line : SETUP.split("; ")) {
      node.ask(line.split(" "));
    }
    int before = node.stream().length;

    assertThat(node.ask(command.split(" "))).isEqualToNormalizingWhitespace(reply);

    String logged = new String(node.stream(), ISO_8859_1).substring(before);
    assertThat(logged.replaceAll("[*$]\\d+\r\n", "")).isEqualToNormalizingWhitespace(effects);
    var replica = new LoggedEngine();
    replica.replay(node.stream());
    assertThat(replica.contents()).isEqualTo(node.contents());
  }
}
