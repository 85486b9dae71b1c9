package dev.rediscover.drills.buffer;

import static dev.rediscover.lessons.Check.rule;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.List;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Bytes that go in and come out.
@Exercise(value = "ring-buffer", points = 2)
@SmallTests
class RingBufferTest {
  private static int write(RingBuffer buffer, String text) {
    return buffer.write(text.getBytes(ISO_8859_1), 0, text.length());
  }

  private static String read(RingBuffer buffer, int length) {
    byte[] to = new byte[length];
    return new String(to, 0, buffer.read(to, 0, length), ISO_8859_1);
  }

  @Test
  void read_givesWhatWasWritten() {
    var buffer = new RingBuffer(8);
    var check =
        rule("bytes are read in the order in which they were written (FIFO)").did("capacity 8");
    check.did("write abc").expect(3, "bytes written").got(write(buffer, "abc"));
    check.did("write de").expect(2, "bytes written").got(write(buffer, "de"));
    check.expect(5, "unread bytes").got(buffer.size());
    check.did("read 2").expect("ab").got(read(buffer, 2));
    check.did("read 8").expect("cde", "there are no more").got(read(buffer, 8));
    check.did("read 8").expect("", "it is empty").got(read(buffer, 8));
  }

  @Test
  void write_takesWhatFits() {
    var buffer = new RingBuffer(4);
    var check = rule("write accepts exactly the bytes that fit, up to the full capacity");
    check.did("capacity 4", "write abcdef").expect(4).got(write(buffer, "abcdef"));
    check.expect(4, "unread bytes").got(buffer.size());
    check.did("write g").expect(0, "it is full").got(write(buffer, "g"));
    check.did("read 9").expect("abcd").got(read(buffer, 9));
  }

  @Test
  @DisplayName("write, past the end of the array: wraps around")
  void write_overTheEnd_goesOnAtTheBeginning() {
    var buffer = new RingBuffer(4);
    var check = rule("writes wrap around and reuse the space that reads have freed");
    write(buffer, "abc");
    read(buffer, 2);
    check.did("capacity 4", "write abc", "read 2");
    check.did("write def").expect(3, "bytes written").got(write(buffer, "def"));
    check.did("read 4").expect("cdef").got(read(buffer, 4));
  }

  @Test
  @DisplayName("offset and length: select part of the array")
  void parts_ofAnArray_areMeant() {
    var buffer = new RingBuffer(4);
    buffer.write("..ab..".getBytes(ISO_8859_1), 2, 2);
    buffer.read(new byte[1], 0, 1);
    buffer.write("..cde..".getBytes(ISO_8859_1), 2, 3);
    byte[] to = "......".getBytes(ISO_8859_1);
    var check = rule("offset and length select the part of the caller's array, also on wraparound");
    check.did("capacity 4", "write ab", "read 1", "write cde");
    check.did("read 4 to offset 1").expect(4).got(buffer.read(to, 1, 4));
    check.expect(".bcde.", "the array").got(new String(to, ISO_8859_1));
  }

  @LargeTest
  @Test
  @DisplayName("unread bytes: survive the 2^31 boundary")
  void unreadBytes_surviveThe2To31Boundary() {
    int chunk = 9_999_991;
    var buffer = new RingBuffer(chunk + 6);
    byte[] from = new byte[chunk];
    byte[] to = new byte[chunk];
    var check = rule("unread bytes stay in order when the total written passes 2^31");
    check.did("write 1 byte", "220 times: write 9,999,991 bytes, read as many");
    buffer.write(new byte[1], 0, 1);
    for (int round = 1; round <= 220; round++) {
      from[0] = (byte) -round;
      from[chunk - 1] = (byte) round;
      buffer.write(from, 0, chunk);
      buffer.read(to, 0, chunk);
      check.expect((byte) (round - 1), "the byte left unread").got(to[0], "in round " + round);
      check.expect((byte) -round, "the first new byte").got(to[1], "in round " + round);
    }
  }

  @Property(tries = 500, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void anyReadsAndWrites_keepTheOrder(
      @ForAll @IntRange(min = 1, max = 9) int capacity, @ForAll("lengths") List<Integer> lengths) {
    var buffer = new RingBuffer(capacity);
    var waiting = new StringBuilder();
    char next = 'a';
    var check =
        rule("bytes are read in the order in which they were written (FIFO)")
            .did("capacity " + capacity);
    for (int length : lengths) {
      if (length < 0) {
        int count = Math.min(-length, waiting.length());
        String expected = waiting.substring(0, count);
        waiting.delete(0, count);
        check.did("read " + -length).expect(expected).got(read(buffer, -length));
      } else {
        var text = new StringBuilder();
        for (int i = 0; i < length; i++) {
          text.append(next);
          next = next == 'z' ? 'a' : (char) (next + 1);
        }
        int fits = Math.min(length, capacity - waiting.length());
        waiting.append(text, 0, fits);
        check.did("write " + text).expect(fits).got(write(buffer, text.toString()));
      }
      check.expect(waiting.length(), "unread bytes").got(buffer.size());
    }
  }

  @Provide
  Arbitrary<List<Integer>> lengths() {
    return Arbitraries.integers().between(-10, 10).list().ofMaxSize(40);
  }

  @LargeTest
  @Test
  @DisplayName("more than 2^31 bytes: no overflow")
  void twoGigabytes_areNotTooMany() {
    int capacity = 9_999_991;
    var buffer = new RingBuffer(capacity);
    byte[] part = new byte[capacity];
    byte[] to = new byte[capacity];
    var check = rule("a buffer keeps working after more than 2^31 bytes have passed through it");
    check.did("capacity 9,999,991", "230 times: fill the buffer, drain it");
    for (int i = 0; i < 230; i++) {
      part[i] = (byte) i;
      check.expect(capacity, "bytes written").got(buffer.write(part, 0, capacity));
      check.expect(capacity, "bytes read").got(buffer.read(to, 0, capacity));
      check.expect((byte) i, "the byte at " + i).got(to[i]);
    }
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(2)
  void readAndWrite_doNotMoveTheUnreadBytes() {
    Growth.CONSTANT.check(
        "read and write copy only the bytes of that call",
        "fill a buffer of capacity n, then n times: read 1 byte, write 1 byte",
        n -> {
          var buffer = new RingBuffer(n);
          byte[] bytes = new byte[n];
          buffer.write(bytes, 0, n);
          return _ -> {
            buffer.read(bytes, 0, 1);
            buffer.write(bytes, 0, 1);
          };
        });
  }
}
