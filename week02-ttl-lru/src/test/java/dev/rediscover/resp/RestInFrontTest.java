package dev.rediscover.resp;

import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A lender that leaves room for the rest of the last read before the bytes of the next.
@Exercise("2.8")
@Step(2)
@SeeHint(2)
final class RestInFrontTest {
  private static final byte[] BYTES =
      "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$5\r\nvalue\r\nPING\r\n*2\r\n$3\r\nGET\r\n$1\r\nk\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  @Test
  void commands_cutAtAnyTwoPlaces_areTheSame() {
    List<String> expected = List.of("[SET, k, value]", "[PING]", "[GET, k]");
    for (int first = 0; first <= BYTES.length; first++) {
      for (int second = first; second <= BYTES.length; second++) {
        rule("between reads, given code moves a partial command and adjusts only start, at and end")
            .did("SET k value, PING and GET k, cut at bytes " + first + " and " + second)
            .expect(expected)
            .got(read(first, second));
      }
    }
  }

  private static List<String> read(int first, int second) {
    var reader = new RespReader(RespLimits.DEFAULT);
    var commands = new ArrayList<String>();
    int[] cuts = {0, first, second, BYTES.length};
    for (int i = 1; i < cuts.length; i++) {
      int rest = reader.pendingBytes();
      int length = cuts[i] - cuts[i - 1];
      // The server leaves more room than the partial command needs.
      int from = rest + i;
      byte[] lent = new byte[from + length];
      System.arraycopy(BYTES, cuts[i - 1], lent, from, length);
      reader.feedBehindRest(lent, from, from + length);
      assertThat(reader.keptBytes()).as("bytes of its own while some are lent").isZero();
      var words = new Words();
      while (reader.next(words)) {
        commands.add(Feeding.texts(words).toString());
      }
      reader.release();
    }
    return commands;
  }
}
