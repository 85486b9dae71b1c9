package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.persistence.LoggedNode.FILE;

import dev.rediscover.lessons.SmallTests;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import dev.rediscover.simulator.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// A batch is in the file whole or not at all.
///
/// The given [LogFile] needs a finished exercise 3.1, so only the reference runs this.
@EnabledIfSystemProperty(named = "user.dir", matches = ".*solutions.week03-replication")
@SmallTests
class LogFileTest {
  private final SimulatedDisk disk = new SimulatedDisk();
  private LogFile log;

  @BeforeEach
  void createFile() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory(disk);
    log = new LogFile(FILE, directory.create(FILE), 0, 0);
    directory.sync();
  }

  private DiskWork run(String command, boolean isSynced) {
    DiskWork work = new DiskWork();
    work.bytes().append(LoggedNode.entry(command));
    work.plan(log, false, isSynced, false);
    work.carryOut();
    return work;
  }

  private List<String> file() throws IOException {
    return LoggedNode.lines(disk.bytes(FILE));
  }

  private List<String> durable() {
    return LoggedNode.lines(disk.durableBytes(FILE));
  }

  private static List<String> outcome(DiskWork work) {
    return List.of(
        work.isWritten() ? "written" : "not written",
        work.isSafe() ? "safe" : "not safe",
        work.failure() == null ? "no exception" : "an IOException");
  }

  @Test
  void write_diskTakesHalf_restFollows() throws IOException {
    disk.faults(DiskFaults.once(DiskCall.WRITE, 1, DiskFault.SHORT));
    run("SET a 1", true);

    rule("a short write is continued from the first byte that was not written")
        .did("SET a 1, and the first write() takes half of the bytes")
        .expect(List.of("SET a 1"))
        .got(file());
  }

  @Test
  void write_fullAfterHalf_nothingIsLeft() throws IOException {
    run("SET a 1", false);
    disk.room(20);
    run("SET b 2", false);

    rule("after a failed write, the partial batch is truncated from the file")
        .did("SET a 1", "the disk has 20 bytes free", "SET b 2: 27 bytes")
        .expect(List.of("SET a 1"))
        .got(file());
  }

  @Test
  void write_cutFailsToo_cutComesBeforeTheNextWrite() throws IOException {
    run("SET a 1", false);
    disk.room(20);
    disk.faults(DiskFaults.once(DiskCall.TRUNCATE, 1, DiskFault.ERROR));
    run("SET b 2", false);
    disk.room(1000);
    run("SET b 2", false);

    rule("bytes left by an earlier failure are truncated before the next write")
        .did(
            "SET a 1",
            "the disk has 20 bytes free",
            "SET b 2: 20 bytes are written, and the truncation fails too")
        .did("the disk has space again, and the batch is retried")
        .expect(List.of("SET a 1", "SET b 2"))
        .got(file());
  }

  @Test
  void carryOut_syncsAfterTheLastByte() {
    for (int i = 0; i < 3; i++) {
      run("SET k " + i, true);
    }

    rule("an fsync covers only earlier writes, so it must follow the batch")
        .did("three batches, each with isSynced set")
        .expect(List.of("SET k 0", "SET k 1", "SET k 2"), "durable")
        .got(durable());
  }

  @Test
  void carryOut_recordsHowFarTheBatchGot() {
    String flags = "written and safe say which calls succeeded, and an IOException propagates";
    rule(flags)
        .did("a batch with isSynced set")
        .expect(List.of("written", "safe", "no exception"))
        .got(outcome(run("SET a 1", true)));
    rule(flags)
        .did("a batch without isSynced")
        .expect(List.of("written", "not safe", "no exception"))
        .got(outcome(run("SET b 2", false)));
    rule("a batch is followed by an fsync only if isSynced is set")
        .did("SET a 1 with isSynced set", "SET b 2 without it")
        .expect(List.of("SET a 1"), "durable")
        .got(durable());
    disk.faults(DiskFaults.once(DiskCall.WRITE, 1, DiskFault.ERROR));
    rule(flags)
        .did("a batch whose write fails")
        .expect(List.of("not written", "not safe", "an IOException"))
        .got(outcome(run("SET c 3", true)));
    disk.faults(DiskFaults.once(DiskCall.SYNC, 1, DiskFault.ERROR));
    rule(flags)
        .did("a batch whose fsync fails")
        .expect(List.of("written", "not safe", "an IOException"))
        .got(outcome(run("SET c 3", true)));
  }

  @Test
  void write_manyShortWrites_inAFileAbove4GiB() throws IOException {
    LargeFile large = new LargeFile("");
    LogFile file = new LogFile("large", large, LargeFile.START, LargeFile.START);
    byte[] batch = LoggedNode.entry("SET a 1").toBytes();
    file.write(batch, batch.length);

    rule("a batch may need any number of short writes")
        .did("an AOF of 5 GB on a disk that takes 3 bytes per write()", "SET a 1")
        .expect(List.of("SET a 1"))
        .got(RespTranscript.of(large.tail()));
    large.limit = batch.length + 10;
    rule("a failed write throws its IOException")
        .did("the disk fills up in the middle of the next batch")
        .expectThrown(IOException.class)
        .by(() -> {
          file.write(batch, batch.length);
          return "a normal return";
        });
    rule("after a failed write, the file is truncated to the end of the last complete batch")
        .did("an AOF of 5 GB", "SET a 1", "the disk fills up in the middle of the next batch")
        .expect(List.of("SET a 1"))
        .got(RespTranscript.of(large.tail()));
  }
}
