package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.persistence.LoggedNode.entry;

import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// What the engine's side of the log asks of the disk, and when it says that something is safe.
///
/// The given [AppendLog] needs a finished exercise 3.1, so only the reference runs this.
@EnabledIfSystemProperty(named = "user.dir", matches = ".*solutions.week03-replication")
@SmallTests
class AppendLogTest {
  @Test
  void append_databaseChanges_selectComesFirst() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.NO);
    node.log.append(0, entry("SET a 1"));
    node.log.append(0, entry("SET b 2"));
    node.log.append(3, entry("SET a 3"));
    node.log.append(0, entry("DEL b"));
    node.turn();

    rule("a SELECT precedes an entry exactly when its database differs from the"
            + " previous entry's")
        .did("SET a 1 and SET b 2 in database 0, SET a 3 in 3, DEL b in 0")
        .expect(
            List.of("SELECT 0", "SET a 1", "SET b 2", "SELECT 3", "SET a 3", "SELECT 0", "DEL b"))
        .got(node.file());
  }

  @Test
  void appended_countsAllBytes() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.ALWAYS);
    node.append("SET a 1");
    long first = entry("SELECT 0").length() + entry("SET a 1").length();

    rule("the appended offset counts every byte, including the SELECT before the first entry")
        .did("SET a 1")
        .expect(first)
        .got(node.log.appended());
  }

  @Test
  void always_everyBatchIsSynced() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.ALWAYS);
    node.append("SET a 1");
    node.turn();
    node.append("SET b 2");
    node.turn();

    rule("each entry is written once, so a batch is cleared after it has been written")
        .did("SET a 1", "the batch runs", "SET b 2", "the batch runs")
        .expect(List.of("SELECT 0", "SET a 1", "SET b 2"), "in the file")
        .got(node.file());
    rule("with appendfsync always, every batch is followed by an fsync")
        .did("SET a 1", "the batch runs", "SET b 2", "the batch runs")
        .expect(List.of("SELECT 0", "SET a 1", "SET b 2"), "durable")
        .got(node.safe());
    rule("with appendfsync always, an entry is acknowledged once it is durable")
        .did("both entries are durable")
        .expect(node.log.appended())
        .got(node.log.acknowledged());
  }

  @Test
  void always_beforeTheDiskIsDone_nothingIsAcknowledged() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.ALWAYS);
    node.append("SET a 1");
    DiskWork work = node.log.step(node.now);
    long before = node.log.acknowledged();
    work.carryOut();
    node.log.done(node.now);

    rule("an entry is not acknowledged while its batch is still in flight")
        .did("SET a 1", "step() hands out the batch")
        .expect(0L, "until done()")
        .got(before);
    rule("the durable offset advances when a batch has been written and synced")
        .did("done()")
        .expect(node.log.appended())
        .got(node.log.acknowledged());
  }

  @Test
  void step_workUnderWay_nextBatchGathers() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.ALWAYS);
    node.append("SET a 1");
    DiskWork work = node.log.step(node.now);
    node.append("SET b 2");
    node.append("SET c 3");
    DiskWork early = node.log.step(node.now);
    work.carryOut();
    node.log.done(node.now);
    final long acknowledged = node.log.acknowledged();
    final long written = node.log.written();
    node.turn();

    rule("only one batch is in flight, and entries that arrive meanwhile wait for the next")
        .did("SET a 1", "step()", "SET b 2, SET c 3 while the batch is in flight", "step()")
        .expect(null)
        .got(early);
    rule("the durable offset covers the finished batch, but not entries appended"
            + " after it was taken")
        .did("the first batch finishes")
        .expect((long) entry("SELECT 0").length() + entry("SET a 1").length())
        .got(acknowledged);
    rule("the written offset covers the finished batch, but not entries appended"
            + " after it was taken")
        .did("the first batch finishes")
        .expect((long) entry("SELECT 0").length() + entry("SET a 1").length(), "written()")
        .got(written);
    rule("no entry is lost or duplicated between two batches")
        .did("the second batch finishes")
        .expect(List.of("SELECT 0", "SET a 1", "SET b 2", "SET c 3"))
        .got(node.safe());
  }

  @Test
  void everysec_syncsOnceASecond() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.append("SET a 1");
    node.turn();
    int syncs = 0;
    for (int i = 0; i < 30; i++) {
      node.now += 100;
      node.append("SET a " + i);
      DiskWork work = node.turn();
      syncs += work.isSynced() ? 1 : 0;
    }

    rule("with appendfsync everysec, there is one fsync per second")
        .did("a write every 100 ms for 3 s")
        .expect(3, "fsyncs")
        .got(syncs);
  }

  @Test
  void everysec_writesStop_theLastSecondIsSynced() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.append("SET a 1");
    node.turn();
    node.append("SET b 2");
    node.turn();
    node.now += 1000;
    node.turn();

    rule("with appendfsync everysec, the last write is synced a second later even if"
            + " no write follows")
        .did("SET a 1", "SET b 2 in the same second", "a second without writes")
        .expect(List.of("SELECT 0", "SET a 1", "SET b 2"), "durable")
        .got(node.safe());
  }

  @Test
  void everysec_writtenAtOnce() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    for (int i = 0; i < 3; i++) {
      node.append("SET a " + i);
      node.turn();
    }

    rule("appendfsync everysec delays only the fsync: every batch is written at once")
        .did("three writes in one second")
        .expect(List.of("SELECT 0", "SET a 0", "SET a 1", "SET a 2"), "in the file")
        .got(node.file());
  }

  @Test
  void no_neverSyncs() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.NO);
    boolean synced = false;
    for (int i = 0; i < 50; i++) {
      node.now += 1000;
      node.append("SET a " + i);
      synced |= node.turn().isSynced();
    }

    rule("with appendfsync no, the log never requests an fsync")
        .did("a write every second for 50 s")
        .expect(false, "no fsync")
        .got(synced);
  }

  @Test
  void step_nothingNew_givesNothing() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.ALWAYS);
    node.append("SET a 1");
    node.settle();
    node.now += 60_000;
    node.settle();
    node.now += 60_000;

    rule("no fsync is due when everything is already durable")
        .did("SET a 1", "it becomes durable", "two minutes pass")
        .expect(null)
        .got(node.log.step(node.now));
  }

  @Test
  void always_writeFails_neverAcknowledged() throws IOException {
    neverAcknowledged(DiskCall.WRITE, DiskFault.ERROR);
  }

  @Test
  void always_diskIsFull_neverAcknowledged() throws IOException {
    neverAcknowledged(DiskCall.WRITE, DiskFault.FULL);
  }

  @Test
  void always_syncFails_neverAcknowledged() throws IOException {
    neverAcknowledged(DiskCall.SYNC, DiskFault.ERROR);
  }

  private void neverAcknowledged(DiskCall call, DiskFault fault) throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.ALWAYS);
    node.append("SET a 1");
    node.settle();
    final long safe = node.log.acknowledged();
    node.disk.faults(DiskFaults.once(call, 1, fault));
    node.append("SET b 2");
    node.turn();
    node.now += 60_000;
    node.settle();

    rule("an entry whose write or fsync failed is never acknowledged")
        .did(
            "SET a 1 is durable",
            "SET b 2, but the " + call + " fails: " + fault,
            "a minute passes")
        .expect(safe)
        .got(node.log.acknowledged());
    rule("with appendfsync always, a disk error reaches the log, which stops the server")
        .did("the " + call + " failed")
        .expect(true, "mustStop()")
        .got(node.log.mustStop());
  }

  @Test
  void everysec_writeFails_isTriedAgain() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.append("SET a 1");
    node.turn();
    node.disk.faults(DiskFaults.once(DiskCall.WRITE, 1, DiskFault.FULL));
    node.append("SET b 2");
    node.turn();
    final boolean refused = node.log.refusesWrites();
    node.append("DEL c");
    node.now += 500;
    node.settle();

    rule("a failed write reaches the log, which then rejects client writes")
        .did("SET b 2, and the disk is full")
        .expect(true)
        .got(refused);
    rule("a batch whose write failed is kept and retried, so each entry is in the"
            + " file once, in order")
        .did("DEL c (a key expired)", "500 ms later the disk has space again")
        .expect(List.of("SELECT 0", "SET a 1", "SET b 2", "DEL c"))
        .got(node.file());
    rule("client writes are accepted again after a successful retry")
        .did("the retry succeeds")
        .expect(false)
        .got(node.log.refusesWrites());
  }

  @Test
  void everysec_syncFails_secondSyncIsNotBelieved() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.append("SET a 1");
    node.disk.faults(DiskFaults.once(DiskCall.SYNC, 1, DiskFault.ERROR));
    node.turn();
    node.now += 5000;
    node.append("SET b 2");
    node.settle();

    rule("a failed fsync after a successful write is recorded, because a second fsync"
            + " cannot recover the data")
        .did("SET a 1 is written, but the fsync fails", "5 s later another fsync succeeds")
        .expect(true, "needsRewrite()")
        .got(node.log.needsRewrite());
  }

  @Test
  void always_syncsAreSkipped_repliesDoNotWaitForThem() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.ALWAYS);
    node.log.skipSyncs(true);
    node.append("SET a 1");
    final boolean synced = node.turn().isSynced();
    final long skipped = node.log.acknowledged();
    node.log.skipSyncs(false);

    rule("while fsync is suspended, an entry is acknowledged once it is written")
        .did("no-appendfsync-on-rewrite, during a rewrite", "SET a 1")
        .expect(node.log.appended())
        .got(skipped);
    rule("no fsync is requested while fsync is suspended")
        .did("no-appendfsync-on-rewrite, during a rewrite", "SET a 1")
        .expect(false)
        .got(synced);
    rule("a batch that was written without an fsync is not durable")
        .did("the rewrite ends")
        .expect(0L)
        .got(node.log.acknowledged());
  }

  @Test
  void finish_rightAfterASwitch_writesWhatIsBehindIt() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    DataFile file = new SimulatedDirectory(node.disk).create("second");
    node.log.switchTo(new LogFile("second", file, 0, 0));
    node.append("SET a 1");
    DiskWork work = node.log.finish(node.now);
    while (work != null) {
      work.carryOut();
      node.log.done(node.now);
      work = node.log.finish(node.now);
    }

    rule("at shutdown every appended entry becomes durable, whichever file it belongs to")
        .did("switch to a second file", "SET a 1", "shutdown")
        .expect(node.log.appended())
        .got(node.log.durable());
  }

  @Test
  void switchTo_oldFilesLastLineFails_writesAreTakenAgain() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.append("SET a 1");
    node.settle();
    DataFile file = new SimulatedDirectory(node.disk).create("second");
    node.log.switchTo(new LogFile("second", file, 0, 0));
    node.disk.faults(DiskFaults.once(DiskCall.WRITE, 1, DiskFault.FULL));
    node.turn();
    final boolean refused = node.log.refusesWrites();
    node.now += 500;
    node.settle();

    rule("a failed write reaches the log, which then rejects client writes")
        .did(
            "switch to a second file",
            "the disk is too full for the first file's final checksum line")
        .expect(true)
        .got(refused);
    rule("the log retries after a failure even if it has no new entry")
        .did("500 ms later the disk has space again")
        .expect(false, "refusesWrites()")
        .got(node.log.refusesWrites());
  }

  @Test
  void rewritten_syncFailedAfterTheSwitch_isStillUnsafe() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.append("SET a 1");
    node.settle();
    DataFile file = new SimulatedDirectory(node.disk).create("second");
    node.log.switchTo(new LogFile("second", file, 0, 0));
    node.settle();
    node.append("SET b 2");
    node.now += 2000;
    node.disk.faults(DiskFaults.once(DiskCall.SYNC, 1, DiskFault.ERROR));
    node.settle();
    node.log.rewritten();

    rule("a rewrite repairs a failed fsync only for entries before its point in time")
        .did("switch to a second file", "SET b 2, whose fsync fails", "the base file is published")
        .expect(true, "needsRewrite()")
        .got(node.log.needsRewrite());
  }

  @Test
  void behind_diskStandsStill_clientsWait() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.append("SET a 1");
    node.log.step(node.now);
    final boolean early = node.log.isBehind(node.now + 1999);
    node.log.step(node.now + 2000);

    rule("with appendfsync everysec, clients are paused when a write has not been"
            + " durable for 2 s")
        .did("SET a 1", "its batch has been in flight for 1,999 ms")
        .expect(false, "clients are not paused")
        .got(early);
    rule("with appendfsync everysec, clients are paused when a write has not been"
            + " durable for 2 s")
        .did("SET a 1", "its batch has been in flight for 2,000 ms")
        .expect(true, "clients are paused")
        .got(node.log.isBehind(node.now + 2000));
  }

  @Test
  void everysec_intervalCountsFromTheLastSync() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.append("SET a 1");
    node.turn();
    node.now += 999;
    node.append("SET b 2");
    node.turn();

    rule("with appendfsync everysec, no fsync is due until 1000 ms after the previous one")
        .did("SET a 1 is synced", "999 ms later: SET b 2")
        .expect(List.of("SELECT 0", "SET a 1"), "durable")
        .got(node.safe());
    node.now += 1;
    node.turn();
    rule("with appendfsync everysec, an fsync is due 1000 ms after the previous one")
        .did("SET a 1 is synced", "999 ms later: SET b 2", "1 ms later")
        .expect(List.of("SELECT 0", "SET a 1", "SET b 2"), "durable")
        .got(node.safe());
    node.now += 30 * 86_400_000L;
    node.append("SET c 3");
    node.turn();
    rule("after an idle period of any length, the next write is synced at once")
        .did("30 days without writes", "SET c 3")
        .expect(List.of("SELECT 0", "SET a 1", "SET b 2", "SET c 3"), "durable")
        .got(node.safe());
  }

  @Test
  void everysec_syncFails_batchIsWrittenButNotDurable() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.EVERYSEC);
    node.disk.faults(DiskFaults.once(DiskCall.SYNC, 1, DiskFault.ERROR));
    node.append("SET a 1");
    node.turn();

    rule("a batch whose write succeeded counts as written, even if its fsync failed")
        .did("SET a 1 is written (50 bytes), but the fsync fails")
        .expect(50L, "written()")
        .got(node.log.written());
    rule("a batch whose fsync failed is not durable")
        .did("SET a 1 is written (50 bytes), but the fsync fails")
        .expect(0L, "durable()")
        .got(node.log.durable());
    node.now += 500;
    node.settle();
    rule("a batch whose write succeeded is not written again after a failed fsync")
        .did("SET a 1 is written, but the fsync fails", "500 ms pass")
        .expect(List.of("SELECT 0", "SET a 1"))
        .got(node.file());
  }

  @Test
  void switchTo_newFileBeginsWithSelect() throws IOException {
    LoggedNode node = LoggedNode.fresh(FsyncPolicy.ALWAYS);
    node.log.append(3, entry("SET a 1"));
    DataFile file = new SimulatedDirectory(node.disk).create("second");
    node.log.switchTo(new LogFile("second", file, 0, 0));
    node.log.append(3, entry("SET b 2"));
    node.settle();

    rule("every file starts with a SELECT, because switchTo() resets the field database")
        .did("SET a 1 in database 3", "switch to a second file", "SET b 2 in database 3")
        .expect(List.of("SELECT 3", "SET b 2"), "in the second file")
        .got(LoggedNode.lines(node.disk.bytes("second")));
  }

  @LargeTest
  @Test
  void always_offsetsAbove2GiB_advance() throws IOException {
    var log = new AppendLog(new LogFile("large", new DiscardingFile(), 0, 0), FsyncPolicy.ALWAYS);
    var large = entry("SET a " + "x".repeat(200_000));
    while (log.appended() <= Integer.MAX_VALUE && log.durable() == log.appended()) {
      log.append(0, large);
      log.step(0).carryOut();
      log.done(0);
    }

    var check =
        rule("each synced batch advances the written and durable offsets, which need 64 bits")
            .did("appendfsync always", log.appended() + " bytes, in batches of 200 kB");
    check.expect(log.appended(), "written()").got(log.written());
    check.expect(log.appended(), "durable()").got(log.durable());
  }

  /// A file that only counts its bytes.
  private static final class DiscardingFile implements DataFile {
    private long size;

    @Override
    public int write(byte[] bytes, int offset, int length) {
      size += length;
      return length;
    }

    @Override
    public int read(long at, byte[] into, int offset, int length) {
      return -1;
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    public void truncate(long newSize) {
      size = newSize;
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
  }
}
