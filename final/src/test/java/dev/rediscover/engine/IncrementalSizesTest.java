package dev.rediscover.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.SnapshotRun;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.RecordCompaction;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Sizes that are updated with each change equal a recount, and a snapshot counts what it retains.
final class IncrementalSizesTest {
  private final LoggedEngine node = new LoggedEngine();

  private Keyspace keyspace() {
    return node.engine().databases().get(0);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void consumerGroups_afterRandomCommands(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    node.run("XGROUP CREATE s g0 0 MKSTREAM");
    int entries = 0;
    for (int step = 0; step < 1500; step++) {
      String group = "g" + "0".repeat(1 + random.nextInt(4));
      String consumer = "c".repeat(1 + random.nextInt(4));
      String id = Math.max(1, entries - random.nextInt(8)) + "-0";
      node.run(
          switch (random.nextInt(16)) {
            case 0, 1 -> "XGROUP CREATE s " + group + " 0";
            case 2 -> "XGROUP DESTROY s " + group;
            case 3 -> "XGROUP CREATECONSUMER s " + group + " " + consumer;
            case 4 -> "XGROUP DELCONSUMER s " + group + " " + consumer;
            case 5, 6 -> "XREADGROUP GROUP " + group + " " + consumer + " STREAMS s >";
            case 7 -> "XACK s " + group + " " + id;
            case 8 -> "XCLAIM s " + group + " " + consumer + " 0 " + id + " FORCE";
            case 9 -> "XAUTOCLAIM s " + group + " " + consumer + " 0 0";
            case 10 -> "XDEL s " + id;
            case 11 -> "XTRIM s MAXLEN 10 DELREF";
            case 12 -> "COPY s t";
            case 13 -> "RENAME t s";
            default -> "XADD s MAXLEN 20 " + ++entries + "-0 f v";
          });
      ((StreamValue) keyspace().object(keyspace().record(Slice.of("s")))).checkInvariants();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void pendingMemory_afterRandomRemovals(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Keyspaces keyspaces = node.engine().keyspaces();
    List<Keyspace> flushed = new ArrayList<>();
    for (int step = 0; step < 150; step++) {
      String key = "k" + random.nextInt(4);
      switch (random.nextInt(6)) {
        case 0 -> node.run("UNLINK " + key);
        case 1 -> keyspaces.release(random.nextInt(300));
        case 2 -> {
          node.run("MSET" + pairs(70, "v"));
          flushed.add(keyspace());
          node.run("FLUSHDB ASYNC");
        }
        default -> node.run("HSET " + key + pairs(200 + random.nextInt(200), "v".repeat(70)));
      }
      // A keyspace that is freed completely has no records, and may become a database again.
      flushed.removeIf(each -> each.highestRecord() == 0 && each.droppedBytes() == 0);
      keyspace().checkInvariants();
      flushed.forEach(Keyspace::checkInvariants);
      long recount = flushed.stream().mapToLong(k -> k.usedBytes() + k.droppedBytes()).sum();
      recount += keyspace().droppedBytes() + RecordCompaction.surplusBytes(keyspace());
      assertThat(keyspaces.lazyFreeBytes()).isEqualTo(recount);
    }
    while (keyspaces.release(Integer.MAX_VALUE)) {}
    assertThat(keyspaces.lazyFreeBytes()).isEqualTo(RecordCompaction.surplusBytes(keyspace()));
  }

  private static String pairs(int count, String value) {
    StringBuilder pairs = new StringBuilder();
    for (int i = 0; i < count; i++) {
      pairs.append(" f").append(i).append(' ').append(value);
    }
    return pairs.toString();
  }

  @ParameterizedTest
  @CsvSource({
    "HSET k # @, DEL k",
    "RPUSH k @, DEL k",
    "RPUSH k @, LTRIM k 0 0",
    "XADD k * f @, DEL k",
    "XADD k * f @, XTRIM k MAXLEN 0"
  })
  void snapshot_countsTheRemovedElementsThatItHolds(String add, String remove) {
    for (int i = 0; i < 1000; i++) {
      node.run(add.replace("#", "f" + i).replace("@", "v".repeat(500)));
    }
    try (SnapshotRun run =
        new SnapshotRun(
            node.engine().databases(),
            new RdbWriter((chunk, _) -> chunk, false, false),
            node.formats(),
            RdbSave.Uses.NONE,
            new RdbInfo("7.4.0", 0, 0, false, null),
            () -> false)) {
      node.run(remove);
      assertThat(run.keptBytes()).isBetween(490_000L, 700_000L);
    }
  }
}
