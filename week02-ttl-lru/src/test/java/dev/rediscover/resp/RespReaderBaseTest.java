package dev.rediscover.resp;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Show;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The given buffer ownership, under a parser that needs no exercise.
class RespReaderBaseTest {
  private static final class LineReader extends RespReaderBase {
    LineReader() {
      super(RespLimits.DEFAULT);
    }

    @Override
    boolean readArrayOrInline(Words words) {
      while (at < end) {
        if (array[at++] == '\n') {
          return InlineCommand.split(array, start, at - 1, words);
        }
      }
      return false;
    }
  }

  /// Feeds a buffer that holds exactly `input`, overwrites it after `release`, and returns the
  /// commands.
  private static List<List<String>> read(LineReader reader, String input) {
    byte[] buffer = Feeding.latin1(input);
    var commands = new ArrayList<List<String>>();
    var words = new Words();
    reader.feed(buffer, 0, buffer.length);
    while (reader.next(words)) {
      commands.add(Feeding.texts(words));
    }
    reader.release();
    Arrays.fill(buffer, (byte) '#');
    return commands;
  }

  @Test
  void release_aPartialLineAtEitherEndOfTheBuffer_copiesIt() {
    for (String first : List.of("ECHO a", "PING\nECHO a")) {
      var reader = new LineReader();
      read(reader, first);
      rule("release copies borrowed bytes, wherever they are in the buffer")
          .did(
              "feed a whole buffer, " + Show.show(first),
              "release",
              "overwrite the buffer",
              "feed \"b\\n\"")
          .expect(List.of(List.of("ECHO", "ab")))
          .got(read(reader, "b\n"));
    }
  }

  @Test
  void release_afterCompleteLines_keepsOnlyTheRest() {
    var reader = new LineReader();
    read(reader, "PING\n".repeat(10_000) + "PI");
    var check = rule("release discards consumed bytes even if a partial command always remains");
    check.expectThat("at most 16 KiB kept", Integer.class, kept -> kept <= 16 << 10);
    check.did("feed 10,000 PINGs and half of another", "release").got(reader.keptBytes());
    for (int i = 0; i < 10_000; i++) {
      read(reader, "NG\nPI");
    }
    check.did("10,000 times: feed \"NG\\nPI\", release").got(reader.keptBytes());
    for (String last : List.of("NG\n", "PING\n")) {
      read(reader, last);
      rule("release drops the reader's array when no bytes are pending")
          .did("feed " + Show.show(last) + ", which ends a line", "release")
          .expect(0)
          .measured(reader.keptBytes(), "bytes kept");
    }
  }

  @Test
  void release_aPartlyParsedCommand_shiftsAtWithItsBytes() {
    byte[] bytes = Feeding.latin1("0123456789");
    for (int kept : new int[] {0, 1}) {
      for (int start : new int[] {0, 3}) {
        for (int at : new int[] {3, 7, 10}) {
          var reader = new LineReader();
          reader.feed(bytes, 0, kept);
          reader.release();
          reader.feed(bytes, kept, bytes.length);
          reader.start = start;
          reader.at = at;
          reader.release();
          var check = rule("release keeps the bytes from start to end and shifts at to match");
          check.did(
              kept == 0 ? "a borrowed array" : "a private array",
              "start = " + start + ", at = " + at + ", end = 10",
              "release");
          check.expect(10 - start, "end - start").got(reader.pendingBytes());
          check.expect(10 - at, "end - at").got(reader.uncutBytes());
        }
      }
    }
  }
}
