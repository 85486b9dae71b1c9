package dev.rediscover.resp;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.resp.Feeding.byteByByte;
import static dev.rediscover.resp.Feeding.error;
import static dev.rediscover.resp.Feeding.frame;
import static dev.rediscover.resp.Feeding.parsed;
import static dev.rediscover.resp.Feeding.whole;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Commands that a person types.
@Exercise("2.8")
@Step(2)
@SmallTests
@SeeHint(5)
class RespReaderInlineTest {
  @Test
  void next_aLine_givesItsWords() {
    ParserStates.explainInline();
    for (String line : List.of("SET k v\r\n", "SET k v\n", "  SET\tk   v  \r\n", "SET k v\r\r\n")) {
      rule("an inline command is a line of space-separated arguments, terminated by \\n or "
              + "\\r\\n")
          .did("feed " + Show.show(line))
          .expect(parsed("SET", "k", "v"))
          .got(whole(line));
      rule("a command parses the same when it arrives byte by byte")
          .did("feed " + Show.show(line) + " byte by byte")
          .expect(parsed("SET", "k", "v"))
          .got(byteByByte(line));
    }
  }

  @Test
  void next_linesAndArraysMixed_givesAll() {
    ParserStates.explainInline();
    String bytes = "PING\r\n" + frame("ECHO", "a") + "\r\nECHO b\n" + frame("PING");
    rule("the first byte of each command selects the array or the inline format")
        .did("feed " + Show.show(bytes))
        .expect(
            parsed(
                List.of(
                    List.of("PING"), List.of("ECHO", "a"), List.of("ECHO", "b"), List.of("PING"))))
        .got(whole(bytes));
    rule("a command parses the same when it arrives byte by byte")
        .did("feed " + Show.show(bytes) + " byte by byte")
        .expect(whole(bytes))
        .got(byteByByte(bytes));
  }

  @Test
  void next_quotedWords_areUnquoted() {
    Map<String, String> words =
        Map.ofEntries(
            Map.entry("\"a b\"", "a b"),
            Map.entry("\"\"", ""),
            Map.entry("\"a\\x41\\xfF\\n\\r\\t\\b\\a\\q\"", "aA\u00ff\n\r\t\b\u0007q"),
            Map.entry("\"\\x4\"", "x4"),
            Map.entry("\"\\\\\"", "\\"),
            Map.entry("'a\\'b\\n'", "a'b\\n"),
            Map.entry("a\"b c\"", "ab c"),
            Map.entry("\u000ba\u000bb\u000c", "a\u000bb\u000c"),
            Map.entry("a\\nb", "a\\nb"),
            Map.entry("a\0b", "a\0b"));
    words.forEach((line, word) -> {
      String bytes = "ECHO " + line + "\r\n";
      rule("an inline command is split with InlineCommand.split, which handles quotes and "
              + "escapes")
          .did("feed " + Show.show(bytes))
          .expect(parsed("ECHO", word))
          .got(whole(bytes));
    });
  }

  @Test
  void next_unbalancedQuotes_areAnError() {
    for (String line :
        List.of("\"a", "'a", "\"a\"b", "'a'b", "\"a\\\"", "'a'\\'b'", "a\"", "\"a\\")) {
      String bytes = "ECHO " + line + "\r\n";
      rule("unbalanced quotes in an inline command are a protocol error")
          .did("feed " + Show.show(bytes))
          .expect(error("unbalanced quotes in request"))
          .got(whole(bytes));
    }

    rule("an error raised with die disables the reader")
        .did("feed a line with an unbalanced quote, then PING, byte by byte")
        .expect(error("unbalanced quotes in request"))
        .got(byteByByte("ECHO 'a\nPING\n"));
  }

  @Test
  void next_aQuotedLine_leavesTheLentBytesAlone() {
    byte[] bytes = Feeding.latin1("ECHO \"a\\tb\"\r\n");
    byte[] before = bytes.clone();
    var reader = new RespReader(RespLimits.DEFAULT);
    reader.feed(bytes, 0, bytes.length);
    reader.next(new Words());
    rule("the reader never writes to the borrowed buffer")
        .did("feed " + Show.show(before))
        .expect(before)
        .got(bytes);
  }

  @Test
  void release_aLineAndAHalf_keepsTheHalf() {
    ParserStates.explainInline();
    String bytes = "PING\r\nECHO abc\r\nPING\r\n";
    for (int at = 1; at < bytes.length(); at++) {
      rule("a partial line is resumed in the next read, and looked is 0 again after each line")
          .did(
              "feed " + Show.show(bytes.substring(0, at)), "feed " + Show.show(bytes.substring(at)))
          .expect(parsed(List.of(List.of("PING"), List.of("ECHO", "abc"), List.of("PING"))))
          .got(Feeding.cut(Feeding.latin1(bytes), RespLimits.DEFAULT, at));
    }
  }

  @Test
  @SeeHint(3)
  void next_linesAroundTheLimit_areMeasuredFromTheirOwnStart() {
    var limits = new RespLimits(8, 10, 100, 1000, false);
    var tooBig = error("too big inline request");
    var cases =
        List.of(
            Map.entry("12345678", parsed(List.of())),
            Map.entry(
                "12345678\nabcdefgh\nx\n",
                parsed(List.of(List.of("12345678"), List.of("abcdefgh"), List.of("x")))),
            Map.entry("123456789", tooBig),
            Map.entry("123456789\nPING\n", tooBig));
    for (var row : cases) {
      for (int at = 0; at < row.getKey().length(); at++) {
        rule("the \\n must be among the first inlineMaxBytes + 1 bytes of each line")
            .did(
                "inlineMaxBytes is 8",
                "feed " + Show.show(row.getKey()) + ", split after byte " + at)
            .expect(row.getValue())
            .got(Feeding.cut(Feeding.latin1(row.getKey()), limits, at));
      }
    }
  }

  @Test
  void next_completeLines_areNotCopied() {
    byte[] bytes = Feeding.latin1(("GET k".repeat(1_000) + "\r\n").repeat(100));
    var reader = new RespReader(RespLimits.DEFAULT);
    var words = new Words();
    Runnable batch =
        () -> {
          reader.feed(bytes, 0, bytes.length);
          while (reader.next(words)) {
            words.word(1);
          }
          reader.release();
        };
    batch.run();
    rule("readInline splits a line in place, without allocating a copy")
        .did("feed 100 GETs of a 1,000-byte key, twice; the second time counts")
        .expectThat("less than 16 KiB allocated", Long.class, allocated -> allocated < 16 << 10)
        .measured(Allocation.of(batch), "bytes allocated");
  }

  @Test
  void next_blankAndLongLines_parseTheSameBeforeAuthentication() {
    var many = Collections.nCopies(11, "x");
    String bytes = "\n\r\n  \r\na\n\n" + String.join(" ", many) + "\n$1\n";
    for (RespLimits limits : List.of(RespLimits.DEFAULT, RespLimits.STRANGER)) {
      for (int at = 0; at < bytes.length(); at++) {
        rule("readInline consumes every line, even a blank one, and limits only its length")
            .did(
                "limits.stranger() is " + limits.stranger(),
                "feed " + Show.show(bytes) + ", split after byte " + at)
            .expect(parsed(List.of(List.of("a"), many, List.of("$1"))))
            .got(Feeding.cut(Feeding.latin1(bytes), limits, at));
      }
    }
  }
}
