package dev.rediscover.persistence;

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
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A batch reaches the file entirely or not at all, and the flags say how far it got.
@Exercise("3.1")
@SmallTests
class BatchWriterTest {
  /// Ends a write loop that never advances, so that the failure shows what it wrote.
  private static final int FULL_AT = 30;

  private final SimulatedDisk disk = new SimulatedDisk();
  private DataFile file;

  /// Bypasses `append`, which belongs to a later step.
  record DirectOutput(DataFile file) implements AofOutput {
    @Override
    public void write(byte[] bytes, int length) throws IOException {
      ChunkWriter.writeAll(file, bytes, length);
    }

    @Override
    public void sync() throws IOException {
      file.sync();
    }
  }

  @BeforeEach
  void createFile() throws IOException {
    file = new SimulatedDirectory(disk).create(FILE);
    disk.syncDirectory();
  }

  /// Returns the message of the exception, or "no exception".
  private static String append(DataFile target, long size, String batch) {
    try {
      BatchWriter.append(target, size, (batch + "unused").getBytes(ISO_8859_1), batch.length());
      return "no exception";
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  private String flush(String text, boolean fsync) {
    var writer = new BatchWriter();
    var batch = new LogBuffer();
    batch.append(Slice.of(text));
    String thrown = "";
    try {
      writer.flush(new DirectOutput(file), batch, fsync);
    } catch (IOException e) {
      thrown = ", IOException";
    }
    rule("flush does not change the batch's buffer")
        .did("flush of \"" + text + "\"")
        .expect(text.length(), "batch.length()")
        .got(batch.length());
    return "written " + writer.written + ", durable " + writer.durable + thrown;
  }

  private String content() throws IOException {
    return new String(disk.bytes(FILE), ISO_8859_1);
  }

  private String durable() {
    return new String(disk.durableBytes(FILE), ISO_8859_1);
  }

  @Test
  @Step(5)
  @SeeHint(9)
  void append_healthyDisk_onlyWrites() throws IOException {
    List<DiskCall> calls = new ArrayList<>();
    disk.faults((call, _) -> {
      calls.add(call);
      return DiskFault.NONE;
    });
    append(file, 0, "first");
    append(file, 5, "second");

    String did = "the batches first and second, each in a larger array";
    rule("append adds exactly the first length bytes")
        .did(did)
        .expect("firstsecond")
        .got(content());
    rule("on a healthy disk, a batch costs one write and no truncation or fsync")
        .did(did)
        .expect(List.of(DiskCall.WRITE, DiskCall.WRITE))
        .got(calls);
  }

  @Test
  @Step(5)
  @SeeHint(9)
  void append_shortWrites_areContinued() {
    var large = new LargeFile("");
    large.limit = FULL_AT;
    append(large, LargeFile.START, "0123456789");

    rule("each short write is continued from the first byte that was not written")
        .did("an AOF of 5 GB that takes 3 bytes per write", "the batch 0123456789")
        .expect("0123456789")
        .got(large.tail());
  }

  @Test
  @Step(5)
  @SeeHint(9)
  void append_diskFillsUp_truncatesAndThrows() {
    var large = new LargeFile("first");
    large.limit = 7;
    String thrown = append(large, LargeFile.START + 5, "second");

    String did = "an AOF of 5 GB ends in first, and the disk takes only 3 bytes of second";
    rule("a failed write throws its IOException")
        .did(did)
        .expect("No space left on device")
        .got(thrown);
    rule("after a failed write, the file ends with the last complete batch")
        .did(did)
        .expect("first")
        .got(large.tail());
  }

  @Test
  @Step(5)
  @SeeHint(9)
  void append_cleanupFailsToo_throwsTheFirstError() {
    disk.room(3);
    String writeError = append(file, 0, "first");
    disk.room(3);
    disk.faults(DiskFaults.once(DiskCall.TRUNCATE, 1, DiskFault.ERROR));

    rule("a failed truncation does not hide the error of the write")
        .did("the disk fills up after 3 bytes", "the truncation fails too")
        .expect(writeError)
        .got(append(file, 0, "first"));
  }

  @Test
  @Step(5)
  @SeeHint(9)
  void append_leftoverBytes_areRemovedFirst() {
    for (String batch : List.of("second", "")) {
      var large = new LargeFile("first?");
      large.limit = FULL_AT;
      append(large, LargeFile.START + 5, batch);

      rule("bytes after size do not survive the next append, even an empty one")
          .did("an earlier failure left ? after first", "append of \"" + batch + "\"")
          .expect("first" + batch)
          .got(large.tail());
    }
  }

  @Test
  @Step(5)
  @SeeHint(9)
  void append_leftoverCannotBeRemoved_writesNothing() throws IOException {
    append(file, 0, "first?");
    disk.faults((call, _) -> call == DiskCall.TRUNCATE ? DiskFault.ERROR : DiskFault.NONE);
    String thrown = append(file, 5, "second");

    var check =
        rule("if leftover bytes cannot be removed, append throws and writes nothing")
            .did("an earlier failure left ? after first", "every truncation fails");
    check.expect("first?").got(content());
    check.expectThat("an IOException", String.class, m -> !m.equals("no exception")).got(thrown);
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void flush_fsyncsAfterTheWrite_onlyOnRequest() throws IOException {
    var check = rule("flush writes the batch, and then calls fsync exactly if it is requested");
    check.did("a with fsync").expect("written true, durable true").got(flush("a", true));
    check.expect("a", "on stable storage").got(durable());
    check.did("b without fsync").expect("written true, durable false").got(flush("b", false));
    check.expect("a", "on stable storage").got(durable());
    check.expect("ab", "in the file").got(content());
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void flush_emptyBatch_stillFsyncs() {
    flush("a", false);
    var check =
        rule("an empty batch counts as written, and its fsync makes earlier batches durable")
            .did("a without fsync");
    check.did("an empty batch").expect("written true, durable false").got(flush("", false));
    check.did("another, with fsync").expect("written true, durable true").got(flush("", true));
    check.expect("a", "on stable storage").got(durable());
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void flush_failure_recordsHowFarTheBatchGot() throws IOException {
    var check = rule("an error is thrown without a retry, and the flags say which calls succeeded");
    disk.faults(DiskFaults.once(DiskCall.WRITE, 1, DiskFault.ERROR));
    check.did("the write of a fails");
    check.expect("written false, durable false, IOException").got(flush("a", true));
    disk.faults(DiskFaults.once(DiskCall.SYNC, 1, DiskFault.ERROR));
    check.did("the fsync of b fails");
    check.expect("written true, durable false, IOException").got(flush("b", true));
    check.expect("b", "in the file").got(content());
  }
}
