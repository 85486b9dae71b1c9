package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The state machine writes snapshots where Ratis finds them.
@Exercise(value = "8.2", points = 5)
@Step(1)
@SeeHint(1)
class TakeSnapshotTest {
  private StoreFixture store;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    store = StoreFixture.withStorage(folder);
  }

  @Test
  void snapshot_needsAnAppliedEntry() throws IOException {
    var check =
        rule("before the first entry, takeSnapshot writes nothing and returns -1")
            .did("start", "takeSnapshot");
    check.expect(-1L).got(store.machine.takeSnapshot());
    try (Stream<Path> files = Files.list(store.snapshots())) {
      check.expect(List.of()).got(files.map(file -> file.getFileName().toString()).toList());
    }
    store.apply(0, "SET k 7");
    rule("log indexes start at 0, so entry 0 is enough for a snapshot")
        .did("entry 0: SET k 7", "takeSnapshot")
        .expect(0L)
        .got(store.machine.takeSnapshot());
  }

  @Test
  void snapshot_endsAtTheAppliedIndex() throws IOException {
    long index = (1L << 31) + 5;
    store.apply(index - 1, "SET k 7");
    store.machine.notifyTermIndexUpdated(4, index);
    String[] did = {"entry " + (index - 1) + ": SET k 7", "an internal entry of term 4 follows"};
    rule("takeSnapshot returns the applied index, which includes Ratis' internal entries")
        .did(did)
        .expect(index)
        .got(store.machine.takeSnapshot());
    rule("Ratis finds the snapshot, with its last term and index, through getStateMachineStorage")
        .did(did)
        .did("takeSnapshot", "getLatestSnapshot")
        .expect("(t:4, i:" + index + ")")
        .got(store.latestSnapshot());
    rule("taking a snapshot does not change the data")
        .did("SET k 7", "takeSnapshot", "GET k")
        .expect("+7")
        .got(store.query("GET k"));
  }

  @Test
  void failedWrite_reachesRatis() throws IOException {
    store.apply(7, "SET k 7");
    Files.createDirectories(store.snapshots().resolve("next"));
    rule("takeSnapshot throws if the file cannot be written, so that Ratis keeps the log")
        .did("entry 7: SET k 7", "SnapshotFiles.write fails during takeSnapshot")
        .expectThrown(IOException.class)
        .by(store.machine::takeSnapshot);
  }

  @Test
  void emptyStore_hasASnapshotToo() throws IOException {
    store.apply(1, "SET k 7");
    store.apply(2, "DEL k");
    rule("a store without keys still takes a snapshot, so that its log can be purged")
        .did("1: SET k 7", "2: DEL k", "takeSnapshot")
        .expect(2L)
        .got(store.machine.takeSnapshot());
  }
}
