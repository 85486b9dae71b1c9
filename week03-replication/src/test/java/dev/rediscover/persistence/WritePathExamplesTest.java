package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.persistence.LoggedNode.FILE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import dev.rediscover.simulator.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One small example for each method of the write path, so that the first failure names one method.
@Exercise(value = "3.1", points = 4)
@SmallTests
class WritePathExamplesTest {
  private final SimulatedDisk disk = new SimulatedDisk();
  private final AofBuffer buffer = new AofBuffer(new LogBuffer());
  private final GroupCommitter committer = new GroupCommitter(buffer, FsyncPolicy.ALWAYS);

  private void set() {
    buffer.append(0, LoggedNode.entry("SET a 1"));
  }

  private String content() throws IOException {
    return new String(disk.bytes(FILE), ISO_8859_1);
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void flush_threeBytes() throws IOException {
    lookAt(
        "BatchWriter.flush: write the first batch.length() bytes, then sync, and set each"
            + " flag after its call.");
    var writer = new BatchWriter();
    var file = new BatchWriterTest.DirectOutput(new SimulatedDirectory(disk).create(FILE));
    buffer.batch.append(Slice.of("abc"));
    var check =
        rule("flush writes the batch and records how far it got").did("flush of abc, with fsync");
    writer.flush(file, buffer.batch, true);
    check.expect(3, "bytes in the file").got(content().length());
    check.expect(true, "written").got(writer.written);
    check.expect(true, "durable").got(writer.durable);
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void append_twoCommands() {
    lookAt(
        "AofBuffer.append: remember the database that you select, and add every new byte "
            + "of pending to appended.");
    var check = rule("append buffers a SELECT of 23 bytes once, and each SET of 27 bytes");
    for (int length : new int[] {50, 77}) {
      check.did("SET a 1 in database 0");
      set();
      check.expect(length, "pending.length()").got(buffer.pending.length());
      check.expect((long) length, "appended").got(buffer.appended);
    }

    buffer.pending.moveHead(77, buffer.batch);
    buffer.taken = 77;
    check.did("a batch takes those 77 bytes", "SET a 1 in database 0");
    set();
    check.expect(104L, "appended").got(buffer.appended);
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void take_oneCommand() {
    lookAt(
        "AofBuffer.take: read bytesReadyForBatch() once, move that many bytes from "
            + "pending to batch, add them to taken, and set inFlight.");
    set();
    var check =
        rule("take moves the pending bytes into the batch").did("50 bytes are pending", "take()");
    buffer.take();
    check.expect(50, "batch.length()").got(buffer.batch.length());
    check.expect(0, "pending.length()").got(buffer.pending.length());
    check.expect(50L, "taken").got(buffer.taken);
    check.expect(true, "inFlight").got(buffer.inFlight);

    buffer.inFlight = false;
    set();
    check.did("that batch ends", "27 more bytes are pending", "take()");
    buffer.take();
    check.expect(77L, "taken").got(buffer.taken);
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void complete_oneBatch() {
    lookAt(
        "AofBuffer.complete: advance each offset to taken if its flag is set, empty a "
            + "written batch, and clear inFlight.");
    set();
    buffer.take();
    set();
    var check =
        rule("complete advances the offsets to the end of the batch")
            .did("taken is 50, appended is 77", "complete(true, true)");
    buffer.complete(true, true);
    check.expect(50L, "written").got(buffer.written);
    check.expect(50L, "durable").got(buffer.durable);
    check.expect(0, "batch.length()").got(buffer.batch.length());
    check.expect(false, "inFlight").got(buffer.inFlight);
  }

  @Test
  @Step(3)
  @SeeHint(5)
  void acknowledged_underAlways() {
    lookAt(
        "GroupCommitter.acknowledged: under ALWAYS, return the offset that survives a "
            + "power loss.");
    for (boolean isDurable : new boolean[] {true, false}) {
      set();
      buffer.take();
      buffer.complete(true, isDurable);
    }
    rule("under ALWAYS, a reply waits for the fsync")
        .did("durable is 50, written is 77", "acknowledged()")
        .expect(50L)
        .got(committer.acknowledged());
  }

  @Test
  @Step(3)
  @SeeHint(6)
  void release_twoOfThreeReplies() {
    lookAt(
        "GroupCommitter.release: while the head of the queue has an offset of at most "
            + "upTo, remove it and send its reply.");
    var held =
        new ArrayDeque<>(
            List.of(new HeldReply<>(1, "a"), new HeldReply<>(2, "b"), new HeldReply<>(3, "c")));
    var sent = new ArrayList<String>();
    var check =
        rule("release sends and removes the acknowledged replies")
            .did("a, b and c wait for offsets 1, 2 and 3", "release up to 2");
    GroupCommitter.release(
        held,
        2,
        reply -> {
          sent.add(reply);
          // Stops a loop that never removes the head, before it fills the heap.
          if (sent.size() > 3) {
            check.expect(List.of("a", "b"), "sent").got(sent);
          }
        });
    check.expect(List.of("a", "b"), "sent").got(sent);
    check.expect(1, "replies left in the queue").got(held.size());
  }

  @Test
  @Step(4)
  @SeeHint(7)
  void start_withAndWithoutFsync() {
    lookAt(
        "GroupCommitter.start: always take a batch from the buffer, but store nowMillis only if it"
            + " has an fsync.");
    var check = rule("start takes a batch, and records the time of an fsync");
    check.did("start(5, true)").expect(Flush.WRITE_AND_FSYNC).got(committer.start(5, true));
    check.expect(true, "inFlight").got(buffer.inFlight);
    buffer.complete(true, true);
    check
        .did("that batch ends", "start(9, false)")
        .expect(Flush.WRITE)
        .got(committer.start(9, false));
    check.expect(true, "inFlight").got(buffer.inFlight);
    check.expect(5L, "lastFsyncMillis").got(committer.lastFsyncMillis);
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void poll_underAlways() {
    lookAt(
        "GroupCommitter.poll: an fsync is due only while durable is behind appended. To "
            + "begin a batch, call start and return its result.");
    var check =
        rule("under ALWAYS, poll starts a batch with an fsync exactly if there are new bytes");
    check.did("poll on an empty log").expect(Flush.NONE).got(committer.poll(0, Flush.NONE));
    set();
    check.did("SET a 1", "poll").expect(Flush.WRITE_AND_FSYNC).got(committer.poll(0, Flush.NONE));
    check.expect(true, "inFlight").got(buffer.inFlight);
  }

  @Test
  @Step(5)
  @SeeHint(9)
  void append_oneShortWrite() throws IOException {
    lookAt(
        "BatchWriter.append: the offset of file.write is an index into bytes, not a "
            + "position in the file. Start at 0, add each result, and write the rest until "
            + "length bytes are done.");
    DataFile file = new SimulatedDirectory(disk).create(FILE);
    ChunkWriter.writeAll(file, "ab".getBytes(ISO_8859_1), 2);
    disk.faults(DiskFaults.once(DiskCall.WRITE, 1, DiskFault.SHORT));
    // A loop that never advances ends when the disk is full.
    disk.room(20);
    var check =
        rule("append continues a short write until the whole batch is in the file")
            .did("the file holds ab", "append of 1234, whose first write is short");
    BatchWriter.append(file, 2, "1234????".getBytes(ISO_8859_1), 4);
    check.expect("ab1234").got(content());
  }

  @Test
  @Step(6)
  @SeeHint(10)
  void finish_failedFsync() {
    lookAt(
        "GroupCommitter.finish: always complete the batch in the buffer. Then record the "
            + "error, its time and, for a failed fsync, the end of the batch.");
    set();
    buffer.take();
    var error = new IOException("fsync failed");
    var check =
        rule("finish completes the batch and records its error")
            .did("a batch of 50 bytes", "finish at 7 ms: written, not durable, an error");
    committer.finish(7, true, false, error);
    check.expect(50L, "buffer.written").got(buffer.written);
    check.expect(error, "failure").got(committer.failure);
    check.expect(7L, "failureMillis").got(committer.failureMillis);
    check.expect(50L, "failedFsyncOffset").got(committer.failedFsyncOffset);
  }
}
