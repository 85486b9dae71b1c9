package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import dev.rediscover.simulator.Halted;
import dev.rediscover.simulator.PowerLoss;
import dev.rediscover.simulator.SimulatedDisk;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The file that says which files count is the old one or the new one, whatever happens.
@Exercise("3.3")
@SmallTests
@Step(1)
@SeeHint(2)
class ManifestTest {
  private static final String LOG = "appendonly.aof";

  private static final LogPart FIRST_BASE = base(1);
  private static final LogPart FIRST = increment(1);
  private static final LogPart SECOND = increment(2);
  private static final LogPart THIRD = increment(3);

  private static final Manifest OLD = new Manifest(FIRST_BASE, List.of(), List.of(FIRST, SECOND));

  private static LogPart base(long number) {
    return new LogPart(LOG + "." + number + ".base.rdb", number, LogPart.Kind.BASE);
  }

  private static LogPart increment(long number) {
    return new LogPart(LOG + "." + number + ".incr.aof", number, LogPart.Kind.INCREMENT);
  }

  @Test
  void store_load_isTheSame() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
    OLD.store(directory, LOG);

    rule("load() returns the manifest that store() wrote")
        .did("store a base file and two incremental files")
        .expect(OLD)
        .got(Manifest.load(directory, LOG));
  }

  @Test
  void store_diskTakesHalf_restFollows() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
    directory.disk().faults(DiskFaults.once(DiskCall.WRITE, 1, DiskFault.SHORT));
    OLD.store(directory, LOG);

    rule("store() continues after a short write until the manifest is complete")
        .did("store(), and the first write() takes half of the bytes")
        .expect(OLD)
        .got(load(directory.disk()));
  }

  @LargeTest
  @Test
  void store_returned_isSafe() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
    OLD.store(directory, LOG);
    int images = 0;
    for (SimulatedDisk image : directory.disk().powerLossImages(PowerLoss.ANY).atMost(10_000)) {
      images++;
      rule("once store() returns, the manifest's content and its name are" + " both durable")
          .did("store()", "power loss, which leaves " + image.list())
          .expect(OLD)
          .got(load(image));
    }
    rule("the simulator produces at least one disk image")
        .expectThat("1 or more", Integer.class, n -> n > 0)
        .got(images);
  }

  @Test
  void store_powerFailsAnywhere_oldOrNew() throws IOException {
    Manifest changed = OLD.rebased(base(2), SECOND);
    for (int call = 1; call <= 8; call++) {
      SimulatedDisk disk = new SimulatedDisk();
      SimulatedDirectory directory = new SimulatedDirectory(disk);
      OLD.store(directory, LOG);
      disk.faults(DiskFaults.onceAt(call, DiskFault.HALT));
      try {
        changed.store(directory, LOG);
      } catch (Halted e) {
        // The process has ended here.
      }
      for (SimulatedDisk image : disk.powerLossImages(PowerLoss.ANY).atMost(2_000)) {
        rule("the manifest is replaced atomically: a power loss leaves the old one or the"
                + " new one, complete")
            .did("store a new manifest", "power loss before disk call " + call + " of store()")
            .expectThat(
                "the old or the new manifest",
                Manifest.class,
                m -> m.equals(OLD) || m.equals(changed))
            .got(load(image));
      }
    }
  }

  @Test
  void store_syncFails_oldStays() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
    OLD.store(directory, LOG);
    directory.disk().faults(DiskFaults.once(DiskCall.SYNC, 1, DiskFault.ERROR));
    try {
      OLD.rebased(base(2), SECOND).store(directory, LOG);
    } catch (IOException e) {
      // As it must be.
    }

    rule("a manifest whose fsync failed is not renamed into place")
        .did("store a new manifest, whose fsync fails")
        .expect(OLD)
        .got(Manifest.load(directory, LOG));
  }

  @Test
  @SeeHint(1)
  void rebased_whatTheBaseStandsFor_isHistory() {
    LogPart left = new LogPart(LOG + ".0.incr.aof", 1, LogPart.Kind.HISTORY);
    Manifest before = new Manifest(FIRST_BASE, List.of(left), List.of(FIRST, SECOND, THIRD));
    Manifest after = before.rebased(base(2), increment(2));

    rule("rebased() makes newBase the base file")
        .did(
            "one history file from an earlier rewrite, base 1, incr 1, 2 and 3",
            "rebased(base 2, incr 2)")
        .expect(base(2))
        .got(after.base());
    rule("the incremental files from first onward stay, in order")
        .did("history: one file; base 1; incr 1, 2 and 3", "rebased(base 2, incr 2)")
        .expect(List.of(SECOND, THIRD))
        .got(after.increments());
    List<LogPart> history = new ArrayList<>(after.history());
    rule("the new history is the old history, the old base file, then the incremental"
            + " files before first")
        .did("history: one file; base 1; incr 1, 2 and 3", "rebased(base 2, incr 2)")
        .expect(List.of(left, FIRST_BASE.asHistory(), FIRST.asHistory()))
        .got(history);
  }

  private static Manifest load(SimulatedDisk disk) {
    try {
      return Manifest.load(new SimulatedDirectory(disk), LOG);
    } catch (IOException e) {
      return null;
    }
  }

  @Test
  @SeeHint(1)
  void rebased_manyIncrements_areSplitByNumber() {
    for (long number : new long[] {10, 1L << 31}) {
      List<LogPart> all = LongStream.range(-3, 3).mapToObj(i -> increment(number + i)).toList();
      Manifest after = new Manifest(null, List.of(), all).rebased(base(1), increment(number));

      String did =
          String.format(
              Locale.ROOT,
              "incr %d to %d, rebased(base 1, incr %d)",
              number - 3,
              number + 2,
              number);
      rule("the incremental files whose number is at least that of first stay, in order")
          .did(did)
          .expect(all.subList(3, 6))
          .got(after.increments());
      rule("every incremental file with a lower number becomes history")
          .did(did)
          .expect(all.subList(0, 3).stream().map(LogPart::asHistory).toList())
          .got(after.history());
    }
  }

  @Test
  void store_anyCallFails_throws() throws IOException {
    for (DiskCall call :
        List.of(DiskCall.WRITE, DiskCall.SYNC, DiskCall.RENAME, DiskCall.SYNC_DIRECTORY)) {
      SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
      directory.disk().faults(DiskFaults.once(call, 1, DiskFault.ERROR));
      rule("store() passes a disk error on, so that its caller keeps the old files")
          .did("store(), and " + call + " fails")
          .expectThrown(IOException.class)
          .by(() -> {
            OLD.store(directory, LOG);
            return "a normal return";
          });
    }
  }

  @Test
  void store_closesItsFile() throws IOException {
    Directory directory = new SimulatedDirectory(new SimulatedDisk());
    List<DataFile> created = new ArrayList<>();
    OLD.store(recording(directory, created), LOG);
    rule("store() closes its file, or each call would leak a file descriptor")
        .did("store()", "size() on the file that it created")
        .expectThrown(ClosedChannelException.class)
        .by(() -> created.isEmpty() ? "no file was created" : created.getFirst().size());
  }

  @Test
  void store_diskError_closesItsFile() {
    for (DiskCall call : List.of(DiskCall.WRITE, DiskCall.SYNC)) {
      SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
      directory.disk().faults(DiskFaults.once(call, 1, DiskFault.ERROR));
      List<DataFile> created = new ArrayList<>();
      var check =
          rule("after a disk error, store() closes its file and throws")
              .did("store(), and " + call + " fails");
      check
          .expectThrown(IOException.class)
          .by(() -> {
            OLD.store(recording(directory, created), LOG);
            return "a normal return";
          });
      check
          .did("size() on the file that it created")
          .expectThrown(ClosedChannelException.class)
          .by(() -> created.getFirst().size());
    }
  }

  /// A view of the directory that adds each file that it opens to `created`.
  private static Directory recording(Directory directory, List<DataFile> created) {
    InvocationHandler recorder =
        (_, method, arguments) -> {
          Object result = method.invoke(directory, arguments);
          if (result instanceof DataFile file) {
            created.add(file);
          }
          return result;
        };
    Class<?>[] types = {Directory.class};
    return (Directory) Proxy.newProxyInstance(types[0].getClassLoader(), types, recorder);
  }

  @Test
  void store_replacesALeftoverTemporaryFile() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
    try (DataFile leftover = directory.create("temp-" + LOG + ".manifest")) {
      ChunkWriter.writeAll(leftover, new byte[] {'f', 'i'}, 2);
    }
    OLD.store(directory, LOG);
    var check =
        rule("store() writes the given temporary file from its start, and renames it")
            .did("a crash left two bytes in the temporary file", "store()");
    check.expect(OLD).got(load(directory.disk()));
    check.expect(List.of(LOG + ".manifest")).got(directory.list());
  }

  @Test
  @SeeHint(1)
  void rebased_withoutABase_andFirstNotListed() {
    Manifest before = new Manifest(null, List.of(FIRST.asHistory()), List.of(SECOND));
    rule("the history is kept, and every incremental file numbered below first joins it")
        .did("history: incr 1; no base; incr 2", "rebased(base 1, incr 3)")
        .expect(new Manifest(FIRST_BASE, List.of(FIRST.asHistory(), SECOND.asHistory()), List.of()))
        .got(before.rebased(FIRST_BASE, THIRD));
  }

  @Test
  @SeeHint(1)
  void rebased_withAnyPartMissing_followsTheSameRule() {
    for (LogPart oldBase : new LogPart[] {null, base(2)}) {
      for (var history :
          List.of(List.<LogPart>of(), List.of(FIRST.asHistory(), FIRST_BASE.asHistory()))) {
        for (int count = 0; count <= 2; count++) {
          List<LogPart> all = List.of(SECOND, THIRD).subList(0, count);
          for (int below = 0; below <= count; below++) {
            List<LogPart> expected = new ArrayList<>(history);
            if (oldBase != null) {
              expected.add(oldBase.asHistory());
            }
            all.subList(0, below).forEach(part -> expected.add(part.asHistory()));
            Manifest before = new Manifest(oldBase, history, all);
            rule("the old base file and the incremental files before first, if any, join the history")
                .did(before.format().lines().toArray(String[]::new))
                .did("rebased(base 3, incr " + (2 + below) + ")")
                .expect(new Manifest(base(3), expected, all.subList(below, count)))
                .got(before.rebased(base(3), increment(2L + below)));
          }
        }
      }
    }
  }

  @Test
  void store_afterAFailedAttemptOrAnotherManifest_isDurable() throws IOException {
    Manifest baseOnly = new Manifest(FIRST_BASE, List.of(), List.of());
    Manifest sameSize = new Manifest(base(2), List.of(), OLD.increments());
    Manifest sameParts = new Manifest(FIRST_BASE, List.of(THIRD.asHistory()), OLD.increments());
    for (Manifest next : List.of(baseOnly, Manifest.EMPTY.with(FIRST), sameSize, sameParts)) {
      SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());
      OLD.store(directory, LOG);
      directory.disk().faults(DiskFaults.once(DiskCall.SYNC_DIRECTORY, 1, DiskFault.ERROR));
      var check =
          rule("store() either throws or makes its manifest durable, whatever was stored before")
              .did("store a manifest", "store another, and the directory's fsync fails");
      check
          .expectThrown(IOException.class)
          .by(() -> {
            next.store(directory, LOG);
            return "a normal return";
          });
      next.store(directory, LOG);
      check.did("store it again", "power loss");
      for (SimulatedDisk image : directory.disk().powerLossImages(PowerLoss.ANY).atMost(2_000)) {
        check.expect(next).got(load(image));
      }
    }
  }

  @Test
  void store_ofAnySize_usesTheGivenName() throws IOException {
    List<LogPart> parts = LongStream.rangeClosed(1, 250).mapToObj(ManifestTest::increment).toList();
    var large = new Manifest(FIRST_BASE, List.of(), parts);
    var directory = new SimulatedDirectory(new SimulatedDisk());
    large.store(directory, "orders");
    var check =
        rule("store() writes the whole manifest under the given name")
            .did("250 incremental files", "store(directory, orders)");
    check.expect(List.of("orders.manifest")).got(directory.list());
    check.expect(true, "load() returns it").got(large.equals(Manifest.load(directory, "orders")));
  }
}
