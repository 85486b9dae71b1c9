package dev.rediscover.types.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.LoggedEngine;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbLoad;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.SnapshotRun;
import dev.rediscover.rdb.CollectionFormats;
import dev.rediscover.rdb.MemorySink;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/// One node, one snapshot in the smallest slices, and commands between them.
public final class SnapshotRound {
  private static final int COMMANDS_BEFORE = 150;
  private static final int[] LARGE_BYTES = {0, 200, 2_000, 10_000};
  private static final RdbInfo INFO = new RdbInfo("7.0.15", 1, 1, false, null);

  private final long seed;
  private final Random random;
  private final LoggedEngine node = new LoggedEngine();
  private final MadeUpTraffic traffic;
  private final BulkCommandMaker bulk;
  private final MemorySink file = new MemorySink();
  private long commands;
  private long keptBytes;

  public SnapshotRound(long seed) {
    this.seed = seed;
    // Of seeds that follow each other, Random's first numbers are nearly the same.
    random = new Random(new SplittableRandom(seed).nextLong());
    traffic = new MadeUpTraffic(node, random);
    bulk = new BulkCommandMaker(random);
    node.limits().listNodeSize(random.nextBoolean() ? 5 : -2);
    node.limits().hashEntries(random.nextInt(50));
    node.limits().sortedSetEntries(random.nextInt(50));
  }

  public void run() {
    for (int i = 0; i < COMMANDS_BEFORE; i++) {
      runCommand();
    }
    Map<String, String> before = contents(node);
    CollectionFormats formats = node.formats();
    formats.largeFrom(LARGE_BYTES[random.nextInt(LARGE_BYTES.length)]);
    int patience = 2 + random.nextInt(4);
    RdbWriter out = new RdbWriter(file);
    try (SnapshotRun run =
        new SnapshotRun(
            node.engine().databases(),
            out,
            formats,
            RdbSave.Uses.NONE,
            INFO,
            () -> random.nextInt(patience) == 0)) {
      while (run.step(0)) {
        for (int i = random.nextInt(12); i > 0; i--) {
          runCommand();
          commands++;
        }
        keptBytes = Math.max(keptBytes, run.keptBytes());
      }
    }
    checkMemory();
    LoggedEngine other = new LoggedEngine();
    new RdbLoad(
            new RdbReader(Slice.of(file.toByteArray())),
            other.engine().databases(),
            other.formats(),
            RdbLoad.KEEP_ALL)
        .readAll();
    Map<String, String> loaded = contents(other);
    before.forEach((key, value) ->
        assertThat(loaded.get(key))
            .as("seed %d: what the snapshot has of %s", seed, key)
            .isEqualTo(value));
    assertThat(loaded.keySet())
        .as("seed %d: keys in the snapshot", seed)
        .isEqualTo(before.keySet());
  }

  /// One client sends all kinds of commands, another one such that keep large collections busy.
  private void runCommand() {
    if (random.nextInt(4) == 0) {
      traffic.step();
    } else {
      node.askAs("second", bulk.next());
    }
  }

  /// Whatever the snapshot kept has been given back.
  private void checkMemory() {
    node.askAs("second", "FLUSHALL");
    // Each turn of it has a limit in real time.
    for (int turns = 0; turns < 100 && cellBytes() > 0; turns++) {
      node.engine().cron();
    }
    assertThat(cellBytes()).as("seed %d: bytes of cells that nobody needs", seed).isZero();
  }

  private long cellBytes() {
    Engine engine = node.engine();
    return engine.memory().usedBytes()
        + engine.memory().reservedBytes()
        - engine.memory().heldBytes();
  }

  /// What is there. A small sorted set forgets the sign of -0, and one that is loaded may be small.
  private static Map<String, String> contents(LoggedEngine engine) {
    Map<String, String> all = engine.contents();
    all.replaceAll((key, value) -> value.replace(" = -0.0", " = 0.0"));
    return all;
  }

  public long commandsMeanwhile() {
    return commands;
  }

  /// Bytes that were kept because large values had changed: the most at a time.
  public long keptBytes() {
    return keptBytes;
  }
}
