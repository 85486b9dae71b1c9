package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.FailureDrawing;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The backlog keeps the end of the stream, and knows each byte by its offset.
@Exercise(value = "4.1", points = 3)
@SmallTests
class BacklogTest {
  private static final int BLOCK = Backlog.BLOCK_BYTES;
  private static final int AROUND = 10;

  /// Offsets at which a backlog starts, including some around the limits of 32-bit arithmetic.
  private static final long[] STARTS = {
    0, 12_345, (1L << 31) - 100, (1L << 31) + 5, (1L << 32) - 100, (1L << 40) + 7
  };

  private static final String READS = "read() returns the bytes that were appended at that offset";
  private static final String HOLDS = "holds() is true from first() to end(), both inclusive";

  /// The byte that the tests write at an offset.
  private static byte at(long offset) {
    return (byte) (offset * 31 + offset / 251);
  }

  /// Appends so many bytes, each the one of its offset: a window on an array that holds others, too.
  private static void write(Backlog backlog, int bytes) {
    FailureDrawing.show(() -> draw(backlog));
    byte[] made = new byte[AROUND + bytes + AROUND];
    for (int i = 0; i < bytes; i++) {
      made[AROUND + i] = at(backlog.end() + i);
    }
    backlog.append(Slice.of(made, AROUND, bytes));
  }

  private static String draw(BacklogBase base) {
    var blocks = Arrays.asList(base.blocks);
    return new BacklogDrawing(blocks, BLOCK, base.first, base.end, base.capacity, base.neededFrom)
        .draw();
  }

  /// Reads from an offset to the end, piece by piece, and compares.
  private static void readAll(Backlog backlog, long from, String did) {
    long offset = from;
    Slice piece = new Slice();
    while (offset < backlog.end()) {
      backlog.read(offset, piece);
      rule("read() returns at least one byte for any offset before end()")
          .did(did, "read(" + offset + ")")
          .expectThat("at least 1 byte", Integer.class, n -> n > 0)
          .got(piece.length());
      for (int i = 0; i < piece.length(); i++) {
        if (piece.array()[piece.offset() + i] != at(offset + i)) {
          rule(READS)
              .did(did, "read(" + offset + "), the byte at " + (offset + i))
              .expect(at(offset + i))
              .got(piece.array()[piece.offset() + i]);
        }
      }
      offset += piece.length();
    }
    rule(READS).did(did, "read to the end").expect(backlog.end(), "the end").got(offset);
  }

  @Test
  @SeeHint(2)
  void newBacklog_isEmpty_andHoldsItsBeginning() {
    var backlog = new Backlog(1000);
    rule("an empty backlog ends at offset 0")
        .did("new Backlog(1000)")
        .expect(0L)
        .got(backlog.end());
    rule(HOLDS).did("new Backlog(1000)").expect(true, "holds(0)").got(backlog.holds(0));
    rule(HOLDS).did("new Backlog(1000)").expect(false, "holds(1)").got(backlog.holds(1));
    rule("read(end()) returns an empty slice")
        .did("new Backlog(1000)", "read(0)")
        .expect(0, "bytes")
        .got(backlog.read(0, new Slice()).length());
  }

  @Test
  @SeeHint(1)
  void offsets_countBytes() {
    var backlog = new Backlog(1000);
    write(backlog, 3);
    write(backlog, 0);
    write(backlog, 4);
    rule("append() advances end() by the number of bytes")
        .did("append 3 bytes, none, 4 bytes")
        .expect(7L)
        .got(backlog.end());
    readAll(backlog, 0, "append 3 bytes, none, 4 bytes");
    readAll(backlog, 2, "append 3 bytes, none, 4 bytes");
  }

  @Test
  @SeeHint(1)
  void entry_largerThanSeveralBlocks_isKeptWhole() {
    var backlog = new Backlog(10L * BLOCK);
    write(backlog, 100);
    write(backlog, 3 * BLOCK + 17);
    write(backlog, 5);
    readAll(backlog, 0, "append 100 bytes, three blocks and 17 bytes, 5 bytes");
  }

  @Test
  @SeeHint(1)
  void entry_thatEndsJustAfterABlock_isKeptWhole() {
    for (int blocks : new int[] {1, 2, 8}) {
      var backlog = new Backlog(10L * BLOCK);
      int bytes = blocks * BLOCK + 1;
      write(backlog, bytes);
      String did = "append " + bytes + " bytes, in blocks of " + BLOCK;
      rule("append() advances end() by the number of bytes")
          .did(did)
          .expect((long) bytes)
          .got(backlog.end());
      readAll(backlog, 0, did);
    }
  }

  @Test
  @SeeHint(2)
  void stream_atABlocksEdge_isReadOn() {
    var backlog = new Backlog(10L * BLOCK);
    write(backlog, BLOCK);
    readAll(backlog, 0, "append exactly a block");
    rule(HOLDS)
        .did("append exactly a block")
        .expect(true, "holds(the end)")
        .got(backlog.holds(BLOCK));
    rule("read(end()) returns an empty slice")
        .did("append exactly a block, " + BLOCK + " bytes", "read(" + BLOCK + ")")
        .expect(0, "bytes")
        .got(backlog.read(BLOCK, new Slice()).length());
    write(backlog, 1);
    readAll(backlog, BLOCK - 1, "append exactly a block, and a byte");
  }

  @Test
  @SeeHint(4)
  void oldBytes_areForgotten_butTheCapacityIsKept() {
    int capacity = 3 * BLOCK;
    var backlog = new Backlog(capacity);
    for (int i = 0; i < 500; i++) {
      write(backlog, 1000);
      String did = "capacity " + capacity + ", append " + (i + 1) + " times 1,000 bytes";
      long least = Math.min(backlog.end(), capacity);
      rule("the backlog keeps at least its capacity")
          .did(did)
          .expectThat("at least " + least + " bytes", Long.class, size -> size >= least)
          .got(backlog.size());
      rule("the backlog keeps at most its capacity plus one block")
          .did(did)
          .expectThat(
              "at most " + (capacity + BLOCK) + " bytes",
              Long.class,
              size -> size <= capacity + BLOCK)
          .got(backlog.size());
      backlog.checkInvariants();
    }
    readAll(backlog, backlog.first(), "500 times 1,000 bytes");
  }

  @Test
  @SeeHint(4)
  void block_isDropped_exactlyWhenItsLastByteIsNotNeeded() {
    String rule = "a block is dropped as soon as none of its bytes is needed, and no sooner";
    var backlog = new Backlog(BLOCK);
    write(backlog, 2 * BLOCK - 1);
    String did = "capacity " + BLOCK + ", append " + (2 * BLOCK - 1) + " bytes";
    rule(rule).did(did).expect(0L, "first()").got(backlog.first());
    write(backlog, 1);
    rule(rule).did(did, "append 1 byte").expect((long) BLOCK, "first()").got(backlog.first());

    backlog.keepFrom(2L * BLOCK - 1);
    write(backlog, 3 * BLOCK);
    did = "capacity " + BLOCK + ", keepFrom(" + (2 * BLOCK - 1) + "), end() " + backlog.end();
    rule(rule).did(did).expect((long) BLOCK, "first()").got(backlog.first());
    backlog.keepFrom(2L * BLOCK);
    rule(rule)
        .did(did, "keepFrom(" + 2 * BLOCK + ")")
        .expect(2L * BLOCK, "first()")
        .got(backlog.first());
  }

  @Test
  @SeeHint(2)
  void read_intoAReusedSlice_stopsAtTheEndOfTheBlockOrStream() {
    var backlog = new Backlog(10L * BLOCK);
    write(backlog, BLOCK + 10);
    Slice into = new Slice();
    for (int[] read : new int[][] {{100, BLOCK - 100}, {BLOCK, 10}, {BLOCK + 10, 0}}) {
      backlog.read(read[0], into);
      rule("read() points `into` at the rest of the block or of the stream, whichever is shorter")
          .did("append " + (BLOCK + 10) + " bytes", "read(" + read[0] + ", a used slice)")
          .expect(read[1], "bytes")
          .got(into.length());
    }
  }

  @Test
  @SeeHint(2)
  void holds_atItsEdges() {
    var backlog = new Backlog(BLOCK);
    write(backlog, 5 * BLOCK + 10);
    long first = backlog.first();
    long end = backlog.end();
    String did = "a backlog from " + first + " to " + end;
    rule(HOLDS).did(did).expect(false, "holds(first - 1)").got(backlog.holds(first - 1));
    rule(HOLDS).did(did).expect(true, "holds(first)").got(backlog.holds(first));
    rule(HOLDS).did(did).expect(true, "holds(first + 1)").got(backlog.holds(first + 1));
    rule(HOLDS).did(did).expect(true, "holds(end)").got(backlog.holds(end));
    rule(HOLDS).did(did).expect(false, "holds(end + 1)").got(backlog.holds(end + 1));
    rule("read() throws for an offset that the backlog does not hold")
        .did(did, "read(" + (first - 1) + ")")
        .expectThrown(IllegalArgumentException.class)
        .by(() -> backlog.read(first - 1, new Slice()));
    rule("read() throws for an offset that the backlog does not hold")
        .did(did, "read(" + (end + 1) + ")")
        .expectThrown(IllegalArgumentException.class)
        .by(() -> backlog.read(end + 1, new Slice()));
  }

  @Test
  @SeeHint(1)
  void stream_thatBeganElsewhere_goesOnFromItsOffset() {
    long start = 1_000_003;
    var backlog = new Backlog(4L * BLOCK, start);
    rule("a backlog can start at any offset")
        .did("new Backlog(4 blocks, " + start + ")")
        .expect(start)
        .got(backlog.end());
    write(backlog, 3 * BLOCK);
    readAll(backlog, start, "append three blocks from offset " + start + " on");
    rule(HOLDS)
        .did("a backlog that starts at " + start)
        .expect(false, "holds(" + (start - 1) + ")")
        .got(backlog.holds(start - 1));
  }

  @Test
  @SeeHint(4)
  void bytesThatAReaderNeeds_areKept() {
    var backlog = new Backlog(BLOCK);
    write(backlog, 3 * BLOCK);
    long reader = backlog.end() - 10;
    backlog.keepFrom(reader);
    write(backlog, 20 * BLOCK);
    rule("bytes from the keepFrom() offset onward are kept, even beyond the capacity")
        .did("a capacity of one block", "keepFrom(" + reader + ")", "append 20 blocks")
        .expect(true, "holds(" + reader + ")")
        .got(backlog.holds(reader));
    readAll(backlog, reader, "keepFrom(" + reader + "), append 20 blocks");
    backlog.checkInvariants();

    backlog.keepFrom(Long.MAX_VALUE);
    rule("forget() drops every block that is no longer needed")
        .did("keepFrom(Long.MAX_VALUE)")
        .expectThat("at most two blocks", Long.class, size -> size <= 2L * BLOCK)
        .got(backlog.size());
    backlog.checkInvariants();
  }

  @LargeTest
  @Test
  @SeeHint(3)
  void anyAppends_readBackFromAnyOffset() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(Cohort.seed("4.1/dice", seed));
      var backlog =
          new Backlog(1 + random.nextInt(5 * BLOCK), STARTS[random.nextInt(STARTS.length)]);
      for (int i = 0; i < 40; i++) {
        write(backlog, random.nextInt(random.nextBoolean() ? 200 : 2 * BLOCK));
        if (random.nextInt(8) == 0) {
          backlog.keepFrom(
              random.nextBoolean()
                  ? Long.MAX_VALUE
                  : backlog.first() + random.nextLong(backlog.size() + 1));
        }
      }
      long from = backlog.first() + random.nextLong(backlog.size() + 1);
      readAll(backlog, from, "seed " + seed + ": 40 appends");
      backlog.checkInvariants();
    }
  }

  @LargeTest
  @Test
  @SeeHint(3)
  void offsets_above2GiB_work() {
    for (long start : STARTS) {
      var backlog = new Backlog(2L * BLOCK, start);
      String did = "a backlog of two blocks that starts at offset " + start;
      Check append = rule("offsets are 64-bit numbers").did(did, "append 200 bytes");
      append.holds(() -> write(backlog, 200));
      append.expect(start + 200, "end()").got(backlog.end());
      readAll(backlog, start, did);
      for (long outside : new long[] {start + (1L << 32), start - (1L << 32)}) {
        rule(HOLDS).did(did).expect(false, "holds(" + outside + ")").got(backlog.holds(outside));
      }
      write(backlog, 5 * BLOCK);
      rule("the backlog keeps its capacity and less than one more block, at any offset")
          .did(did, "append 200 bytes and five blocks")
          .expectThat("two to three blocks", Long.class, n -> n >= 2 * BLOCK && n <= 3 * BLOCK)
          .got(backlog.size());
      readAll(backlog, backlog.first(), did);
    }
  }

  @Test
  @SeeHint(3)
  void capacity_above2GiB_isKept() {
    var backlog = new Backlog(1L << 32);
    write(backlog, 3 * BLOCK);
    rule("the capacity is a 64-bit number")
        .did("a capacity of 4 GiB", "append three blocks")
        .expect(0L, "first()")
        .got(backlog.first());
  }

  @Test
  @SeeHint(4)
  void partialFirstBlock_isDroppedAtItsBoundary() {
    var backlog = new Backlog(100, BLOCK - 10);
    write(backlog, 110);
    rule("blocks start at multiples of " + BLOCK + ", even if the backlog started inside one")
        .did("new Backlog(100, " + (BLOCK - 10) + ")", "append 110 bytes")
        .expect((long) BLOCK, "first()")
        .got(backlog.first());
  }

  @Test
  @SeeHint(4)
  void capacity_isKept_whenAReplicaNeedsLess() {
    var backlog = new Backlog(2L * BLOCK);
    write(backlog, 3 * BLOCK);
    backlog.keepFrom(backlog.end());
    rule("the last `capacity` bytes are needed, even if neededFrom comes after them")
        .did("a capacity of two blocks", "append three blocks", "keepFrom(end())")
        .expect((long) BLOCK, "first()")
        .got(backlog.first());
  }

  @Test
  @SeeHint(2)
  void emptyBacklog_holdsOnlyItsOwnOffset() {
    for (long start : STARTS) {
      var backlog = new Backlog(1000, start);
      var check =
          rule("an empty backlog holds only end(), and read() throws for any other offset")
              .did("new Backlog(1000, " + start + ")");
      check.expect(true, "holds(end)").got(backlog.holds(start));
      Slice into = Slice.of("old bytes");
      backlog.read(start, into);
      check.did("read(end, a used slice)").expect(0, "bytes").got(into.length());
      for (long outside : new long[] {start - 1, start + 1}) {
        check
            .did("read(" + outside + ")")
            .expectThrown(IllegalArgumentException.class)
            .by(() -> backlog.read(outside, into));
      }
    }
  }

  @Test
  @SeeHint(4)
  void append_keepsExactlyTheNeededBlocks_forAnyCapacityAndPin() {
    for (int capacity : new int[] {1, BLOCK - 1, BLOCK, BLOCK + 1}) {
      for (long pin : new long[] {0, BLOCK - 1, BLOCK, Long.MAX_VALUE}) {
        var backlog = new Backlog(capacity);
        write(backlog, BLOCK);
        backlog.keepFrom(pin);
        String did = "capacity " + capacity + ", append one block, keepFrom(" + pin + ")";
        for (int bytes : new int[] {0, 1, BLOCK - 2, 1, 1, 5 * BLOCK}) {
          write(backlog, bytes);
          did += ", append " + bytes;
          rule("after append(), the backlog holds exactly the needed blocks")
              .did(did)
              .expect(Math.clamp(backlog.end() - capacity, 0, pin) / BLOCK * BLOCK, "first()")
              .got(backlog.first());
        }
        readAll(backlog, backlog.first(), did);
      }
    }
  }
}
