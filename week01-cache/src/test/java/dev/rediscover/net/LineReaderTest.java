package dev.rediscover.net;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Exercise(value = "1.7", points = 3)
@Step(1)
@SmallTests
@SeeHint(2)
class LineReaderTest {
  private static final String THREE_LINES = "SET a 1\r\nGET a\nPING\r\n";
  private static final List<String> THREE = List.of("SET a 1", "GET a", "PING");
  private static final int LIMIT = Cohort.vary("1.7/limit", 100, 40, 400);

  @Test
  void next_oneLineInOneRead_isThatLine() throws IOException {
    rule("a line excludes its terminator, \\r\\n or \\n")
        .did("read \"PING\\r\\n\"")
        .expect(List.of("PING"))
        .got(lines(64, Pieces.of("PING\r\n")));
    rule("a bare \\n also terminates a line")
        .did("read \"PING\\n\"")
        .expect(List.of("PING"))
        .got(lines(64, Pieces.of("PING\n")));
  }

  @Test
  void next_severalLinesInOneRead_givesThemAll() throws IOException {
    rule("one read may contain several lines")
        .did("read " + show(THREE_LINES))
        .expect(THREE)
        .got(lines(64, Pieces.of(THREE_LINES)));
  }

  @Test
  @SeeHint(1)
  void next_anyCutInTwo_givesTheSameLines() throws IOException {
    for (int cut = 1; cut < THREE_LINES.length(); cut++) {
      String first = THREE_LINES.substring(0, cut);
      String second = THREE_LINES.substring(cut);
      rule("the lines are the same however the bytes are split across reads")
          .did("read " + show(first), "read " + show(second))
          .expect(THREE)
          .got(lines(64, Pieces.of(first, second)));
    }
  }

  @Test
  @SeeHint(1)
  void next_byteByByte_givesTheSameLines() throws IOException {
    rule("the lines are the same however the bytes are split across reads")
        .did("read " + show(THREE_LINES) + ", one byte a read")
        .expect(THREE)
        .got(lines(64, Pieces.byteByByte(THREE_LINES)));
  }

  @LargeTest
  @Test
  @SeeHint(1)
  void next_manyLinesInRandomPieces_givesTheSameLines() throws IOException {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(Cohort.seed("1.7/pieces", seed));
      List<String> sent = new ArrayList<>();
      StringBuilder bytes = new StringBuilder();
      for (int i = 0; i < 200; i++) {
        String line = "x".repeat(random.nextInt(200)) + i;
        sent.add(line);
        bytes.append(line).append(random.nextBoolean() ? "\r\n" : "\n");
      }
      List<String> pieces = new ArrayList<>();
      for (int at = 0, to; at < bytes.length(); at = to) {
        to = Math.min(bytes.length(), at + 1 + random.nextInt(700));
        pieces.add(bytes.substring(at, to));
      }
      rule("the lines are the same however the bytes are split across reads")
          .did("200 lines in " + pieces.size() + " pieces, seed " + seed)
          .expect(sent)
          .got(lines(210, Pieces.of(pieces.toArray(String[]::new))));
    }
  }

  @Test
  void next_emptyLineAndCarriageReturns_oneIsTakenOff() throws IOException {
    rule("only \\n terminates a line, and at most one \\r before it is stripped")
        .did("read \"\\n\\r\\na\\rb\\nc\\r\\r\\nd \\n\"")
        .expect(List.of("", "", "a\rb", "c\r", "d "))
        .got(lines(64, Pieces.of("\n\r\na\rb\nc\r\r\nd \n")));
  }

  @Test
  void next_streamEndsInALine_thatLineIsNone() throws IOException {
    rule("bytes without a terminating \\n are not a line yet")
        .did("read \"PING\\r\\nPIN\"", "end of the stream")
        .expect(List.of("PING"))
        .got(lines(64, Pieces.of("PING\r\nPIN")));
  }

  @Test
  @SeeHint(1)
  void next_aLongLineInPieces_comesWhole() throws IOException {
    StringBuilder digits = new StringBuilder();
    for (int i = 0; i < 2_000; i++) {
      digits.append(i).append(',');
    }
    String line = digits.toString();
    List<String> pieces = new ArrayList<>();
    pieces.add("PING\n");
    for (int at = 0; at < line.length(); at += 500) {
      pieces.add(line.substring(at, Math.min(line.length(), at + 500)));
    }
    pieces.add("\nPING\n");
    rule("a partial line survives compaction and growth of the buffer")
        .did("PING", "the numbers 0 to 1999 in one line, in pieces of 500 bytes", "PING")
        .expect(List.of("PING", line, "PING"))
        .got(lines(LineReader.LINE_BYTES_MAX, Pieces.of(pieces.toArray(String[]::new))));
  }

  @Test
  void next_lineAtTheLimit_isALine() throws IOException {
    String longest = "x".repeat(LIMIT);
    rule("a line of exactly the maximum length is accepted")
        .did(
            "limit " + LIMIT + " bytes",
            "a line of " + LIMIT + " bytes and its \\n, twice, byte by byte")
        .expect(List.of(longest, longest))
        .got(lines(LIMIT, Pieces.byteByByte((longest + "\n").repeat(2))));
  }

  @Test
  void next_lineOverTheLimit_isRefusedEndedOrNot() {
    String tooLong = "x".repeat(LIMIT + 1);
    for (String before : List.of("", "PING\n")) {
      for (String end : List.of("\n", "")) {
        rule("a line that exceeds the limit is rejected, terminated or not")
            .did(
                "limit " + LIMIT + " bytes",
                "read "
                    + (before.isEmpty() ? "" : "PING, a \\n, ")
                    + (LIMIT + 1)
                    + " bytes"
                    + (end.isEmpty() ? "" : " and a \\n"))
            .expectThrown(LineTooLongException.class, "Protocol error: too big inline request")
            .by(() -> lines(LIMIT, Pieces.of(before + tooLong + end)));
      }
    }
    rule("the limit applies to all bytes before the \\n, including a \\r")
        .did("limit " + LIMIT + " bytes", "read " + LIMIT + " bytes, a \\r and a \\n")
        .expectThrown(LineTooLongException.class, "Protocol error: too big inline request")
        .by(() -> lines(LIMIT, Pieces.of("x".repeat(LIMIT) + "\r\n")));
  }

  @Test
  @SeeHint(1)
  void fill_endlessLine_keepsNoMoreThanTheLimit() {
    Endless endless = new Endless();
    rule("an endless line is rejected as soon as it exceeds the limit")
        .did("limit 65536 bytes", "a stream of x without an end")
        .expectThrown(LineTooLongException.class)
        .by(() -> lines(LineReader.LINE_BYTES_MAX, endless));
    rule("the reader stops reading once a line exceeds the limit")
        .did("limit 65536 bytes", "a stream of x without an end")
        .expectThat("at most 128 KiB", Long.class, read -> read <= 2 * LineReader.LINE_BYTES_MAX)
        .measured(endless.read, "bytes read");
    rule("the buffer grows on demand, to at most lineBytesMax + 1 bytes")
        .did("limit 65536 bytes", "a stream of x without an end")
        .expectThat("at most 64 KiB and a little", Integer.class, ask -> ask <= 70_000)
        .measured(endless.largest, "bytes asked for by one read");
  }

  @LargeTest
  @Test
  @Timeout(10)
  void next_aLongLineByteByByte_looksAtEachByteOnce() throws IOException {
    int length = 1 << 20;
    LineReader reader = new LineReader(length);
    Slice line = new Slice();
    InputStream in = new Trickle(length);
    var check =
        rule("the search for \\n resumes where it stopped, so each byte is examined once")
            .did("limit 1 MiB", "a line of 1 MiB, one byte per read");
    check.expect(length, "bytes in the line");
    boolean ended = false;
    while (!ended && reader.fill(in)) {
      ended = reader.next(line);
    }
    check.got(line.length());
  }

  @LargeTest
  @Test
  @SeeHint(1)
  void next_manyShortLines_needNoMoreThanALinesRoom() throws IOException {
    LineReader reader = new LineReader(100);
    WholeReads in = new WholeReads("PING\r\n".repeat(100_000));
    Slice line = new Slice();
    int lines = 0;
    int room = 0;
    while (reader.fill(in)) {
      while (reader.next(line)) {
        lines++;
        room = Math.max(room, line.array().length);
      }
    }
    rule("every line is returned, however many preceded it")
        .did("limit 100 bytes", "100,000 times PING")
        .expect(100_000, "lines")
        .got(lines);
    rule("fill reclaims consumed bytes by compacting the buffer before it grows it")
        .did("limit 100 bytes", "100,000 times PING")
        .expectThat("at most 101 bytes", Integer.class, bytes -> bytes <= 101)
        .measured(room, "bytes in the buffer");
  }

  /// Gives as many bytes as are asked for.
  private static final class WholeReads extends InputStream {
    private final byte[] bytes;
    private int at;

    WholeReads(String text) {
      bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public int read() {
      return at == bytes.length ? -1 : bytes[at++];
    }

    @Override
    public int read(byte[] into, int offset, int length) {
      int count = Math.min(length, bytes.length - at);
      System.arraycopy(bytes, at, into, offset, count);
      at += count;
      return count == 0 ? -1 : count;
    }
  }

  /// One long line, a byte a read.
  private static final class Trickle extends InputStream {
    private int left;

    Trickle(int length) {
      left = length + 1;
    }

    @Override
    public int read() {
      left--;
      return left > 0 ? 'x' : left == 0 ? '\n' : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
      int one = read();
      if (one < 0) {
        return -1;
      }
      into[offset] = (byte) one;
      return 1;
    }
  }

  private static final class Endless extends InputStream {
    private long read;
    private int largest;

    @Override
    public int read() {
      read++;
      return 'x';
    }

    @Override
    public int read(byte[] into, int offset, int length) {
      Arrays.fill(into, offset, offset + length, (byte) 'x');
      read += length;
      largest = Math.max(largest, length);
      return length;
    }
  }

  private static List<String> lines(int lineBytesMax, InputStream in) throws IOException {
    var reader = new WatchedReader(lineBytesMax, in);
    byte[] unset = new byte[0];
    Slice line = Slice.of(unset);
    List<String> lines = new ArrayList<>();
    while (reader.fill()) {
      while (reader.next(line)) {
        lines.add(new String(line.toBytes(), StandardCharsets.ISO_8859_1));
      }
    }
    if (!lines.isEmpty() && line.array() == unset) {
      rule("assigning a parameter (line = ...) changes nothing for the caller, so modify the "
              + "caller's slice: line.set(buffer, offset, length)")
          .did("LineReader.next, which returned true")
          .expect("line points into the buffer")
          .got("line is still empty");
    }
    return lines;
  }

  private static String show(String bytes) {
    return Show.show(bytes);
  }

  @Test
  @SeeHint(1)
  void fill_withMoreInputToCome_readsOnce() throws IOException {
    Pieces in = Pieces.of("PI", "NG\n");
    var check = rule("fill reads once, because a second read could block");
    check.did("the stream delivers \"PI\" and then \"NG\\n\"", "fill");
    check.expect(true).got(new LineReader(64).fill(in));
    check
        .expect("NG\n", "still in the stream")
        .got(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
  }

  @Test
  @SeeHint(1)
  void fill_aFullBuffer_compactsItOrDoublesItUpToTheLimit() throws IOException {
    rule("the buffer grows only if compacting it frees nothing")
        .did("limit 20,000 bytes", "2,000 times PING")
        .expect(List.of(4_096), "the buffer's lengths")
        .got(bufferLengths("PING\n".repeat(2_000)));
    rule("the buffer doubles, up to lineBytesMax + 1 bytes")
        .did("limit 20,000 bytes", "a line of 20,000 bytes")
        .expect(List.of(4_096, 8_192, 16_384, 20_001), "the buffer's lengths")
        .got(bufferLengths("x".repeat(20_000) + "\n"));
  }

  /// Returns the distinct lengths of the arrays that a reader with a limit of 20,000 reads into.
  private static List<Integer> bufferLengths(String input) throws IOException {
    List<Integer> lengths = new ArrayList<>();
    lines(
        20_000,
        new ByteArrayInputStream(input.getBytes(StandardCharsets.ISO_8859_1)) {
          @Override
          public synchronized int read(byte[] into, int offset, int length) {
            if (!lengths.contains(into.length)) {
              lengths.add(into.length);
            }
            return super.read(into, offset, length);
          }
        });
    return lengths;
  }

  @Test
  @SeeHint(1)
  void fill_withMoreInputAvailable_stillReadsOnce() throws IOException {
    var in =
        new ByteArrayInputStream(new byte[30]) {
          @Override
          public synchronized int read(byte[] into, int offset, int length) {
            return super.read(into, offset, Math.min(length, 10));
          }
        };
    new LineReader(64).fill(in);
    rule("fill reads once, even if more input is available")
        .did("30 bytes are available, and a read returns 10", "fill")
        .expect(20, "bytes still in the stream")
        .got(in.available());
  }

  @Test
  void next_anyOtherByte_isPartOfTheLine() throws IOException {
    for (char c = 0; c < 256; c++) {
      if (c != '\n' && c != '\r') {
        String line = c + "x" + c;
        rule("only \\n terminates a line, and only a \\r before it is stripped")
            .did("read " + show(line + "\n"))
            .expect(List.of(line))
            .got(lines(64, Pieces.of(line + "\n")));
      }
    }
  }
}
