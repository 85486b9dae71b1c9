package dev.rediscover.resp;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.resp.Feeding.text;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Replies as bytes, for both protocols.
@Exercise(value = "2.7", points = 3)
@SmallTests
@SeeHint(1)
class RespWriterTest {
  /// What is written, as code, and what must come in each protocol.
  private record Row(String code, Consumer<RespWriter> write, String two, String three) {
    Row(String code, Consumer<RespWriter> write, String both) {
      this(code, write, both, both);
    }
  }

  private static void holds(String rule, List<Row> rows) {
    explainGrow();
    for (Row row : rows) {
      rule(rule).did("RESP2", row.code).expect(row.two).got(written(2, row.write));
      rule(rule).did("RESP3", row.code).expect(row.three).got(written(3, row.write));
    }
  }

  private static String written(int protocol, Consumer<RespWriter> write) {
    var writer = new RespWriter();
    writer.protocol(protocol);
    write.accept(writer);
    return text(writer.bytes());
  }

  @Test
  @SeeHint(2)
  void simple_aWord_isALine() {
    holds(
        "line makes room, and writes the type byte, the text and \\r\\n, advancing "
            + "size past each",
        List.of(new Row("simple(\"PONG\")", writer -> writer.simple("PONG"), "+PONG\r\n")));
  }

  @Test
  void integer_anyLong_isItsDigits() {
    holds(
        "head makes room, and writes the type byte, the digits and \\r\\n; "
            + "Numbers.write returns the new size",
        List.of(
            new Row("integer(0)", writer -> writer.integer(0), ":0\r\n"),
            new Row("integer(9)", writer -> writer.integer(9), ":9\r\n"),
            new Row("integer(10)", writer -> writer.integer(10), ":10\r\n"),
            new Row("integer(-1)", writer -> writer.integer(-1), ":-1\r\n"),
            new Row(
                "integer(Long.MAX_VALUE)",
                writer -> writer.integer(Long.MAX_VALUE),
                ":9223372036854775807\r\n"),
            new Row(
                "integer(Long.MIN_VALUE)",
                writer -> writer.integer(Long.MIN_VALUE),
                ":-9223372036854775808\r\n")));
  }

  @Test
  void bulk_bytesOfAllKinds_areSentAsTheyAre() {
    Slice inside = Slice.of(Feeding.latin1("..a\r\n\0\u00ff.."), 2, 5);
    holds(
        "bulk writes $, the byte count, \\r\\n, the slice's bytes from offset() up "
            + "to offset() + length(), and \\r\\n",
        List.of(
            new Row("bulk(\"hello\")", writer -> writer.bulk(Slice.of("hello")), "$5\r\nhello\r\n"),
            new Row("bulk(\"\")", writer -> writer.bulk(Slice.of("")), "$0\r\n\r\n"),
            new Row(
                "bulk(5 bytes from the middle of an array)",
                writer -> writer.bulk(inside),
                "$5\r\na\r\n\0\u00ff\r\n")));
  }

  @Test
  void bulk_aText_countsBytesAndNotLetters() {
    holds(
        "the length of a bulk string is in bytes: é has two in UTF-8",
        List.of(new Row("bulk(\"é\")", writer -> writer.bulk("é"), "$2\r\n\u00c3\u00a9\r\n")));
  }

  @Test
  @SeeHint(2)
  void error_manyLettersOfTwoBytes_haveRoom() {
    holds(
        "room is reserved for the encoded bytes, which may outnumber the characters",
        List.of(
            new Row(
                "error(300 times \"é\")",
                writer -> writer.error("é".repeat(300)),
                "-" + "\u00c3\u00a9".repeat(300) + "\r\n")));
    holds(
        "characters from U+0080 up are not ASCII and must be encoded",
        List.of(
            new Row(
                "error(\"ERR \\u0080\")",
                writer -> writer.error("ERR \u0080"),
                "-ERR \u00c2\u0080\r\n")));

    holds(
        "a character that takes two chars in Java is encoded as one",
        List.of(
            new Row(
                "error(U+1F347)",
                writer -> writer.error(Character.toString(0x1F347)),
                "-\u00f0\u009f\u008d\u0087\r\n")));
  }

  @Test
  void nil_inEachProtocol_hasItsOwnSpelling() {
    holds(
        "null is $-1 or *-1 in RESP2, and _ in RESP3",
        List.of(
            new Row("nil()", RespWriter::nil, "$-1\r\n", "_\r\n"),
            new Row("nilArray()", each -> each.nilArray(), "*-1\r\n", "_\r\n")));
  }

  @Test
  void aggregates_inEachProtocol_haveTheirOwnHead() {
    holds(
        "a map of n pairs is %n in RESP3 and an array of 2n elements in RESP2",
        List.of(
            new Row("array(3)", writer -> writer.array(3), "*3\r\n"),
            new Row("array(0)", writer -> writer.array(0), "*0\r\n"),
            new Row("map(2)", writer -> writer.map(2), "*4\r\n", "%2\r\n"),
            new Row(
                "map(1500000000)",
                writer -> writer.map(1_500_000_000),
                "*3000000000\r\n",
                "%1500000000\r\n"),
            new Row("map(0)", writer -> writer.map(0), "*0\r\n", "%0\r\n"),
            new Row("set(3)", writer -> writer.set(3), "*3\r\n", "~3\r\n"),
            new Row("push(3)", writer -> writer.push(3), "*3\r\n", ">3\r\n")));
  }

  @LargeTest
  @Test
  void scalars_ofProtocol3_areBulkStringsOrIntegersInProtocol2() {
    holds(
        "bool writes :1 or :0 in RESP2, and #t or #f in RESP3; the other scalars "
            + "fall back to bulk strings",
        List.of(
            new Row("bool(true)", writer -> writer.bool(true), ":1\r\n", "#t\r\n"),
            new Row("bool(false)", writer -> writer.bool(false), ":0\r\n", "#f\r\n"),
            new Row("real(1.5)", writer -> writer.real(1.5), "$3\r\n1.5\r\n", ",1.5\r\n"),
            new Row(
                "bigNumber(\"12345678901234567890\")",
                writer -> writer.bigNumber("12345678901234567890"),
                "$20\r\n12345678901234567890\r\n",
                "(12345678901234567890\r\n"),
            new Row(
                "verbatim(\"txt\", \"hi\")",
                writer -> writer.verbatim("txt", Slice.of("hi")),
                "$2\r\nhi\r\n",
                "=6\r\ntxt:hi\r\n")));
  }

  @Test
  void real_anyDouble_isWrittenAsRedisDoes() {
    record Number(double number, String text) {}
    for (var row :
        List.of(
            new Number(0, "0"),
            new Number(-0.0, "-0"),
            new Number(100, "100"),
            new Number(-2.5, "-2.5"),
            new Number(3.1, "3.1000000000000001"),
            new Number(0.1, "0.10000000000000001"),
            new Number(0.0001, "0.0001"),
            new Number(0.00012345, "0.00012344999999999999"),
            new Number(1e-5, "1.0000000000000001e-05"),
            new Number(1e16, "10000000000000000"),
            new Number(1e17, "1e+17"),
            new Number(12345678901234567d, "12345678901234568"),
            new Number(123456789012345678d, "1.2345678901234568e+17"),
            new Number(-1.5e300, "-1.5000000000000001e+300"),
            new Number(Double.MIN_VALUE, "4.9406564584124654e-324"),
            new Number(Double.POSITIVE_INFINITY, "inf"),
            new Number(Double.NEGATIVE_INFINITY, "-inf"),
            new Number(Double.NaN, "nan"))) {
      rule("a double has up to 17 digits, as with C's %.17g")
          .did("RESP3", "real(" + row.number + ")")
          .expect("," + row.text + "\r\n")
          .got(written(3, writer -> writer.real(row.number)));
    }
  }

  @Test
  @SeeHint(2)
  void error_aLineBreakInTheText_isABlank() {
    holds(
        "each \\r and \\n in a one-line reply is replaced by a space, to prevent reply "
            + "injection",
        List.of(
            new Row(
                "error(\"ERR unknown command 'a\\r\\n+OK\\r\\n'\")",
                writer -> writer.error("ERR unknown command 'a\r\n+OK\r\n'"),
                "-ERR unknown command 'a  +OK  '\r\n"),
            new Row(
                "error(\"ERR é\\n\")", writer -> writer.error("ERR é\n"), "-ERR \u00c3\u00a9 \r\n"),
            new Row(
                "error(RespError.syntax())",
                writer -> writer.error(RespError.syntax()),
                "-ERR syntax error\r\n"),
            new Row("simple(\"a\\nb\")", writer -> writer.simple("a\nb"), "+a b\r\n")));
  }

  @Test
  @SeeHint(2)
  void error_aByteOfTheClients_isSentAsItCame() {
    holds(
        "line encodes non-ASCII text with the charset that it is given",
        List.of(
            new Row(
                "error(ProtocolException.of(\"expected '$', got 'ÿ'\"))",
                writer -> writer.error(ProtocolException.of("expected '$', got '\u00ff'")),
                "-ERR Protocol error: expected '$', got '\u00ff'\r\n")));
  }

  @Test
  @SeeHint(3)
  void write_moreThanAnArrayHolds_isRefused() {
    var writer = new RespWriter();
    writer.ok();
    rule("grow computes the needed size as a long and throws tooLarge() above BYTES_MAX")
        .did("ok()", "raw(2147483647 bytes)")
        .expectThrown(RespError.class, "ERR the reply is larger than 2 GiB")
        .by(() -> {
          writer.raw(new byte[1], 0, Integer.MAX_VALUE);
          return writer.size();
        });
    rule("a failed write leaves earlier replies intact")
        .expect("+OK\r\n")
        .got(text(writer.bytes()));
  }

  @Test
  void write_moreThanTheArrayIsFor_overflows() {
    explainGrow();
    var overflow = new Elsewhere();
    var writer = new RespWriter(2000, overflow);
    for (int i = 0; i < 500; i++) {
      writer.integer(1000 + i);
      writer.bulk(Slice.of("x".repeat(i % 7 * 300)));
    }
    var plain = new RespWriter();
    for (int i = 0; i < 500; i++) {
      plain.integer(1000 + i);
      plain.bulk(Slice.of("x".repeat(i % 7 * 300)));
    }
    rule("the output is the overflow's bytes followed by the array's")
        .did("new RespWriter(2000, overflow)", "500 times integer, bulk of up to 1800 bytes")
        .expect(true, "the same bytes as of a writer without one")
        .got((overflow.taken() + text(writer.bytes())).equals(text(plain.bytes())));
    rule("a mark counts the bytes in both the overflow and the array")
        .did("mark()")
        .expect((long) plain.size())
        .got(writer.mark());
    writer.rollback(5);
    writer.ok();
    rule("a rollback reaches into the overflow")
        .did("rollback(5)", "ok()")
        .expect(":1000+OK\r\n")
        .got(overflow.taken() + text(writer.bytes()));
  }

  @Test
  void write_whenRoomEmptiesTheArray_continuesAtTheNewSize() {
    explainGrow();
    Map<String, Consumer<RespWriter>> writes = new LinkedHashMap<>();
    writes.put("integer(1234)", writer -> writer.integer(1234));
    writes.put("bulk(40 times x)", writer -> writer.bulk(Slice.of("x".repeat(40))));
    writes.put("simple(40 times x)", writer -> writer.simple("x".repeat(40)));
    writes.put("simple(x, then 30 times €)", writer -> writer.simple("x" + "€".repeat(30)));
    writes.put("nil()", RespWriter::nil);
    writes.put("map(12)", writer -> writer.map(12));
    writes.put("bool(true)", writer -> writer.bool(true));
    writes.forEach((code, write) -> {
      String reply = written(3, write);
      for (int used = 0; used <= 300; used++) {
        var overflow = new Elsewhere();
        var writer = new RespWriter(256, overflow);
        writer.protocol(3);
        for (int i = 0; i < used; i++) {
          writer.raw(new byte[] {'.'}, 0, 1);
        }
        var check =
            rule("make room for all bytes first, and read array and size after room, "
                    + "which may send the buffer and reset size to 0")
                .did("a writer whose room(n) sends a full buffer and resets size")
                .did(used + " times raw(\".\")", code)
                .expect(used + " dots, " + reply);
        write.accept(writer);
        String all = overflow.taken() + text(writer.bytes());
        String rest = all.replaceFirst("^\\.+", "");
        check.got((all.length() - rest.length()) + " dots, " + rest);
      }
    });
  }

  /// An overflow that shows what it has.
  private static final class Elsewhere implements Overflow {
    private final StringBuilder taken = new StringBuilder();

    @Override
    public void take(byte[] bytes, int from, int to) {
      taken.append(text(Arrays.copyOfRange(bytes, from, to)));
    }

    @Override
    public void truncate(long length) {
      taken.setLength((int) length);
    }

    String taken() {
      return taken.toString();
    }
  }

  @Test
  void replies_oneBehindTheOther_keepTheirOrder() {
    holds(
        "replies are appended in order",
        List.of(
            new Row(
                "ok() integer(7) array(2) bulk(\"x\") nil()",
                writer -> {
                  writer.ok();
                  writer.integer(7);
                  writer.array(2);
                  writer.bulk(Slice.of("x"));
                  writer.nil();
                },
                "+OK\r\n:7\r\n*2\r\n$1\r\nx\r\n$-1\r\n",
                "+OK\r\n:7\r\n*2\r\n$1\r\nx\r\n_\r\n")));
  }

  @Test
  void protocol_changedBetweenReplies_holdsForTheNext() {
    rule("a protocol switch affects only later replies")
        .did("nil()", "protocol(3)", "nil()", "protocol(2)", "map(1)")
        .expect("$-1\r\n_\r\n*2\r\n")
        .got(
            written(
                2,
                writer -> {
                  writer.nil();
                  writer.protocol(3);
                  writer.nil();
                  writer.protocol(2);
                  writer.map(1);
                }));
  }

  @Test
  void protocol_ofOneConnection_isNoMatterOfAnother() {
    var three = new RespWriter();
    var two = new RespWriter();
    three.protocol(3);
    three.nil();
    two.nil();
    rule("each writer has its own protocol version")
        .did("protocol(3) on one writer", "nil() on both")
        .expect(List.of("_\r\n", "$-1\r\n"))
        .got(List.of(text(three.bytes()), text(two.bytes())));
  }

  @Test
  @SeeHint(4)
  void rollback_inTheMiddleOfAReply_leavesNoHalf() {
    var writer = new RespWriter();
    writer.ok();
    long mark = writer.mark();
    writer.array(1000);
    for (int i = 0; i < 500; i++) {
      writer.bulk("element " + i);
    }
    writer.rollback(mark);
    writer.error("ERR no");
    rule("rollback discards everything written since the mark")
        .did("ok()", "mark()", "array(1000)", "500 times bulk", "rollback", "error(\"ERR no\")")
        .expect("+OK\r\n-ERR no\r\n")
        .got(text(writer.bytes()));
  }

  @Test
  @SeeHint(4)
  void rollback_toNoMark_isRefused() {
    var writer = new RespWriter();
    writer.ok();
    rule("rollback rejects a mark beyond size")
        .did("ok()", "rollback(6)")
        .expectThrown(IndexOutOfBoundsException.class)
        .by(() -> {
          writer.rollback(6);
          return text(writer.bytes());
        });

    rule("a rejected rollback changes nothing")
        .did("ok()", "rollback(6)")
        .expect("+OK\r\n")
        .got(text(writer.bytes()));
  }

  @LargeTest
  @Test
  @SeeHint(3)
  void write_manyReplies_copiesEachAFewTimes() {
    var writer = new RespWriter();
    long allocated =
        Allocation.of(() -> {
          for (int i = 0; i < 20_000; i++) {
            writer.integer(123_456_789);
          }
        });
    rule("the buffer grows by doubling, so appends take amortized constant time")
        .did("20000 times integer(123456789)")
        .expectThat("less than 2 MB allocated", Long.class, bytes -> bytes < 2_000_000)
        .measured(allocated, "bytes allocated");
    rule("growing the buffer preserves its contents")
        .did("size()")
        .expect(240_000)
        .got(writer.size());
  }

  @Test
  @SeeHint(3)
  void write_oneValueOfMegabytes_makesRoomForIt() {
    explainGrow();
    var writer = new RespWriter();
    writer.bulk(Slice.of(new byte[3 << 20]));
    rule("grow allocates at least the needed size, even if doubling is not enough")
        .did("bulk(3 MiB)")
        .expect((3 << 20) + 12)
        .got(writer.size());
  }

  @Test
  @SeeHint(4)
  void clear_afterUse_keepsASmallBufferAndNoLargeOne() {
    var writer = new RespWriter();
    writer.ok();
    byte[] small = writer.array();
    writer.clear();
    rule("clear resets size to 0").did("ok()", "clear()").expect(0).got(writer.size());
    rule("clear keeps a small buffer for reuse")
        .did("ok()", "clear()")
        .expect(true, "the same array")
        .got(writer.array() == small);
    writer.bulk(Slice.of(new byte[1 << 20]));
    writer.clear();
    rule("clear releases a buffer larger than keptBytesMax")
        .did("bulk(1 MiB)", "clear()")
        .expectThat("a buffer of 64 KiB at most", Integer.class, kept -> kept <= 64 << 10)
        .got(writer.array().length);
    writer.ok();
    rule("after clear the next reply goes to the front of the buffer")
        .did("bulk(1 MiB)", "clear()", "ok()")
        .expect("+OK\r\n")
        .got(text(writer.bytes()));

    writer.protocol(3);
    writer.clear();
    rule("clear keeps the protocol version")
        .did("protocol(3)", "clear()")
        .expect(3)
        .got(writer.protocol());
  }

  @Test
  @SeeHint(2)
  void write_repliesOfEveryDay_allocatesNothing() {
    var writer = new RespWriter();
    Slice value = Slice.of("x".repeat(32));
    Runnable batch =
        () -> {
          for (int i = 0; i < 64; i++) {
            writer.bulk(value);
            writer.integer(1234);
            writer.simple("PONG");
            writer.error("ERR no such key");
            writer.nil();
          }
          writer.clear();
        };
    batch.run();
    long allocated =
        Allocation.of(() -> {
          for (int i = 0; i < 500; i++) {
            batch.run();
          }
        });
    rule("writing ASCII replies into a warmed-up buffer allocates nothing")
        .did("bulk, integer, simple, error, nil 64 times, then clear(); 500 times over")
        .expectThat("less than 64 KiB allocated", Long.class, bytes -> bytes < 64 << 10)
        .measured(allocated, "bytes allocated");
  }

  @Test
  @SeeHint(4)
  void clear_aBufferOfExactlyKeptBytesMax_keepsIt() {
    var probe = new RespWriter();
    probe.ok();
    int length = probe.array().length;
    for (int keptBytesMax : new int[] {length, length - 1}) {
      var writer = new RespWriter(keptBytesMax, null);
      writer.ok();
      byte[] before = writer.array();
      writer.clear();
      rule("clear keeps the array unless it is longer than keptBytesMax")
          .did("keptBytesMax is " + keptBytesMax, "the array has " + before.length, "clear()")
          .expect(before.length <= keptBytesMax, "the array is kept")
          .got(writer.array() == before);
    }
  }

  @Test
  @SeeHint(4)
  void rollback_withNothingWrittenSinceTheMark_changesNothing() {
    var writer = new RespWriter();
    var check =
        rule("a mark equal to size is valid")
            .did("rollback(mark())", "ok()", "rollback(mark())")
            .expect("+OK\r\n");
    writer.rollback(writer.mark());
    writer.ok();
    writer.rollback(writer.mark());
    check.got(text(writer.bytes()));
  }

  @Test
  @SeeHint(3)
  void grow_aPartlyFilledArray_atLeastDoublesIt() {
    var writer = new RespWriter();
    writer.ok();
    int before = writer.array().length;
    writer.raw(new byte[before], 0, before);
    rule("the new array is at least twice as long as the old one")
        .did("ok(), which leaves an array of " + before + " bytes", "raw(" + before + " bytes)")
        .expectThat(
            "at least " + 2 * before + " bytes", Integer.class, length -> length >= 2 * before)
        .got(writer.array().length);
  }

  @Test
  void write_atEveryFillLevel_makesEnoughRoom() {
    explainGrow();
    var rows =
        List.of(
            new Row(
                "integer(Long.MIN_VALUE)",
                writer -> writer.integer(Long.MIN_VALUE),
                ":-9223372036854775808\r\n"),
            new Row("bulk(\"abc\")", writer -> writer.bulk("abc"), "$3\r\nabc\r\n"),
            new Row(
                "simple(40 times x)",
                writer -> writer.simple("x".repeat(40)),
                "+" + "x".repeat(40) + "\r\n"),
            new Row(
                "simple(30 times €, then x)",
                writer -> writer.simple("€".repeat(30) + "x"),
                "+" + "\u00e2\u0082\u00ac".repeat(30) + "x\r\n"));
    for (Row row : rows) {
      for (int used = 1; used <= 260; used++) {
        var writer = new RespWriter();
        writer.raw(new byte[used], 0, used);
        var check =
            rule("a write makes room for all of its bytes")
                .did("raw(" + used + " bytes)", row.code)
                .expect(row.two);
        row.write.accept(writer);
        check.got(text(writer.bytes()).substring(used));
      }
    }
  }

  /// A wrong `grow` fails in the method that writes next. The given `raw` calls only `grow`.
  private static void explainGrow() {
    var writer = new RespWriter();
    try {
      writer.raw(new byte[] {'x'}, 0, 1);
      writer.raw(new byte[5_000], 0, 5_000);
      if (writer.size() != 5_001 || writer.array()[0] != 'x') {
        lookAt("RespWriter.grow must keep the array's contents and leave size unchanged");
      }
    } catch (IndexOutOfBoundsException tooShort) {
      lookAt(
          "RespWriter.grow left too little room: it must assign to the field array a "
              + "copy of at least size + more bytes, even if the old array is empty");
    }
  }
}
