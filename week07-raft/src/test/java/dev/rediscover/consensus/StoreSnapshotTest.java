package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The state machine restarts from its snapshots, and accepts the leader's.
@Exercise(value = "8.2", points = 5)
@Step(2)
@SeeHint(2)
class StoreSnapshotTest {
  @TempDir Path folder;

  private StoreFixture store;

  @BeforeEach
  void start() throws IOException {
    store = restart();
  }

  private StoreFixture restart() throws IOException {
    return StoreFixture.start(folder.resolve("a"));
  }

  @Test
  void firstStart_runsWithoutData() {
    rule("initialize calls the superclass's method, which records the server and the group")
        .did("initialize", "getGroupId")
        .expect(StoreFixture.GROUP)
        .got(store.machine.getGroupId());
    rule("the lifecycle state is RUNNING after initialize")
        .did("initialize in an empty directory")
        .expect(LifeCycle.State.RUNNING)
        .got(store.machine.getLifeCycleState());
    rule("without a snapshot, no entry counts as applied")
        .did("initialize in an empty directory")
        .expect(-1L)
        .got(store.machine.getLastAppliedTermIndex().getIndex());
  }

  @Test
  void restart_continuesFromTheNewestSnapshot() throws IOException {
    store.apply(8, "SET old 7");
    store.apply(9, "INCR hits");
    store.machine.takeSnapshot();
    store.apply(39, "DEL old");
    store.apply(40, "INCR hits");
    store.machine.takeSnapshot();
    store.apply(41, "INCR hits");
    StoreFixture restarted = restart();
    var check =
        rule("initialize restores the data and the applied index of the newest snapshot, and runs")
            .did("8: SET old 7", "9: INCR hits", "takeSnapshot", "39: DEL old", "40: INCR hits")
            .did("takeSnapshot", "41: INCR hits", "restart");
    check.expect("(t:3, i:40)", "the applied index").got(restarted.applied());
    check.expect(LifeCycle.State.RUNNING).got(restarted.machine.getLifeCycleState());
    check.did("GET old").expect("_").got(restarted.query("GET old"));
    check.did("41 again: INCR hits").expect("+3").got(restarted.apply(41, "INCR hits"));
  }

  @Test
  @SeeHint(3)
  void snapshot_keepsEveryKeyAndValue() throws IOException {
    List<String> values =
        List.of("", " a b ", "a\nb\r\n", "a=b,c:d\t\\", "caf\u00e9 \u6f22", "x".repeat(16_000));
    for (int i = 0; i < values.size(); i++) {
      store.apply(i, "SET k=\u00e9:" + i + " " + values.get(i));
    }
    store.machine.takeSnapshot();
    rule("a snapshot restores any text").did("SET values with separators", "snapshot", "restart");
    StoreFixture restarted = restart();
    for (int i = 0; i < values.size(); i++) {
      rule("a snapshot restores every key and value, whatever characters they contain")
          .did("SET six values", "takeSnapshot", "restart", "GET k=\u00e9:" + i)
          .expect("+" + values.get(i))
          .got(restarted.query("GET k=\u00e9:" + i));
    }
  }

  @Test
  @SeeHint(3)
  void snapshot_ofManyKeys_isRestoredToItsEnd() throws IOException {
    int keys = 1_000;
    for (int i = 0; i < keys; i++) {
      store.apply(i, "SET k" + i + " " + i);
    }
    store.machine.takeSnapshot();
    StoreFixture restarted = restart();
    for (int i = 0; i < keys; i++) {
      String reply = restarted.query("GET k" + i);
      rule("a snapshot restores every key, however many there are")
          .did("SET k0 0 to SET k999 999", "takeSnapshot", "restart", "GET k" + i)
          .expect("+" + i)
          .got(reply);
    }
  }

  @Test
  @SeeHint(3)
  void snapshotWithoutKeys_isRestored() throws IOException {
    store.apply(1, "SET k 7");
    store.apply(2, "DEL k");
    store.machine.takeSnapshot();
    rule("a snapshot without keys restores its applied index too")
        .did("1: SET k 7", "2: DEL k", "takeSnapshot", "restart")
        .expect("(t:3, i:2)", "the applied index")
        .got(restart().applied());
  }

  @Test
  void damagedSnapshot_failsTheStart() throws IOException {
    store.apply(7, "SET k 7");
    store.machine.takeSnapshot();
    Path checksum = Path.of(store.snapshotFile(7) + ".md5");
    for (String content : List.of("0".repeat(32) + " *snapshot.3_7\n", "")) {
      Files.writeString(checksum, content);
      rule("initialize throws if the snapshot cannot be verified, and does not start without it")
          .did("takeSnapshot", "its checksum becomes " + (content.isEmpty() ? "empty" : "wrong"))
          .did("restart")
          .expectThrown(IOException.class)
          .by(() -> "it started at " + restart().applied());
    }
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void pause_isVisibleToRatis() {
    var check = rule("the lifecycle state is PAUSED after pause").did("initialize", "pause");
    store.machine.pause();
    check.expect(LifeCycle.State.PAUSED).got(store.machine.getLifeCycleState());
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void installedSnapshot_replacesEverything() throws IOException {
    store.apply(1, "SET old 7");
    store.machine.takeSnapshot();
    StoreFixture leader = StoreFixture.start(folder.resolve("leader"));
    var check =
        rule("reinitialize replaces the data and applied index with the new snapshot's, and runs")
            .did("the follower applies 1: SET old 7, and takes its own snapshot");
    for (long index : new long[] {40, 80}) {
      leader.apply(index, "SET hits " + index);
      leader.machine.takeSnapshot();
      check.did("Ratis installs a snapshot through entry " + index + " with only hits = " + index);
      store.install(leader);
      String last = "(t:3, i:" + index + ")";
      check.expect(last, "the applied index").got(store.applied());
      check.expect(last, "getLatestSnapshot").got(store.latestSnapshot());
      check.expect(LifeCycle.State.RUNNING).got(store.machine.getLifeCycleState());
      check.did("GET old").expect("_").got(store.query("GET old"));
      check.did("INCR hits").expect("+" + (index + 1)).got(store.apply(index + 1, "INCR hits"));
    }
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void installedSnapshotWithoutKeys_emptiesTheStore() throws IOException {
    store.apply(1, "SET k 7");
    StoreFixture leader = StoreFixture.start(folder.resolve("leader"));
    leader.apply(40, "DEL k");
    leader.machine.takeSnapshot();
    store.install(leader);
    rule("a key that is not in the installed snapshot is gone")
        .did("the follower applies SET k 7", "Ratis installs a snapshot without keys", "GET k")
        .expect("_")
        .got(store.query("GET k"));
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void damagedSnapshot_failsTheInstallation() throws IOException {
    StoreFixture leader = StoreFixture.start(folder.resolve("leader"));
    leader.apply(40, "SET k 7");
    leader.machine.takeSnapshot();
    Files.write(leader.snapshotFile(40), new byte[0]);
    rule("reinitialize throws if the snapshot cannot be verified")
        .did("pause", "the installed file does not match its checksum", "reinitialize")
        .expectThrown(IOException.class)
        .by(() -> {
          store.install(leader);
          return "it continued at " + store.applied();
        });
  }
}
