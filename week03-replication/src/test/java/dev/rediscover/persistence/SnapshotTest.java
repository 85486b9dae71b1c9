package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A snapshot is what the store held when it began, whatever happens while it is written.
@Exercise("3.5")
@SmallTests
@SeeHint(1)
class SnapshotTest {
  private static final String POINT_IN_TIME =
      "a snapshot holds each key as it was when the snapshot began";
  private static final String ONCE = "each entry is written once";

  private final Databases databases = new Databases(2, _ -> keyspace());
  private final Keyspace keyspace = databases.get(0);
  private final Notebook notebook = new Notebook();

  private static Keyspace keyspace() {
    Keyspace made = Keyspace.standalone();
    made.plugIn(new Deadlines(() -> 0));
    return made;
  }

  private static Slice slice(String text) {
    return Slice.of(text);
  }

  private void set(String key, String value) {
    keyspace.put(slice(key), slice(value));
  }

  private void fill(int keys) {
    for (int i = 1; i <= keys; i++) {
      set("k" + i, "old" + i);
    }
  }

  private static void finish(Snapshot snapshot) {
    for (int steps = 0; snapshot.step(9); steps++) {
      rule("step() returns false after the last handle")
          .expectThat("at most 100,000 steps", Integer.class, n -> n < 100_000)
          .got(steps);
    }
    snapshot.close();
  }

  @Test
  void quietStore_isWrittenWhole() {
    fill(100);
    databases.get(1).put(slice("other"), slice("db"));
    Map<String, String> before = Notebook.copyOf(0, keyspace);
    before.putAll(Notebook.copyOf(1, databases.get(1)));
    finish(new Snapshot(databases, notebook));
    rule(POINT_IN_TIME)
        .did("100 keys in database 0, one in database 1", "a snapshot with no concurrent writes")
        .expect(before)
        .got(notebook.contents());
    rule(ONCE).expect(List.of()).got(notebook.twice());
  }

  @Test
  @SeeHint(1)
  void step_looksAtNoMoreThanItWasAllowed() {
    fill(100);
    var snapshot = new Snapshot(databases, notebook);
    boolean more = snapshot.step(7);
    rule("step(n) visits n handles and then returns, so that clients can run")
        .did("100 keys", "step(7)")
        .expect(7, "entries written")
        .got(notebook.order().size());
    rule("step() returns true exactly when handles remain to be visited")
        .did("100 keys", "step(7)")
        .expect(true)
        .got(more);
    boolean rest = snapshot.step(1000);
    rule("step() returns true exactly when handles remain to be visited")
        .did("100 keys", "step(7)", "step(1000)")
        .expect(false)
        .got(rest);
  }

  @Test
  @SeeHint(2)
  void overwrittenKey_isWrittenAsItWas() {
    fill(3);
    var snapshot = new Snapshot(databases, notebook);
    set("k3", "new");
    finish(snapshot);
    rule(POINT_IN_TIME)
        .did("k3 = old3", "the snapshot begins", "SET k3 new", "the snapshot ends")
        .expect("old3")
        .got(notebook.contents().get("k3"));
    rule(ONCE)
        .did("SET k3 new while the snapshot is written")
        .expect(List.of())
        .got(notebook.twice());
  }

  @Test
  @SeeHint(2)
  void keyThatTheWalkHasPassed_isNotWrittenAgain() {
    fill(3);
    var snapshot = new Snapshot(databases, notebook);
    snapshot.step(2);
    set("k1", "new");
    set("k1", "newer");
    finish(snapshot);
    rule(POINT_IN_TIME)
        .did(
            "k1 = old1",
            "the snapshot begins",
            "step(2)",
            "SET k1 new",
            "SET k1 newer",
            "the snapshot ends")
        .expect("old1")
        .got(notebook.contents().get("k1"));
    rule(ONCE).expect(List.of()).got(notebook.twice());
  }

  @Test
  @SeeHint(2)
  void changedTwice_isWrittenBeforeTheFirstChange() {
    fill(3);
    var snapshot = new Snapshot(databases, notebook);
    keyspace.append(slice("k2"), slice("+a"));
    keyspace.append(slice("k2"), slice("+b"));
    finish(snapshot);
    rule(POINT_IN_TIME)
        .did(
            "k2 = old2", "the snapshot begins", "APPEND k2 +a", "APPEND k2 +b", "the snapshot ends")
        .expect("old2")
        .got(notebook.contents().get("k2"));
    rule(ONCE).expect(List.of()).got(notebook.twice());
  }

  @Test
  @SeeHint(2)
  void deletedKey_isInTheSnapshot() {
    fill(3);
    var snapshot = new Snapshot(databases, notebook);
    keyspace.delete(slice("k2"));
    finish(snapshot);
    rule("a key that is deleted during a snapshot is written before it is removed")
        .did("k2 = old2", "the snapshot begins", "DEL k2", "the snapshot ends")
        .expect("old2")
        .got(notebook.contents().get("k2"));
  }

  @Test
  @SeeHint(3)
  void newKey_isNotInTheSnapshot() {
    fill(3);
    var snapshot = new Snapshot(databases, notebook);
    set("late", "new");
    finish(snapshot);
    rule("a key created after the snapshot began is not in it")
        .did("3 keys", "the snapshot begins", "SET late new", "the snapshot ends")
        .expect(null)
        .got(notebook.contents().get("late"));
  }

  @Test
  @SeeHint(3)
  void newKey_withTheHandleOfADeletedOne_isNotInTheSnapshot() {
    fill(3);
    int handle = keyspace.record(slice("k3"));
    var snapshot = new Snapshot(databases, notebook);
    keyspace.delete(slice("k3"));
    set("late", "new");
    int reused = keyspace.record(slice("late"));
    finish(snapshot);
    rule("a new key that reuses a deleted key's handle is not in the snapshot")
        .did(
            "3 keys, k3 has handle " + handle,
            "the snapshot begins",
            "DEL k3",
            "SET late new, which has handle " + reused,
            "the snapshot ends")
        .expect(Map.of("k1", "old1", "k2", "old2", "k3", "old3"))
        .got(notebook.contents());
  }

  @Test
  @SeeHint(3)
  void newKey_inAGapThatWasThereBefore_isNotInTheSnapshot() {
    fill(3);
    keyspace.delete(slice("k2"));
    var snapshot = new Snapshot(databases, notebook);
    set("late", "new");
    set("late", "newer");
    finish(snapshot);
    rule("a key created after the snapshot began is not in it")
        .did(
            "k1, k2, k3",
            "DEL k2: its handle is free",
            "the snapshot begins",
            "SET late new",
            "SET late newer",
            "the snapshot ends")
        .expect(Map.of("k1", "old1", "k3", "old3"))
        .got(notebook.contents());
  }

  @Test
  @SeeHint(2)
  void deadline_isThatOfTheStart() {
    fill(2);
    keyspace.setDeadlineMillis(keyspace.record(slice("k1")), 1000);
    var snapshot = new Snapshot(databases, notebook);
    keyspace.setDeadlineMillis(keyspace.record(slice("k1")), Expiry.NO_DEADLINE);
    keyspace.setDeadlineMillis(keyspace.record(slice("k2")), 2000);
    finish(snapshot);
    rule("a snapshot holds each key's expiry time as it was when the snapshot began")
        .did(
            "k1 expires at 1000 ms, k2 has no TTL",
            "the snapshot begins",
            "PERSIST k1",
            "PEXPIREAT k2 2000",
            "the snapshot ends")
        .expect(Map.of("k1", "old1 until 1000", "k2", "old2"))
        .got(notebook.contents());
  }

  @Test
  @SeeHint(2)
  void renamedKey_isWrittenUnderItsOldName() {
    fill(3);
    var snapshot = new Snapshot(databases, notebook);
    keyspace.rename(slice("k1"), slice("k3"));
    finish(snapshot);
    rule(POINT_IN_TIME)
        .did("3 keys", "the snapshot begins", "RENAME k1 k3", "the snapshot ends")
        .expect(Map.of("k1", "old1", "k2", "old2", "k3", "old3"))
        .got(notebook.contents());
  }

  @Test
  @SeeHint(4)
  void flushedStore_isInTheSnapshot() {
    fill(100);
    Map<String, String> before = Notebook.copyOf(0, keyspace);
    var snapshot = new Snapshot(databases, notebook);
    snapshot.step(10);
    keyspace.clear();
    fill(5);
    finish(snapshot);
    rule("clearing() writes every remaining entry before the keyspace is flushed")
        .did(
            "100 keys",
            "the snapshot begins",
            "step(10)",
            "FLUSHDB",
            "SET k1 to k5",
            "the snapshot ends")
        .expect(before)
        .got(notebook.contents());
    rule(ONCE).expect(List.of()).got(notebook.twice());
  }

  @Test
  @SeeHint(4)
  void flushedStore_isInTheSnapshot_evenIfTheSinkIsFull() {
    fill(3);
    Map<String, String> before = Notebook.copyOf(0, keyspace);
    var snapshot = new Snapshot(databases, notebook);
    notebook.full = true;
    keyspace.clear();
    notebook.full = false;
    finish(snapshot);
    rule("clearing() writes the remaining entries even if the sink is full")
        .did("3 keys", "the snapshot begins", "the sink is full", "FLUSHDB", "the sink drains")
        .expect(before)
        .got(notebook.contents());
  }

  @LargeTest
  @Test
  @SeeHint(3)
  void growingTable_losesAndDoublesNothing() {
    fill(500);
    Map<String, String> before = Notebook.copyOf(0, keyspace);
    var snapshot = new Snapshot(databases, notebook);
    for (int i = 0; i < 5000; i++) {
      set("late" + i, "new");
      if (i % 20 == 0) {
        snapshot.step(1);
      }
    }
    finish(snapshot);
    rule("a snapshot neither loses nor gains keys while the table grows")
        .did(
            "500 keys",
            "the snapshot begins",
            "5,000 new keys, interleaved with step(1)",
            "the snapshot ends")
        .expect(before)
        .got(notebook.contents());
    rule(ONCE).expect(List.of()).got(notebook.twice());
  }

  @Test
  @SeeHint(1)
  void fullSink_letsTheWalkWait_butNotARecordThatChanges() {
    fill(3);
    var snapshot = new Snapshot(databases, notebook);
    notebook.full = true;
    boolean more = snapshot.step(10);
    rule("step() writes nothing while the sink is full")
        .did("3 keys", "the sink is full", "step(10)")
        .expect(List.of())
        .got(notebook.order());
    rule("step() returns true exactly when handles remain to be visited")
        .did("the sink is full", "step(10)")
        .expect(true)
        .got(more);
    set("k2", "new");
    rule("an entry that is about to change is written even if the sink is full")
        .did("3 keys", "the sink is full", "SET k2 new")
        .expect(Map.of("k2", "old2"))
        .got(notebook.contents());
    notebook.full = false;
    finish(snapshot);
    rule(POINT_IN_TIME)
        .expect(Map.of("k1", "old1", "k2", "old2", "k3", "old3"))
        .got(notebook.contents());
  }

  @Test
  void closedSnapshot_isToldOfNothing() {
    fill(3);
    finish(new Snapshot(databases, notebook));
    int written = notebook.order().size();
    set("k1", "new");
    keyspace.delete(slice("k2"));
    rule("a closed snapshot writes no more entries")
        .did("a complete snapshot of 3 keys", "SET k1 new", "DEL k2")
        .expect(written, "entries written")
        .got(notebook.order().size());
  }

  @Test
  void transfers_leaveTheSumOfAllAccounts() {
    var random = new Random(17);
    Map<String, Long> accounts = new TreeMap<>();
    for (int i = 0; i < 50; i++) {
      accounts.put("account" + i, 100L);
      set("account" + i, "100");
    }
    for (int round = 0; round < 50; round++) {
      var page = new Notebook();
      try (var snapshot = new Snapshot(databases, page)) {
        while (snapshot.step(3)) {
          long amount = random.nextInt(50);
          keyspace.incrBy(slice("account" + random.nextInt(50)), -amount);
          keyspace.incrBy(slice("account" + random.nextInt(50)), amount);
        }
      }
      long sum = page.contents().values().stream().mapToLong(Long::parseLong).sum();
      rule("a snapshot is consistent: transfers between accounts never change its total")
          .did(
              "50 accounts of 100 each",
              "snapshot " + (round + 1) + ", with a transfer after each step(3)")
          .expect(5000L, "in all accounts")
          .got(sum);
    }
  }

  @LargeTest
  @Test
  void anyChanges_leaveTheSnapshotAsTheStoreWas() {
    for (int seed = 0; seed < 300; seed++) {
      var random = new Random(Cohort.seed("3.5/dice", seed));
      var store = new Databases(1, _ -> keyspace());
      for (int i = 0; i < 60; i++) {
        change(random, store.get(0));
      }
      Map<String, String> before = Notebook.copyOf(0, store.get(0));
      var page = new Notebook();
      try (var snapshot = new Snapshot(store, page)) {
        while (snapshot.step(1 + random.nextInt(3))) {
          for (int i = random.nextInt(4); i > 0; i--) {
            change(random, store.get(0));
          }
        }
      }
      rule(POINT_IN_TIME)
          .did(
              "seed " + seed + ": 60 changes to 30 keys",
              "a snapshot, with up to 3 changes after each step")
          .expect(before)
          .got(page.contents());
      rule(ONCE).did("seed " + seed).expect(List.of()).got(page.twice());
    }
  }

  private static void change(Random random, Keyspace store) {
    Slice key = slice("k" + random.nextInt(30));
    int handle = store.record(key);
    switch (random.nextInt(9)) {
      case 0, 1, 2 -> store.put(key, slice("v" + random.nextInt(1000)));
      case 3, 4 -> store.delete(key);
      case 5 -> store.append(key, slice("+"));
      case 6 -> store.rename(key, slice("k" + random.nextInt(30)));
      case 7 -> store.setRange(key, 2, slice("xyz"));
      default -> {
        if (handle != Keyspace.NONE) {
          store.setDeadlineMillis(
              handle, random.nextBoolean() ? Expiry.NO_DEADLINE : 1 + random.nextInt(100));
        }
      }
    }
  }

  @Test
  @SeeHint(1)
  void sinkThatFillsDuringAStep_stopsTheWalk() {
    fill(10);
    var snapshot = new Snapshot(databases, notebook);
    notebook.capacity = 3;
    snapshot.step(10);

    rule("step() checks isFull() before each handle")
        .did("10 keys", "a sink that is full after 3 entries", "step(10)")
        .expect(List.of("k1", "k2", "k3"))
        .got(notebook.order());
    notebook.capacity = Integer.MAX_VALUE;
    finish(snapshot);
    rule("the scan resumes at the handle where it stopped")
        .did("10 keys", "the sink fills up after 3 entries", "the sink drains")
        .expect(Notebook.copyOf(0, keyspace))
        .got(notebook.contents());
  }

  @Test
  @SeeHint(4)
  void flushedStore_withGapsAndChangedKeys_isWrittenOnce() {
    Keyspace other = databases.get(1);
    for (String key : List.of("a", "b", "c", "d", "e")) {
      other.put(slice(key), slice("old"));
    }
    other.delete(slice("b"));
    var snapshot = new Snapshot(databases, notebook);
    other.put(slice("d"), slice("new"));
    other.clear();
    finish(snapshot);

    rule("clearing() writes each remaining entry once, and skips free and finished handles")
        .did("a to e in database 1", "DEL b", "the snapshot begins", "SET d new", "FLUSHDB")
        .expect(List.of("1:a", "1:c", "1:d", "1:e"))
        .got(notebook.order().stream().sorted().toList());
  }

  @Test
  @SeeHint(1)
  void step_countsFreeHandles_andEndsWithTheLastOne() {
    fill(5);
    keyspace.delete(slice("k2"));
    var scan = new KeyspaceSnapshot(0, keyspace, notebook);
    scan.step(3);

    rule("step(n) visits n handles, whether or not they have an entry to write")
        .did("k1 to k5", "DEL k2", "the snapshot begins", "step(3)")
        .expect(List.of("k1", "k3"))
        .got(notebook.order());
    rule("step() returns true exactly when handles remain to be visited")
        .did("5 handles", "step(3)", "step(2)")
        .expect(false)
        .got(scan.step(2));
  }

  @Test
  @SeeHint(1)
  void step_countsWrittenHandles_andEndsEvenIfTheSinkIsFull() {
    fill(3);
    var scan = new KeyspaceSnapshot(0, keyspace, notebook);
    set("k1", "new");
    set("late", "new");
    scan.step(0);
    scan.step(2);
    String[] did = {
      "k1 to k3", "the snapshot begins", "SET k1 new", "SET late new", "step(0)", "step(2)"
    };
    rule("step(n) visits n handles, including those that are already written")
        .did(did)
        .expect(List.of("k1", "k2"))
        .got(notebook.order());
    notebook.capacity = 3;
    rule("step() returns true exactly when handles remain to be visited")
        .did(did)
        .did("step(1), which fills the sink", "step(1)")
        .expect(List.of(false, false))
        .got(List.of(scan.step(1), scan.step(1)));
  }

  @Test
  @SeeHint(4)
  void flush_writesNoKeyThatIsNewerThanTheSnapshot() {
    for (String deleted : List.of("k1", "k2", "k3")) {
      fill(3);
      keyspace.delete(slice(deleted));
      List<String> before = List.copyOf(new TreeMap<>(Notebook.copyOf(0, keyspace)).keySet());
      var sink = new Notebook();
      var snapshot = new Snapshot(databases, sink);
      for (int flush = 0; flush < 2; flush++) {
        set("x", "new");
        set("y", "new");
        keyspace.clear();
      }
      finish(snapshot);
      rule("a key created after the snapshot began is not in it, whatever its handle")
          .did("k1 to k3", "DEL " + deleted, "the snapshot begins", "twice: SET x, SET y, FLUSHDB")
          .expect(before)
          .got(sink.order().stream().sorted().toList());
    }
  }

  @Test
  void smallKeyspace_changedAtEveryScanPosition_isWrittenOnce() {
    for (int keys = 0; keys <= 3; keys++) {
      for (int visited = 0; visited <= keys; visited++) {
        for (String command : List.of("SET", "DEL", "FLUSHDB")) {
          changeDuringScan(keys, visited, command, false);
          changeDuringScan(keys, visited, command, true);
        }
      }
    }
  }

  /// Applies the command to k1 to k4 in a keyspace whose second handle was free at the start.
  private static void changeDuringScan(int keys, int visited, String command, boolean full) {
    Keyspace store = keyspace();
    for (int i = 1; i <= keys; i++) {
      store.put(slice("k" + i), slice("old"));
    }
    store.delete(slice("k2"));
    Map<String, String> before = Notebook.copyOf(0, store);
    int last = store.highestRecord();
    var sink = new Notebook();
    var scan = new KeyspaceSnapshot(0, store, sink);
    String[] did = {keys + " keys", "DEL k2", "the snapshot begins", "step(" + visited + ")"};
    rule("step() returns true exactly when handles remain to be visited")
        .did(did)
        .expect(visited < last)
        .got(scan.step(visited));
    sink.full = full;
    for (int i = 1; i <= 4; i++) {
      switch (command) {
        case "SET" -> store.put(slice("k" + i), slice("new"));
        case "DEL" -> store.delete(slice("k" + i));
        default -> store.clear();
      }
    }
    sink.full = false;
    var check =
        rule(POINT_IN_TIME)
            .did(did)
            .did(command + " of k1 to k4" + (full ? ", with a full sink" : ""), "step(9)");
    check.expect(false, "no handles remain").got(scan.step(9));
    check.expect(before).got(sink.contents());
    check.expect(List.of(), "no key written twice").got(sink.twice());
  }

  @Test
  void step_ofAnySize_visitsThatManyHandles() {
    for (int handles : new int[] {0, 65, 1025, 1 << 16, Integer.MAX_VALUE}) {
      Keyspace store = keyspace();
      for (int i = 0; i < 1100; i++) {
        store.put(slice("k" + i), slice("v"));
      }
      var sink = new Notebook();
      var scan = new KeyspaceSnapshot(0, store, sink);
      scan.step(1);
      var check =
          rule("step() visits that many handles, or all that remain")
              .did("1,100 keys", "step(1)", "step(" + handles + ")");
      check.expect(handles < 1099, "handles remain").got(scan.step(handles));
      check.expect(1 + Math.min(handles, 1099), "entries").got(sink.order().size());
    }
  }
}
