package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.resp.Words;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import dev.rediscover.simulator.Halted;
import dev.rediscover.simulator.PowerLoss;
import dev.rediscover.simulator.SimulatedDisk;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// A counter is written to while its log is made short. Whatever happens, no INCR is lost or doubled.
@Exercise("3.3")
@SmallTests
@Step(2)
@SeeHint(3)
class LogRewriteTest {
  private static final String LOG = "appendonly.aof";

  /// A node whose only key is a counter.
  private static final class Counter {
    private final SimulatedDisk disk;
    private final LogFolder folder;
    private final AppendLog log;
    private long value;
    private long acknowledged;

    /// What the last rewrite wrote its snapshot to.
    private DataFile written;

    Counter(SimulatedDisk disk) throws IOException {
      this.disk = disk;
      this.folder = new LogFolder(new SimulatedDirectory(disk), LOG);
      List<LogFolder.Loaded> loaded = folder.load(BaseLoader.NONE, this::apply, true);
      this.log = new AppendLog(folder.openLast(loaded), FsyncPolicy.ALWAYS);
      this.acknowledged = value;
    }

    private void apply(Words words) {
      String command = LoggedNode.text(words);
      if (command.equals("INCR c")) {
        value++;
      } else if (command.startsWith("SET c ")) {
        value = Long.parseLong(command.substring(6));
      }
    }

    void increment() {
      value++;
      log.append(0, LoggedNode.entry("INCR c"));
      settle();
    }

    void settle() {
      DiskWork work = log.step(0);
      while (work != null) {
        work.carryOut();
        log.done(0);
        acknowledged = log.durable() == log.appended() ? value : acknowledged;
        work = log.step(0);
      }
    }

    /// All of a rewrite, with INCRs between its steps.
    void rewrite() throws IOException {
      LogRewrite rewrite = new LogRewrite(folder, log, "aof");
      try {
        rewrite.open();
        increment();
        written = rewrite.begin();
        final byte[] bytes = base(value);
        increment();
        ChunkWriter.writeAll(written, bytes, bytes.length);
        increment();
        settle();
        rewrite.publish();
        rewrite.published();
        increment();
        rewrite.deleteHistory();
        increment();
      } catch (Halted e) {
        throw e;
      } catch (IOException e) {
        rewrite.abandon();
      }
    }

    private static byte[] base(long value) {
      LogBuffer base = new LogBuffer();
      base.appendSelect(0);
      base.append(LoggedNode.entry("SET c " + value));
      return Slice.of(base.bytes(), 0, base.length()).toBytes();
    }
  }

  private static Counter started() throws IOException {
    Counter counter = new Counter(new SimulatedDisk());
    counter.increment();
    counter.increment();
    return counter;
  }

  @Test
  void rewrite_writesGoOn_nothingIsLostOrDoubled() throws IOException {
    Counter counter = started();
    counter.rewrite();
    counter.disk.crash();

    rule("after a rewrite, the base and incremental files together hold every write"
            + " exactly once")
        .did("2 INCRs", "a rewrite, with 5 INCRs between its steps", "kill -9, restart")
        .expect(7L)
        .got(new Counter(counter.disk).value);
  }

  @Test
  @SeeHint(5)
  void rewrite_done_oldFilesAreGone() throws IOException {
    Counter counter = started();
    counter.rewrite();

    rule("after a rewrite, the directory holds only the new base file, one"
            + " incremental file and the manifest")
        .did("an AOF rewrite")
        .expect(List.of(LOG + ".1.base.aof", LOG + ".2.incr.aof", LOG + ".manifest"))
        .got(counter.disk.list());
    rule("deleted history files are removed from the manifest")
        .did("an AOF rewrite")
        .expect(List.of(), "no history")
        .got(counter.folder.manifest().history());
  }

  @Test
  @SeeHint(4)
  void rewrite_done_baseIsClosed() throws IOException {
    Counter counter = started();
    counter.rewrite();

    rule("publish() closes the base file, or each rewrite would leak a file descriptor")
        .did("an AOF rewrite", "size() on the file that received the snapshot")
        .expectThrown(ClosedChannelException.class)
        .by(() -> counter.written.size());
  }

  @Test
  void rewrite_twice_numbersGoOn() throws IOException {
    Counter counter = started();
    counter.rewrite();
    counter.rewrite();
    counter.disk.crash();

    rule("a second rewrite also keeps every write exactly once")
        .did("two rewrites, with 10 INCRs between their steps", "restart")
        .expect(12L)
        .got(new Counter(counter.disk).value);
  }

  @Test
  @SeeHint(5)
  void killed_beforeAnyCall_nothingIsLostOrDoubled() throws IOException {
    List<Life> lives =
        endsAnywhere((disk, seed) -> {
          disk.crash();
          return disk;
        });
    rule("the test crashes the server before each disk call of a rewrite")
        .did("an AOF rewrite")
        .expectThat("20 calls or more", Integer.class, n -> n >= 20)
        .got(lives.size());
    for (Life life : lives) {
      clearsUp(life.node, life.what);
    }
  }

  @LargeTest
  @Test
  void powerFails_beforeAnyCall_nothingAcknowledgedIsLost() throws IOException {
    for (long seed = 1; seed <= 40; seed++) {
      SplittableRandom random = new SplittableRandom(Cohort.seed("3.3/dice", seed));
      endsAnywhere((disk, call) -> {
        disk.powerLoss(random, new PowerLoss(true, false, true));
        return disk;
      });
    }
  }

  /// A node that was started after an interrupted rewrite.
  private record Life(Counter node, String what) {}

  /// How a life ends.
  private interface End {
    SimulatedDisk of(SimulatedDisk disk, int call) throws IOException;
  }

  /// Ends a life before each call of its rewrite, one after the other.
  ///
  /// @return what was started after each call, and after a rewrite that was not interrupted
  private static List<Life> endsAnywhere(End end) throws IOException {
    List<Life> lives = new ArrayList<>();
    boolean halted = true;
    int call = 0;
    while (halted) {
      call++;
      Counter counter = started();
      counter.disk.faults(DiskFaults.onceAt(call, DiskFault.HALT));
      halted = false;
      try {
        counter.rewrite();
      } catch (Halted e) {
        halted = true;
      }
      counter.disk.faults(DiskFaults.NONE);
      String what = "crash before disk call " + call + " of the rewrite";
      Counter again = restarted(end.of(counter.disk, call), what);
      holdsAll(counter, again, what);
      lives.add(new Life(again, what));
    }
    return lives;
  }

  private static Counter restarted(SimulatedDisk disk, String what) {
    Counter[] counter = new Counter[1];
    rule("after a crash at any step, every file in the manifest exists and is complete")
        .did("INCRs and a rewrite", what, "restart")
        .holds(() -> counter[0] = new Counter(disk));
    return counter[0];
  }

  /// Deletes what is history, as the next start does, and looks whether anything is left over.
  private static void clearsUp(Counter counter, String what) throws IOException {
    rule("deleteHistory() skips files that were already deleted")
        .did("INCRs and a rewrite", what, "restart, deleteHistory()")
        .holds(() -> LogRewrite.deleteHistory(counter.folder));
    List<String> left = new ArrayList<>(counter.disk.list());
    left.removeIf(name -> name.startsWith("temp-") || name.endsWith(".manifest"));
    Manifest list = counter.folder.manifest();
    list.parts().forEach(part -> left.remove(part.name()));
    // A file that was never in a list: the next rewrite begins with making it empty.
    left.remove(list.nextIncrement(LOG).name());
    left.remove(list.nextBase(LOG, "aof").name());
    rule("a history file is deleted before the manifest drops it, or it is orphaned")
        .did("INCRs and a rewrite", what, "restart, deleteHistory()")
        .expect(List.of(), "no orphaned files")
        .got(left);
  }

  private static void holdsAll(Counter before, Counter after, String what) {
    rule("after a crash or a disk error at any step, every acknowledged write is"
            + " replayed exactly once")
        .did("INCRs and a rewrite", what, "restart")
        .expectThat(
            before.acknowledged + " to " + before.value,
            Long.class,
            value -> value >= before.acknowledged && value <= before.value)
        .got(after.value);
  }

  private static String does(DiskFault fault) {
    return switch (fault) {
      case FULL -> "fails because the disk is full";
      case SHORT -> "is a short write";
      default -> "fails";
    };
  }

  @LargeTest
  @Test
  void callFails_anywhere_nodeGoesOnOrStops() throws IOException {
    for (int call = 1; call <= 45; call++) {
      for (DiskFault fault : List.of(DiskFault.ERROR, DiskFault.FULL, DiskFault.SHORT)) {
        Counter counter = started();
        counter.disk.faults(DiskFaults.onceAt(call, fault));
        counter.rewrite();
        counter.disk.faults(DiskFaults.NONE);
        if (!counter.log.mustStop()) {
          counter.increment();
        }
        counter.disk.crash();
        Counter again = new Counter(counter.disk);
        holdsAll(counter, again, "disk call " + call + " of the rewrite " + does(fault));
        again.rewrite();
        again.disk.crash();
        holdsAll(again, new Counter(again.disk), "then a second rewrite, without a fault");
      }
    }
  }

  /// A directory whose manifest lists the history files old1, old2 and old3, of which these exist.
  private static LogFolder withHistory(SimulatedDisk disk, String... existing) throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory(disk);
    List<LogPart> history = new ArrayList<>();
    for (int number = 1; number <= 3; number++) {
      history.add(new LogPart("old" + number, number, LogPart.Kind.HISTORY));
    }
    new Manifest(null, history, List.of(Manifest.EMPTY.nextIncrement(LOG))).store(directory, LOG);
    for (String name : existing) {
      directory.create(name).close();
    }
    return new LogFolder(directory, LOG);
  }

  @Test
  @SeeHint(5)
  void deleteHistory_deletesEveryFileThatExists() throws IOException {
    for (String existing : List.of("old1 old2 old3", "old1 old3")) {
      SimulatedDisk disk = new SimulatedDisk();
      LogRewrite.deleteHistory(withHistory(disk, existing.split(" ")));

      String did = "the history is old1, old2, old3; on disk: " + existing;
      rule("deleteHistory() deletes every history file that still exists")
          .did(did, "deleteHistory()")
          .expect(List.of(LOG + ".manifest"))
          .got(disk.list());
      rule("deleteHistory() stores the manifest without its history")
          .did(did, "deleteHistory()", "restart")
          .expect(List.of())
          .got(Manifest.load(new SimulatedDirectory(disk), LOG).history());
    }
  }

  @Test
  @SeeHint(5)
  void deleteHistory_deleteFails_nextCallFinishes() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    LogFolder folder = withHistory(disk, "old1", "old2", "old3");
    disk.faults(DiskFaults.once(DiskCall.DELETE, 2, DiskFault.ERROR));
    try {
      LogRewrite.deleteHistory(folder);
    } catch (IOException expected) {
      // The check below accepts both throwing and keeping the file in the manifest.
    }
    LogRewrite.deleteHistory(new LogFolder(new SimulatedDirectory(disk), LOG));

    rule("a file that could not be deleted stays in the manifest for the next attempt")
        .did("three history files", "the second delete fails", "restart, deleteHistory()")
        .expect(List.of(LOG + ".manifest"))
        .got(disk.list());
  }

  @Test
  @SeeHint(4)
  void publish_syncFails_manifestStays() throws IOException {
    for (DiskCall call : List.of(DiskCall.SYNC, DiskCall.SYNC_DIRECTORY)) {
      Counter counter = started();
      LogRewrite rewrite = readyToPublish(counter);
      Manifest before = counter.folder.manifest();
      counter.disk.faults(DiskFaults.once(call, 1, DiskFault.ERROR));

      var check =
          rule("if the base file cannot be made durable, publish() throws and stores no manifest")
              .did("steps 1 to 3 of a rewrite", "publish(), and its first " + call + " fails");
      check
          .expectThrown(IOException.class)
          .by(() -> {
            rewrite.publish();
            return "a normal return";
          });
      check.expect(before).got(Manifest.load(new SimulatedDirectory(counter.disk), LOG));
    }
  }

  @Test
  @SeeHint(4)
  void publish_renameOrStoreFails_throws() throws IOException {
    for (DiskCall call : List.of(DiskCall.RENAME, DiskCall.WRITE)) {
      Counter counter = started();
      LogRewrite rewrite = readyToPublish(counter);
      counter.disk.faults(DiskFaults.once(call, 1, DiskFault.ERROR));
      rule("if any call in publish() fails, the exception propagates")
          .did("steps 1 to 3 of a rewrite", "publish(), and its first " + call + " fails")
          .expectThrown(IOException.class)
          .by(() -> {
            rewrite.publish();
            return "a normal return";
          });
    }
  }

  /// Runs steps 1 to 3 of a rewrite.
  private static LogRewrite readyToPublish(Counter counter) throws IOException {
    LogRewrite rewrite = new LogRewrite(counter.folder, counter.log, "aof");
    rewrite.open();
    byte[] bytes = Counter.base(counter.value);
    ChunkWriter.writeAll(rewrite.begin(), bytes, bytes.length);
    counter.settle();
    return rewrite;
  }

  @Test
  @SeeHint(5)
  void deleteHistory_finishes_whicheverFilesAreLeft() throws IOException {
    for (String existing : List.of("", "old1", "old2", "old3", "old1 old2", "old2 old3")) {
      SimulatedDisk disk = new SimulatedDisk();
      LogRewrite.deleteHistory(
          withHistory(disk, existing.isEmpty() ? new String[0] : existing.split(" ")));
      var check =
          rule("deleteHistory() leaves no history file on the disk or in the stored manifest")
              .did(
                  "the history is old1, old2, old3; on disk: [" + existing + "]",
                  "deleteHistory()");
      check.expect(List.of(LOG + ".manifest")).got(disk.list());
      check
          .expect(List.of(), "no history")
          .got(Manifest.load(new SimulatedDirectory(disk), LOG).history());
    }
  }

  @Test
  @SeeHint(4)
  void emptySnapshot_isPublished_withOrWithoutOtherFiles() throws IOException {
    for (boolean beginsLog : new boolean[] {true, false}) {
      SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
      LogFolder folder = new LogFolder(directory, LOG);
      String did = "an empty dataset, " + (beginsLog ? "with" : "without") + " incremental files";
      for (int round = 1; round <= 3; round++) {
        LogPart base = folder.manifest().nextBase(LOG, "aof");
        LogPart first = folder.manifest().nextIncrement(LOG);
        LogRewrite rewrite = new LogRewrite(folder, beginsLog, "aof");
        rewrite.open();
        rewrite.begin();
        Manifest expected = folder.manifest().rebased(base, first);
        rewrite.publish();
        var check =
            rule("publish() renames the snapshot, even an empty one, and stores the rebased manifest")
                .did(did, "rewrite " + round + ", up to publish()");
        check.expect(expected).got(Manifest.load(directory, LOG));
        check.expect(true, base.name() + " exists").got(directory.exists(base.name()));
      }
      Manifest cleaned = folder.manifest().withoutHistory();
      LogRewrite.deleteHistory(folder);
      var check =
          rule("deleteHistory() removes every history file, including old base files")
              .did(did, "three rewrites", "deleteHistory()");
      check.expect(cleaned).got(Manifest.load(directory, LOG));
      check
          .expect(cleaned.parts().size() + 1, "files, with the manifest")
          .got(directory.list().size());
    }
  }

  @Test
  @SeeHint(4)
  void publish_replacesALeftoverBaseFile() throws IOException {
    Counter counter = started();
    counter.folder.directory().create(LOG + ".1.base.aof").close();
    readyToPublish(counter).publish();
    counter.disk.crash();
    rule("publish() gives the snapshot the base file's name, even if that name exists")
        .did("2 INCRs", "a crash left an unlisted base 1", "a rewrite", "restart")
        .expect(2L)
        .got(new Counter(counter.disk).value);
  }
}
