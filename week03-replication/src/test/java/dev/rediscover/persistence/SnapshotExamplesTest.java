package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.store.Keyspace;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One small example for each method of a snapshot, so that the first failure names one method.
@Exercise(value = "3.5", points = 4)
@SmallTests
class SnapshotExamplesTest {
  private static final String START = "a has handle 1, handle 2 is free, c has handle 3";

  private final Keyspace keyspace = Keyspace.standalone();
  private final Notebook sink = new Notebook();

  private void set(String... keys) {
    for (String key : keys) {
      keyspace.put(Slice.of(key), Slice.of("1"));
    }
  }

  /// Begins a snapshot of a and c, between which handle 2 is free.
  private KeyspaceSnapshot begin() {
    set("a", "b", "c");
    keyspace.delete(Slice.of("b"));
    return new KeyspaceSnapshot(0, keyspace, sink);
  }

  @Test
  @SeeHint(1)
  void step_threeHandles() {
    lookAt(
        "KeyspaceSnapshot.step: advance next for every handle that you visit, up to and "
            + "including last, but write only a handle that has an entry. Return whether any "
            + "remain.");
    KeyspaceSnapshot snapshot = begin();
    var check = rule("step visits that many handles, and returns whether any remain").did(START);
    check.did("step(2)").expect(true).got(snapshot.step(2));
    check.expect(List.of("a"), "written").got(sink.order());
    check.did("step(2)").expect(false).got(snapshot.step(2));
    check.expect(List.of("a", "c"), "written").got(sink.order());
  }

  @Test
  @SeeHint(2)
  void changing_oneKeyTwice() {
    lookAt(
        "KeyspaceSnapshot.changing: write the entry unless its handle is marked in done, "
            + "and then mark it.");
    begin();
    var check =
        rule("an entry is written before its first change only").did(START, "SET c", "SET c");
    set("c", "c");
    check.expect(List.of("c"), "written").got(sink.order());
  }

  @Test
  @SeeHint(3)
  void added_reusedHandle() {
    lookAt(
        "KeyspaceSnapshot.added: mark the handle in done without writing it. Neither step nor"
            + " changing may write a handle that is marked or above last.");
    KeyspaceSnapshot snapshot = begin();
    var check =
        rule("a new key stays out of the snapshot")
            .did(
                START, "SET d, which gets handle 2", "SET e twice, which gets handle 4", "step(3)");
    set("d", "e", "e");
    snapshot.step(3);
    check.expect(List.of("a", "c"), "written").got(sink.order());
  }

  @Test
  @SeeHint(4)
  void clearing_fullSink() {
    lookAt(
        "KeyspaceSnapshot.clearing: write every remaining entry up to and including last."
            + " It needs its own loop, because step does nothing while the sink is full.");
    KeyspaceSnapshot snapshot = begin();
    sink.full = true;
    var check =
        rule("clearing writes all remaining entries").did(START, "the sink is full", "clearing()");
    snapshot.clearing();
    check.expect(List.of("a", "c"), "written").got(sink.order().stream().sorted().toList());
  }
}
