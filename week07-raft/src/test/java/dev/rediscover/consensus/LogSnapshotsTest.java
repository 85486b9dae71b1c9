package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.storage.RaftStorage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Files that take the place of a log's beginning.
@Exercise(value = "8.6", points = 3)
@Step(2)
@SeeHint(5)
class LogSnapshotsTest {
  @TempDir Path folder;

  private final NotedCopy copy = new NotedCopy();
  private final CopyMachine machine = new CopyMachine(copy, copy);

  /// Where Ratis lets a state machine keep its files.
  private RaftStorage storage() {
    return RatisArguments.storage(folder);
  }

  private long takeSnapshot() {
    return copy.guard.call("takeSnapshot", machine::takeSnapshot);
  }

  @Test
  @SeeHint(4)
  void firstStart_beginsWithNothing() throws IOException {
    machine.begin(storage());
    rule("without a snapshot, the state machine is still reset, by Copy.load(null)")
        .did("the very first start")
        .expect("Copy.load(null)")
        .got(copy.loaded);
  }

  @Test
  void snapshot_countsOnceItIsWhole() throws IOException {
    machine.begin(storage());
    rule("takeSnapshot returns -1 until a snapshot is complete")
        .did("takeSnapshot; the future of Copy.save is still pending")
        .expect(-1L)
        .got(takeSnapshot());
    copy.saved("grape 414", new Place(2, 40));
    rule("takeSnapshot returns the last index of the newest complete snapshot")
        .did("the snapshot completes at index 40, term 2", "takeSnapshot")
        .expect(40L)
        .got(takeSnapshot());
    copy.saved("grape 415", new Place(2, 51));
    rule("takeSnapshot returns the last index of the newest complete snapshot")
        .did("the second snapshot completes at index 51", "takeSnapshot")
        .expect(51L)
        .got(takeSnapshot());
  }

  @Test
  void snapshots_areTakenOneAtATime() throws IOException {
    machine.begin(storage());
    takeSnapshot();
    takeSnapshot();
    rule("no second snapshot starts while one is in progress")
        .did("takeSnapshot", "takeSnapshot again")
        .expect(1)
        .got(copy.saves.size());
    copy.saves.getLast().completeExceptionally(new IOException("the disk is full"));
    takeSnapshot();
    rule("a failed snapshot does not prevent the next one")
        .did("the disk is full", "takeSnapshot")
        .expect(2)
        .got(copy.saves.size());
  }

  @Test
  @SeeHint(4)
  void restart_beginsWithTheNewestSnapshot_andItsPlace() throws IOException {
    machine.begin(storage());
    takeSnapshot();
    copy.saved("grape 414", new Place(2, 40));
    takeSnapshot();
    copy.saved("grape 415", new Place(2, 51));
    var again = new NotedCopy();
    var restarted = new CopyMachine(again, again);
    restarted.begin(storage());
    rule("after a restart, Copy.load receives the newest snapshot")
        .did("snapshots up to the entries 40 and 51", "restart")
        .expect("grape 415")
        .got(again.loaded);
    rule("after loading a snapshot, Ratis' applied index is the snapshot's last entry")
        .did("which entry was applied last?")
        .expect("(t:2, i:51)")
        .got(String.valueOf(restarted.getLastAppliedTermIndex()));
  }

  @Test
  @SeeHint(4)
  void snapshotWithoutAReadableSum_isNotTakenForNone() throws IOException {
    machine.begin(storage());
    takeSnapshot();
    copy.saved("grape 414", new Place(2, 40));
    Path sum = folder.resolve("sm").resolve("snapshot.2_40.md5");
    Files.writeString(sum, "");
    var again = new NotedCopy();
    String end;
    try {
      new CopyMachine(again, again).begin(storage());
      end = "started with " + again.loaded;
    } catch (IOException refused) {
      end = "IOException";
    }
    rule("a snapshot with an unreadable checksum fails the start instead of being ignored")
        .did("a snapshot up to entry 40", "its checksum file is emptied", "restart")
        .expect("IOException")
        .got(end);
  }

  @Test
  void failedSnapshot_leavesThePreviousOneInPlace() throws IOException {
    long index = (1L << 31) + 5;
    machine.begin(storage());
    takeSnapshot();
    copy.saved("grape 414", new Place(2, index));
    rule("takeSnapshot returns the last index of the newest complete snapshot, as a long")
        .did("a snapshot completes at index " + index, "takeSnapshot")
        .expect(index)
        .got(takeSnapshot());
    rule("takeSnapshot returns that index even while another snapshot is in progress")
        .did("the second snapshot is still pending", "takeSnapshot")
        .expect(index)
        .got(takeSnapshot());
    copy.saves.getLast().completeExceptionally(new IOException("the disk is full"));
    rule("after a failed snapshot, the previous one is still the newest")
        .did("the second snapshot fails", "takeSnapshot")
        .expect(index)
        .got(takeSnapshot());
  }

  @Test
  @SeeHint(4)
  void snapshotThatCannotBeLoaded_failsTheStart() throws IOException {
    machine.begin(storage());
    takeSnapshot();
    copy.saved("grape 414", new Place(2, 40));
    var again = new NotedCopy();
    again.loadFailure = new IOException("the file is truncated");
    rule("if Copy.load fails, its IOException reaches Ratis and the node does not start")
        .did("a snapshot through index 40", "restart", "Copy.load throws IOException")
        .expectThrown(IOException.class)
        .by(() -> {
          new CopyMachine(again, again).begin(storage());
          return "the node started";
        });
  }

  @Test
  void snapshotThatEndsAtOnce_doesNotPreventTheNextOne() throws IOException {
    machine.begin(storage());
    copy.savedAtOnce = new Place(2, 40);
    takeSnapshot();
    copy.saveFailure = new IOException("the disk is full");
    takeSnapshot();
    takeSnapshot();
    rule("Copy.save may finish before it returns, so isSaving must be set before it is called")
        .did(
            "takeSnapshot; Copy.save returns a completed future",
            "takeSnapshot twice more; Copy.save returns a failed future",
            "how many snapshots were started?")
        .expect(3)
        .got(copy.saves.size());
  }

  @Test
  void skippedCall_leavesTheSnapshotInProgress() throws IOException {
    machine.begin(storage());
    for (int call = 0; call < 3; call++) {
      takeSnapshot();
    }
    rule("a snapshot is in progress until its outcome is reported to saved")
        .did("takeSnapshot three times; the future of Copy.save is still pending")
        .expect(1, "snapshot started")
        .got(copy.saves.size());
  }

  @Test
  void snapshotThatEndsAtOnce_isRegistered_andCountsAfterARestart() throws IOException {
    machine.begin(storage());
    copy.savedAtOnce = new Place(2, 40);
    takeSnapshot();
    copy.savedAtOnce = null;
    var restarted = new CopyMachine(copy, copy);
    restarted.begin(storage());
    rule("takeSnapshot returns the last index of the newest complete snapshot")
        .did(
            "takeSnapshot; Copy.save completes at index 40 before it returns",
            "restart",
            "takeSnapshot")
        .expect(40L)
        .got(copy.guard.call("takeSnapshot", restarted::takeSnapshot));
  }

  @Test
  void newestIndex_isReturned_afterImmediateAndLateOutcomes() throws IOException {
    machine.begin(storage());
    var check = rule("takeSnapshot returns the last index of the newest complete snapshot");
    var full = new IOException("the disk is full");
    long newest = -1;
    int started = 0;
    for (String outcome :
        List.of(
            "fails immediately",
            "succeeds immediately",
            "succeeds immediately",
            "fails later",
            "succeeds later",
            "fails immediately",
            "succeeds immediately")) {
      var place = new Place(2, newest + 1);
      copy.saveFailure = outcome.equals("fails immediately") ? full : null;
      copy.savedAtOnce = outcome.equals("succeeds immediately") ? place : null;
      long before = newest;
      if (copy.savedAtOnce != null) {
        newest++;
      }
      // A snapshot that completes during the call may count now, or from the next call on.
      long after = newest;
      String allowed = before == after ? String.valueOf(after) : before + " or " + after;
      check
          .did("takeSnapshot; Copy.save through index " + place.index() + " " + outcome)
          .expectThat(allowed, Long.class, index -> index == before || index == after)
          .got(takeSnapshot());
      check.expect(++started, "snapshots started").got(copy.saves.size());
      if (outcome.equals("succeeds later")) {
        copy.saved("grape 414", place);
        newest++;
      } else if (outcome.equals("fails later")) {
        copy.saves.getLast().completeExceptionally(full);
      }
    }
  }

  @Test
  @SeeHint(4)
  void runningStateMachine_isResetByEveryLoad() throws IOException {
    machine.begin(storage());
    takeSnapshot();
    var check = rule("load always resets the state machine and the applied index to the snapshot");
    for (int index : new int[] {0, 40}) {
      copy.saved("grape " + index, new Place(2, index));
      check.did("a snapshot completes at index " + index);
      int started = copy.saves.size();
      for (int load = 0; load < 2; load++) {
        copy.loaded = "Copy.load was not called";
        machine.begin(storage());
        check.did("load").expect("grape " + index).got(copy.loaded);
        check
            .expect("(t:2, i:" + index + ")", "the applied index")
            .got(String.valueOf(machine.getLastAppliedTermIndex()));
        takeSnapshot();
        check.did("takeSnapshot");
        rule("takeSnapshot starts a snapshot unless one is in progress, even without new entries")
            .did(
                "load the snapshot through index "
                    + index
                    + " and takeSnapshot, round "
                    + (load + 1))
            .expect(1, "snapshot started")
            .got(copy.saves.size() - started);
      }
    }
  }

  @Test
  @SeeHint(4)
  void snapshot_isLoadedByOneCall() throws IOException {
    machine.begin(storage());
    takeSnapshot();
    copy.saved("grape 414", new Place(2, 40));
    copy.loads.clear();
    machine.begin(storage());
    rule("load calls Copy.load once, because a running node would serve reads between two calls")
        .did("a snapshot with grape 414", "load")
        .expect(List.of("grape 414"))
        .got(copy.loads);
  }

  @Test
  void snapshot_isRegisteredByTheThreadThatCompletesIt() throws IOException {
    machine.begin(storage());
    takeSnapshot();
    copy.saved("grape 414", new Place(2, 40));
    rule("saved runs on the thread that completes the future, which purges the log next")
        .did("takeSnapshot", "the future of Copy.save completes at index 40")
        .expect(true, "the snapshot is registered when complete() returns")
        .got(machine.getLatestSnapshot() != null);
  }

  @Test
  @SeeHint(4)
  void failedResetWithoutASnapshot_failsTheStart() throws IOException {
    machine.begin(storage());
    copy.loadFailure = new IOException("the store cannot be reset");
    rule("an IOException from Copy.load reaches the caller, even without a snapshot")
        .did("restart without a snapshot", "Copy.load(null) throws IOException")
        .expectThrown(IOException.class)
        .by(() -> {
          new CopyMachine(copy, copy).begin(storage());
          return "the node started";
        });
  }

  @Test
  @SeeHint(4)
  void load_movesTheAppliedIndexBackToTheSnapshot() throws IOException {
    machine.begin(storage());
    machine.notifyTermIndexUpdated(7, 38);
    takeSnapshot();
    copy.saved("grape 414", new Place(7, 40));
    for (int term : new int[] {7, 8}) {
      machine.notifyTermIndexUpdated(term, 45);
      var check =
          rule("the snapshot's last entry counts, even if later entries have been applied")
              .did("a snapshot through entry 40 of term 7")
              .did("entry 45 of term " + term + " is applied");
      check.did("takeSnapshot").expect(40L).got(takeSnapshot());
      copy.loaded = "Copy.load was not called";
      String applied;
      try {
        machine.begin(storage());
        applied = String.valueOf(machine.getLastAppliedTermIndex());
      } catch (IllegalStateException rejected) {
        applied = rejected.toString();
      }
      check.did("load").expect("(t:7, i:40)", "the applied index").got(applied);
      check.expect("grape 414", "the loaded data").got(copy.loaded);
    }
  }
}
