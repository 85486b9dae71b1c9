package dev.rediscover.persistence;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.store.Keyspace;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;

/// Three ways to take a snapshot of a million keys: for how long clients wait, and what it takes beside the
/// keys themselves.
///
/// ```
/// ./course lab --reference snapshot
/// ```
final class SnapshotLab {
  private static final int KEYS = 1_000_000;
  private static final int ROUNDS = 10;
  private static final long SLICE_NANOS = 500_000;
  private static final int WRITES = 200;
  private static final Slice VALUE = Slice.of("0123456789abcdef0123456789ABCDEF");

  private SnapshotLab() {}

  /// How a snapshot went: the longest time in which nobody else had his turn.
  private record Result(double pauseMillis, double allMillis, long memoryBytes) {}

  /// A way to take one.
  private interface Way {
    Result take(Databases databases);
  }

  /// Takes each in turn, and prints the best of some rounds: what other programs add is not ours.
  public static void main(String... arguments) {
    Databases databases = filled();
    System.out.println("a million keys of 16 bytes, values of 32 bytes");
    print("stop the world", databases, SnapshotLab::stopTheWorld);
    print("copy everything", databases, SnapshotLab::copyEverything);
    print("copy-on-write", databases, SnapshotLab::writeBeforeAChange);
  }

  private static Databases filled() {
    Databases databases =
        new Databases(
            1,
            _ -> {
              Keyspace keyspace = Keyspace.standalone();
              keyspace.plugIn(new Deadlines(() -> 0));
              return keyspace;
            });
    for (int i = 0; i < KEYS; i++) {
      databases.get(0).put(key(i), VALUE);
    }
    return databases;
  }

  private static Slice key(int number) {
    return Slice.of(String.format(Locale.ROOT, "key:%012d", number));
  }

  private static void print(String name, Databases databases, Way way) {
    Result[] results = new Result[ROUNDS];
    way.take(databases);
    for (int i = 0; i < ROUNDS; i++) {
      results[i] = way.take(databases);
    }
    Arrays.sort(results, (a, b) -> Double.compare(a.pauseMillis(), b.pauseMillis()));
    Result best = results[0];
    System.out.printf(
        Locale.ROOT,
        "%-16s longest pause %6.1f ms; total %5.0f ms; extra memory %5.1f MB%n",
        name,
        best.pauseMillis(),
        best.allMillis(),
        best.memoryBytes() / 1e6);
  }

  /// The thread's own time: what other programs take of the processor is not counted.
  private static long nanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static double millisSince(long nanos) {
    return (nanos() - nanos) / 1e6;
  }

  private static RdbWriter writer() {
    return new RdbWriter((chunk, _) -> chunk);
  }

  private static RdbInfo info() {
    return new RdbInfo("7.0.15", 0, 0, false, null);
  }

  private static Result stopTheWorld(Databases databases) {
    long start = nanos();
    new RdbSave(writer(), ValueFormat.NONE, RdbSave.Uses.NONE).writeAll(info(), databases);
    double all = millisSince(start);
    return new Result(all, all, RdbWriter.CHUNK_BYTES);
  }

  /// The copy is written afterwards, in peace.
  private static Result copyEverything(Databases databases) {
    long start = nanos();
    Keyspace keyspace = databases.get(0);
    byte[][] copies = new byte[2 * keyspace.size()][];
    int[] count = {0};
    Slice piece = new Slice();
    keyspace.forEach(handle -> {
      copies[count[0]++] = keyspace.key(handle, piece).toBytes();
      copies[count[0]++] = keyspace.string(handle, piece).toBytes();
    });
    double pause = millisSince(start);
    RdbWriter out = writer();
    for (byte[] copy : copies) {
      out.string(Slice.of(copy));
    }
    out.finish();
    // An array has a header of 16 bytes and a reference to it 4.
    long bytes = (long) copies.length * (16 + 4) + (long) keyspace.size() * (16 + VALUE.length());
    return new Result(pause, millisSince(start), bytes);
  }

  /// Clients write between the slices.
  private static Result writeBeforeAChange(Databases databases) {
    long start = nanos();
    SplittableRandom random = new SplittableRandom(1);
    double longest = 0;
    try (SnapshotRun run =
        new SnapshotRun(
            databases, writer(), ValueFormat.NONE, RdbSave.Uses.NONE, info(), () -> false)) {
      boolean more = true;
      while (more) {
        long slice = nanos();
        more = run.step(SLICE_NANOS);
        longest = Math.max(longest, millisSince(slice));
        for (int i = 0; i < WRITES; i++) {
          databases.get(0).put(key(random.nextInt(KEYS)), VALUE);
        }
      }
    }
    // A bit for each record, and the chunk that is being filled.
    return new Result(longest, millisSince(start), KEYS / 8 + RdbWriter.CHUNK_BYTES);
  }
}
