package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Exercise(value = "8.6", points = 3)
@Step(2)
@SeeHint(5)
class RedisStateMachineTest {
  private static final long LARGE_INDEX = (1L << 31) + 5;
  private static final String NEWEST_INDEX =
      "takeSnapshot returns the last index of the newest complete snapshot, or -1";

  @TempDir Path folder;

  private final FakeEngine engine = new FakeEngine();
  private RedisStateMachine machine = new RedisStateMachine(engine);

  /// Starts a new state machine on the folder.
  private String start() throws IOException {
    engine.loads.clear();
    machine = new RedisStateMachine(engine);
    machine.initialize(
        RatisArguments.server(), RaftGroupId.emptyGroupId(), RatisArguments.storage(folder));
    return "the server started";
  }

  private CompletableFuture<Message> commit(long term, long index, String hex) {
    var bytes = ByteString.copyFrom(HexFormat.of().parseHex(hex));
    var transaction = RatisArguments.transaction(machine, term, index, bytes);
    return engine.guard.call("applyTransaction", () -> machine.applyTransaction(transaction));
  }

  private long takeSnapshot() {
    return engine.guard.call("takeSnapshot", machine::takeSnapshot);
  }

  /// Starts a snapshot, which the test then completes or fails.
  private long startSnapshot() {
    int before = engine.saves.size();
    long index = takeSnapshot();
    rule("takeSnapshot starts a snapshot unless one is in progress")
        .did(before == 0 ? "no snapshot was started yet" : "the last snapshot has ended")
        .did("takeSnapshot")
        .expect(1, "call of engine.save")
        .got(engine.saves.size() - before);
    return index;
  }

  private void saveThrough(long index) {
    startSnapshot();
    engine.completeSave(index);
  }

  private String appliedIndex() {
    return String.valueOf(machine.getLastAppliedTermIndex());
  }

  @Test
  @SeeHint(3)
  void entries_reachTheEngineUnchanged() {
    commit(1, 4, "00ff80");
    commit(2, LARGE_INDEX, "");
    rule("engine.apply receives each entry once, with its term, its index and its exact bytes")
        .did("entry 4 of term 1: 00ff80", "entry " + LARGE_INDEX + " of term 2: no bytes")
        .expect(List.of("(t:1, i:4) 00ff80", "(t:2, i:" + LARGE_INDEX + ") "))
        .got(engine.entries);
    rule("applyTransaction calls engine.apply on its own thread, which keeps the entries in order")
        .expect(true, "the same thread")
        .got(engine.appliedOnCallingThread);
  }

  @Test
  @SeeHint(3)
  void appliedIndex_isUpdatedBeforeTheEngineHasFinished() {
    var check = rule("the applied index includes the entry when applyTransaction returns");
    for (int index : new int[] {4, 5, 7}) {
      commit(2, index, "01");
      check.did("entry " + index + " of term 2 is committed, and queued in the engine");
      check.expect("(t:2, i:" + index + ")").got(appliedIndex());
    }
  }

  @Test
  @SeeHint(3)
  void future_followsTheEngines() {
    CompletableFuture<Message> first = commit(1, 4, "01");
    CompletableFuture<Message> second = commit(1, 5, "02");
    var check =
        rule("the future of applyTransaction completes or fails when the engine's future does");
    check.did("entries 4 and 5 are queued in the engine").expect("pending").got(outcome(first));
    engine.applies.getFirst().complete(null);
    check.did("the engine applies entry 4").expect("a message").got(outcome(first));
    engine.applies.getLast().completeExceptionally(new IllegalStateException());
    check.did("entry 5 fails").expect("a failure").got(outcome(second));
    engine.beforeReturn = () -> engine.applies.getLast().complete(null);
    check.did("entry 6 is applied at once").expect("a message").got(outcome(commit(1, 6, "03")));
  }

  private static String outcome(CompletableFuture<Message> reply) {
    return reply
        .handle((it, failure) -> failure != null ? "a failure" : it == null ? "null" : "a message")
        .getNow("pending");
  }

  @Test
  @SeeHint(4)
  void startWithoutASnapshot_emptiesTheEngine() throws IOException {
    start();
    rule("without a snapshot, load empties the engine, which may hold uncommitted writes")
        .did("the log is opened without a snapshot")
        .expect(List.of(FakeEngine.EMPTY))
        .got(engine.loads);
  }

  @Test
  @SeeHint(4)
  void restart_loadsTheNewestSnapshotOnce() throws IOException {
    start();
    saveThrough(40);
    saveThrough(51);
    start();
    var check =
        rule("load passes the newest snapshot to engine.load once, and sets the applied index")
            .did("snapshots through entries 40 and 51 of term 2", "restart");
    check.expect(List.of("data through 51")).got(engine.loads);
    check.expect("(t:2, i:51)", "the applied index").got(appliedIndex());
    rule(NEWEST_INDEX).did("a snapshot through 51", "restart").expect(51L).got(takeSnapshot());
  }

  @Test
  @SeeHint(4)
  void reinitialize_resetsARunningStateMachineToTheSnapshot() throws IOException {
    start();
    saveThrough(40);
    machine.notifyTermIndexUpdated(3, 45);
    engine.loads.clear();
    machine.pause();
    var check =
        rule("load resets the engine and the applied index, even to an earlier entry")
            .did("a snapshot through entry 40 of term 2", "entry 45 of term 3 is applied")
            .did("pause, reinitialize");
    check.holds(machine::reinitialize);
    check.expect(List.of("data through 40")).got(engine.loads);
    check.expect("(t:2, i:40)", "the applied index").got(appliedIndex());
  }

  @Test
  @SeeHint(4)
  void snapshotThatCannotBeLoaded_failsTheStart() throws IOException {
    start();
    saveThrough(40);
    String rule = "an IOException in load reaches Ratis, so the server does not start";
    engine.loadFailure = new IOException("the file is truncated");
    rule(rule).did("restart; engine.load throws").expectThrown(IOException.class).by(this::start);
    engine.loadFailure = null;
    Files.writeString(folder.resolve("sm").resolve("snapshot.2_40.md5"), "");
    rule(rule)
        .did("the checksum file is emptied, so SnapshotFiles.findLatest throws", "restart")
        .expectThrown(IOException.class)
        .by(this::start);
  }

  @Test
  void snapshot_countsOnceItIsComplete() throws IOException {
    start();
    commit(2, 40, "01");
    var check = rule(NEWEST_INDEX).did("entry 40 is committed");
    check.did("takeSnapshot starts the first snapshot").expect(-1L).got(startSnapshot());
    engine.completeSave(LARGE_INDEX);
    check.did("the engine completes it through entry " + LARGE_INDEX);
    check.did("takeSnapshot starts the second").expect(LARGE_INDEX).got(startSnapshot());
    check.did("takeSnapshot while that is in progress").expect(LARGE_INDEX).got(takeSnapshot());
    engine.failSave();
    check.did("it fails", "takeSnapshot").expect(LARGE_INDEX).got(takeSnapshot());
  }

  @Test
  void snapshots_areTakenOneAtATime() throws IOException {
    start();
    for (int call = 0; call < 3; call++) {
      takeSnapshot();
    }
    rule("no second snapshot starts while one is in progress")
        .did("takeSnapshot three times; the future of engine.save is still pending")
        .expect(1, "call of engine.save")
        .got(engine.saves.size());
  }

  @Test
  void snapshot_isRegisteredByTheThreadThatCompletesIt() throws IOException {
    start();
    saveThrough(40);
    SnapshotInfo latest = machine.getLatestSnapshot();
    rule("a snapshot is registered by the thread that completes it, which purges the log next")
        .did("takeSnapshot", "the engine completes the future with entry 40 of term 2")
        .expect("(t:2, i:40)", "the newest snapshot when complete() returns")
        .got(latest == null ? "none" : latest.getTermIndex().toString());
  }

  @Test
  void nextSnapshot_waitsUntilTheFileIsRegistered() throws IOException {
    start();
    startSnapshot();
    Thread ratis = Thread.ofPlatform().daemon().unstarted(machine::takeSnapshot);
    var saves = new AtomicInteger(1);
    // Registering the file reads its position.
    Runnable interrupt =
        () -> {
          if (engine.hasUnregisteredFile() && ratis.getState() == Thread.State.NEW) {
            Interleaving.advance(ratis);
            saves.set(engine.saves.size());
          }
        };
    engine.completeSave(
        40, Interleaving.intercept(TermIndex.class, TermIndex.valueOf(2, 40), interrupt));
    rule("the next snapshot starts only after the file is registered, or it would overwrite it")
        .did("takeSnapshot", "the engine completes it, and finishSnapshot starts to register it")
        .did("takeSnapshot on another thread")
        .expect(1, "call of engine.save")
        .got(saves.get());
  }

  @Test
  void failedSnapshot_allowsTheNextOne() throws IOException {
    start();
    startSnapshot();
    var check = rule("a snapshot that has failed allows the next one").did("takeSnapshot");
    engine.failSave();
    takeSnapshot();
    check.did("the engine's future fails", "takeSnapshot");
    check.expect(2, "calls of engine.save").got(engine.saves.size());
    engine.loseSave();
    takeSnapshot();
    check.did("SnapshotFiles.register throws", "takeSnapshot");
    check.expect(3, "calls of engine.save").got(engine.saves.size());
  }

  @Test
  void snapshotThatEndsBeforeSaveReturns_isHandledLikeAnyOther() throws IOException {
    start();
    engine.beforeReturn = () -> engine.completeSave(40);
    takeSnapshot();
    engine.beforeReturn = engine::failSave;
    takeSnapshot();
    long index = takeSnapshot();
    var check =
        rule("a snapshot may succeed or fail before engine.save returns")
            .did("takeSnapshot; engine.save returns a future completed at entry 40")
            .did("takeSnapshot twice; engine.save returns a failed future");
    check.expect(3, "calls of engine.save").got(engine.saves.size());
    check.expect(40L, "the last result of takeSnapshot").got(index);
  }
}
