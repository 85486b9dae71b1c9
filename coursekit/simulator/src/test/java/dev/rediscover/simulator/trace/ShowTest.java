package dev.rediscover.simulator.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.simulator.Shown;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ShowTest {
  private record Put(int key, byte[] value) {}

  private record Place(long offset) implements Shown {
    @Override
    public String shown() {
      return "byte " + offset;
    }
  }

  private static String shown(String bytes) {
    return Show.text(bytes.getBytes(StandardCharsets.ISO_8859_1));
  }

  @Test
  void commandsOfRedisProtocol_areShownAsPeopleSayThem() {
    assertThat(shown("*3\r\n$5\r\nPSYNC\r\n$1\r\n?\r\n$2\r\n-1\r\n")).isEqualTo("PSYNC ? -1");
    assertThat(shown("*1\r\n$4\r\nPING\r\n*2\r\n$3\r\nGET\r\n$1\r\nk\r\n"))
        .isEqualTo("PING · GET k");
    assertThat(shown("+OK\r\n")).isEqualTo("+OK");
  }

  @Test
  void longWordsAndIds_areCut() {
    assertThat(shown("*1\r\n$1500\r\n" + "x".repeat(1500) + "\r\n"))
        .isEqualTo("xxxxxxxxxx… (1,500 bytes)");
    assertThat(shown("+CONTINUE " + "8c1f".repeat(10) + "\r\n")).isEqualTo("+CONTINUE 8c1f…");
  }

  @Test
  void whatIsNoWholeCommand_isShownAsItIs() {
    assertThat(shown("\r\n$1\r\nk\r\n")).isEqualTo("\"\\r\\n$1\\r\\nk\\r\\n\"");
    assertThat(shown("*2\r\n$3\r\nGET\r\n$9\r\nk")).startsWith("\"*2\\r\\n$3");
    assertThat(shown("*1\r\n$99999999999\r\n")).startsWith("\"*1");
    assertThat(shown("")).isEqualTo("\"\"");
  }

  @Test
  void recordsAndWhoeverKnowsBetter() {
    assertThat(Show.text(new Put(7, "+OK\r\n".getBytes(StandardCharsets.UTF_8))))
        .isEqualTo("Put(key 7, value +OK)");
    assertThat(Show.text(new Place(12))).isEqualTo("byte 12");
  }
}
