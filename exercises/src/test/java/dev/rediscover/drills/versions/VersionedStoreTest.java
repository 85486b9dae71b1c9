package dev.rediscover.drills.versions;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Footprint;
import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Reads of the past, tombstones, snapshots and compaction.
@Exercise(value = "versioned-store", points = 2)
@SmallTests
class VersionedStoreTest {
  private VersionedStore store;
  private Check check;

  @Test
  @Step(1)
  @SeeHint(1)
  void get_returnsTheLatestVersionAtOrBeforeTheTime() {
    start("get returns the key's latest version at or before the time, or null");
    get("a", 5, null);
    put("a", "1", 10);
    put("b", "2", 15);
    put("a", "", 20);
    put("a", "3", 1L << 40);
    get("a", 9, null);
    get("a", 10, "1");
    get("a", 19, "1");
    get("a", 20, "");
    get("a", (1L << 40) - 1, "");
    get("a", Long.MAX_VALUE, "3");
    get("b", 14, null);
    get("b", 99, "2");
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(1)
  @SeeHint(1)
  void calls_onALongHistory_takeLogarithmicTime() {
    Growth.LOGARITHMIC.check(
        "put and get take O(log v) time",
        "put n versions of one key, then n times: get an old version, put a new one",
        n -> {
          var large = new VersionedStore();
          IntStream.rangeClosed(1, n).forEach(time -> large.put("a", "v", 2L * time));
          var times = IntStream.iterate(2 * n + 1, time -> time + 1).iterator();
          return i -> {
            large.get("a", 2L * i + 1);
            large.put("a", "v", times.nextInt());
          };
        });
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void delete_hidesTheKeyUntilItsNextPut() {
    start("a delete hides the key from its time until the next put, and keeps the history");
    delete("a", 5, false);
    put("a", "", 10);
    delete("a", 20, true);
    delete("a", 25, false);
    put("a", "2", 30);
    get("a", 19, "");
    get("a", 20, null);
    get("a", 29, null);
    get("a", 30, "2");
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void keys_areThoseWithAValueAtThatTime() {
    start("keys returns the sorted keys that had a value at that time");
    put("zoe", "1", 10);
    put("bob", "1", 20);
    put("pat", "1", 30);
    put("ada", "1", 35);
    delete("bob", 40, true);
    keys(9);
    keys(20, "bob", "zoe");
    keys(39, "ada", "bob", "pat", "zoe");
    keys(40, "ada", "pat", "zoe");
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void snapshot_seesEarlierWritesButNoLaterOnes() {
    start("a snapshot sees every earlier write and no later one");
    int empty = snapshot();
    put("a", "1", 1);
    put("b", "1", 2);
    delete("b", 3, true);
    int snapshot = snapshot();
    put("b", "2", 4);
    delete("a", 5, true);
    read(empty, "a", null);
    read(snapshot, "a", "1");
    read(snapshot, "b", null);
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void release_closesOnlyThatSnapshot() {
    start("release closes only that snapshot, and its ID is never valid again");
    put("a", "1", 10);
    int first = snapshot();
    int second = snapshot();
    release(first);
    read(second, "a", "1");
    put("a", "2", 20);
    snapshot();
    read(second, "a", "1");
    check.did("read a in snapshot " + first);
    check.expectThrown(IllegalArgumentException.class).by(() -> store.read(first, "a"));
    check.did("release " + first);
    check
        .expectThrown(IllegalArgumentException.class)
        .by(() -> {
          store.release(first);
          return null;
        });
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(3)
  @SeeHint(3)
  void snapshot_doesNotCopyTheData() {
    Growth.LOGARITHMIC.check(
        "a snapshot does not copy or visit the keys",
        "put n keys, then n times: snapshot, read, release",
        n -> {
          var large = new VersionedStore();
          IntStream.range(0, n).forEach(i -> large.put("key " + i, "v", i + 1L));
          return i -> {
            int snapshot = large.snapshot();
            large.read(snapshot, "key " + i);
            large.release(snapshot);
          };
        });
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void compact_keepsWhatIsVisibleFromTheHorizonOn() {
    start("compact keeps exactly the values that a read at or after the horizon can return");
    put("old", "1", 5);
    put("a", "1", 10);
    put("a", "2", 20);
    put("a", "3", 30);
    compact(25, 1);
    get("a", 25, "2");
    compact(30, 1);
    get("a", 30, "3");
    get("old", 30, "1");
    check
        .did("get a at 29")
        .expectThrown(IllegalArgumentException.class)
        .by(() -> store.get("a", 29));
    check.did("keys at 29").expectThrown(IllegalArgumentException.class).by(() -> store.keys(29));
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void compact_keepsOnlyTheVersionThatASnapshotSees() {
    start("an open snapshot keeps the version that it sees, but not those after it");
    put("a", "1", 10);
    int first = snapshot();
    int second = snapshot();
    put("a", "2", 20);
    delete("a", 30, true);
    release(first);
    compact(30, 1);
    read(second, "a", "1");
    get("a", 30, null);
    release(second);
    compact(30, 1);
  }

  @LargeTest
  @Test
  @Step(4)
  @SeeHint(4)
  void compact_releasesDeletedKeys() {
    start("a key that no read can see takes no memory after compact");
    long limit = Footprint.of(store) + 10_000;
    for (int i = 1; i <= 5_000; i++) {
      store.put("key " + i, "v", 2L * i);
      store.delete("key " + i, 2L * i + 1);
    }
    check.did("put and delete 5,000 keys");
    compact(10_001, 5_000);
    check.expectThat("at most " + limit + " bytes", Long.class, bytes -> bytes <= limit);
    check.measured(Footprint.of(store), "bytes");
  }

  @LargeTest
  @Test
  @Step(4)
  @SeeHint(4)
  void randomCalls_readWhatAFullHistoryWould() {
    for (int seed = 0; seed < 100; seed++) {
      start("compact changes no read at or after the horizon, and none of an open snapshot");
      runRandomCalls(new Random(seed));
    }
  }

  private void runRandomCalls(Random random) {
    var values = new ArrayList<String>();
    values.add(null);
    var open = new TreeMap<Integer, String>();
    int horizon = 0;
    for (int time = 1; time <= 12; time++) {
      boolean isDelete = random.nextInt(3) == 0;
      if (isDelete) {
        delete("a", time, values.getLast() != null);
      } else {
        put("a", "v" + time, time);
      }
      values.add(isDelete ? null : "v" + time);
      switch (random.nextInt(4)) {
        case 0 -> open.put(snapshot(), values.getLast());
        case 1 ->
            Optional.ofNullable(open.pollFirstEntry()).ifPresent(old -> release(old.getKey()));
        case 2 -> {
          horizon = random.nextInt(horizon, time + 1);
          check.did("compact " + horizon);
          store.compact(horizon);
        }
        default -> {}
      }
      int past = random.nextInt(horizon, time + 1);
      get("a", past, values.get(past));
      open.forEach((snapshot, value) -> read(snapshot, "a", value));
    }
  }

  private void start(String rule) {
    check = rule(rule);
    store = new VersionedStore();
  }

  private void put(String key, String value, long time) {
    check.did("put " + key + " \"" + value + "\" at " + time);
    store.put(key, value, time);
  }

  private void get(String key, long time, String expected) {
    check.did("get " + key + " at " + time).expect(expected).got(store.get(key, time));
  }

  private void delete(String key, long time, boolean expected) {
    check.did("delete " + key + " at " + time).expect(expected).got(store.delete(key, time));
  }

  private void keys(long time, String... expected) {
    check.did("keys at " + time).expect(List.of(expected)).got(store.keys(time));
  }

  private int snapshot() {
    int id = store.snapshot();
    check.did("snapshot returns " + id);
    return id;
  }

  private void read(int snapshot, String key, String expected) {
    check.did("read " + key + " in snapshot " + snapshot);
    check.expect(expected).got(store.read(snapshot, key));
  }

  private void release(int snapshot) {
    check.did("release " + snapshot);
    store.release(snapshot);
  }

  private void compact(long horizon, int expected) {
    check
        .did("compact " + horizon)
        .expect(expected, "discarded values")
        .got(store.compact(horizon));
  }
}
