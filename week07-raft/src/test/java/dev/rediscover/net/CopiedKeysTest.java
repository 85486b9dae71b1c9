package dev.rediscover.net;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.consensus.Place;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.resp.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// All keys of a node, in the file that you know from week 3.
@Exercise(value = "8.2", points = 3)
@Step(1)
@SeeHint(1)
class CopiedKeysTest {
  @TempDir Path folder;

  private static String run(NodeCopy copy, long index, String... command) {
    return runIn(0, copy, index, command);
  }

  private static String runIn(int database, NodeCopy copy, long index, String... command) {
    byte[] entry = AgreedCommand.of(1_000, database, Words.of(command), 0).entry();
    return new String(copy.apply(new Place(3, index), entry).join(), StandardCharsets.ISO_8859_1);
  }

  private static NodeCopy empty() throws IOException {
    var copy = new NodeCopy(() -> 1_000);
    copy.load(null);
    return copy;
  }

  @Test
  void snapshot_holdsAllKeys_andItsPlace() throws IOException {
    NodeCopy copy = empty();
    run(copy, 7, "SET", "grape", "414");
    run(copy, 9, "SET", "melon", "2", "PX", "5000");
    Path file = folder.resolve("next");
    rule("save completes with the last entry that the snapshot includes")
        .did("entry 7: SET grape 414", "entry 9: SET melon 2 PX 5000", "save")
        .expect(new Place(3, 9))
        .got(copy.save(file).join());
    NodeCopy other = empty();
    other.load(file);
    rule("loading a snapshot restores its keys and their TTLs")
        .did("another node loads the file", "PTTL melon")
        .expect(":5000\r\n")
        .got(run(other, 10, "PTTL", "melon"));
  }

  @Test
  @SeeHint(2)
  void snapshot_thatFails_saysSo() throws Exception {
    Path taken = Files.createDirectory(folder.resolve("next"));
    var check = rule("if the file cannot be written, the future of save completes exceptionally");
    check.did("save into a path that is a folder");
    CompletableFuture<String> end =
        empty()
            .save(taken)
            .handle(
                (_, failure) -> failure == null ? "completed normally" : "completed exceptionally");
    Poll.within(Poll.limit(1), end::isDone);
    check.expect("completed exceptionally").got(end.getNow("never completed"));
  }

  @Test
  @SeeHint(3)
  void copy_thatLoads_forgetsWhatItHad() throws IOException {
    NodeCopy full = empty();
    run(full, 7, "SET", "grape", "414");
    Path file = folder.resolve("next");
    full.save(file).join();
    NodeCopy behind = empty();
    run(behind, 2, "SET", "banana", "7");
    behind.load(file);
    rule("load replaces the old data, so a key that is not in the snapshot is gone")
        .did("a follower has banana", "it gets a snapshot that holds grape alone", "EXISTS banana")
        .expect(":0\r\n")
        .got(run(behind, 8, "EXISTS", "banana"));
    runIn(15, behind, 9, "SET", "banana", "7");
    behind.load(file);
    rule("load replaces the data of every database, including the last")
        .did("banana in database 15", "load the snapshot", "EXISTS banana")
        .expect(":0\r\n")
        .got(runIn(15, behind, 8, "EXISTS", "banana"));
  }

  @Test
  @SeeHint(3)
  void copy_thatBeginsWithNothing_isEmpty() throws IOException {
    NodeCopy copy = empty();
    run(copy, 2, "SET", "banana", "7");
    runIn(3, copy, 3, "SET", "grape", "414");
    copy.load(null);
    rule("load(null) empties every database")
        .did("banana in database 0, grape in database 3", "load(null)", "EXISTS both")
        .expect(":0\r\n:0\r\n")
        .got(run(copy, 4, "EXISTS", "banana") + runIn(3, copy, 5, "EXISTS", "grape"));
  }

  @Test
  void fileAndIndex_areFromTheSameMoment() throws IOException {
    NodeCopy copy = empty();
    Path file = folder.resolve("next");
    run(copy, 1, "INCR", "hits");
    var saving = new ArrayList<CompletableFuture<Place>>();
    // Holding the lock makes the second INCR overtake any work that save leaves to another thread.
    copy.node()
        .inside(() -> {
          saving.add(copy.save(file));
          run(copy, 2, "INCR", "hits");
        });
    long index = saving.getFirst().join().index();
    NodeCopy other = empty();
    other.load(file);
    rule("a snapshot contains exactly the entries up to the index that save reports")
        .did(
            "entry 1: INCR hits",
            "save",
            "entry 2: INCR hits",
            "save reports index " + index,
            "another node loads the file: GET hits")
        .expect("$1\r\n" + index + "\r\n")
        .got(run(other, 3, "GET", "hits"));
  }

  @Test
  @SeeHint(3)
  void truncatedSnapshot_failsToLoad() throws IOException {
    NodeCopy copy = empty();
    run(copy, 7, "SET", "grape", "x".repeat(10));
    Path file = folder.resolve("next");
    copy.save(file).join();
    byte[] bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length - 12));
    rule("a truncated snapshot fails to load, instead of leaving the node with partial data")
        .did("save", "cut the last 12 bytes off the file", "load")
        .expectThrown(IOException.class)
        .by(() -> load(file));
    rule("a missing snapshot file fails to load: only null means that there is no snapshot")
        .did("load a path that does not exist")
        .expectThrown(IOException.class)
        .by(() -> load(folder.resolve("missing")));
  }

  private static String load(Path file) throws IOException {
    empty().load(file);
    return "load returned normally";
  }

  @Test
  void entriesAroundTheLock_doNotSeparateFileAndIndex() throws IOException {
    var lock = new ContendedLock();
    NodeCopy copy = empty();
    GivenField.write(copy.node(), "lock", lock);
    var applied = new AtomicLong();
    Runnable nextEntry = () -> run(copy, applied.incrementAndGet(), "INCR", "hits");
    nextEntry.run();
    lock.rival = nextEntry;
    Path file = folder.resolve("next");
    long index = copy.save(file).join().index();
    NodeCopy other = empty();
    other.load(file);

    rule("save reads last and writes the file without releasing the store's lock in between")
        .did(
            "every entry is INCR hits",
            "save; an entry is applied just before it takes the lock, and one after it unlocks",
            "save reports index " + index,
            "another node loads the file: GET hits")
        .expect("$1\r\n" + index + "\r\n")
        .got(run(other, 100, "GET", "hits"));
  }

  @Test
  void everySave_writesTheCurrentData_evenIfEmptyOrUnchanged() throws IOException {
    NodeCopy other = empty();
    var copy = new NodeCopy(() -> 1_000);
    var check = rule("save always writes the current data, and load replaces all data with it");
    long index = 0;
    long otherIndex = 10;
    // Columns: the next entry, if any, the file's name, and the number of keys.
    for (String[] row :
        new String[][] {
          {"", "first", "0"},
          {"SET grape 414", "first", "1"},
          {"", "second", "1"},
          {"DEL grape", "second", "0"}
        }) {
      if (!row[0].isEmpty()) {
        runIn(15, copy, ++index, row[0].split(" ", -1));
        check.did("entry " + index + " in database 15: " + row[0]);
      }
      Path file = folder.resolve(row[1]);
      check
          .did("save to the file " + row[1])
          .expect(index, "the reported index")
          .got(copy.save(file).exceptionally(_ -> new Place(0, -1)).join().index());
      check.expect(true, "the file exists").got(Files.exists(file));
      runIn(15, other, ++otherIndex, "SET", "banana", "7");
      other.load(file);
      check
          .did("a node that has banana loads the file: EXISTS grape banana")
          .expect(":" + row[2] + "\r\n")
          .got(runIn(15, other, ++otherIndex, "EXISTS", "grape", "banana"));
    }
  }

  @Test
  @SeeHint(3)
  void loadedKeys_areReplaced_evenIfNoEntryWasApplied() throws IOException {
    NodeCopy copy = empty();
    run(copy, 1, "SET", "grape", "414");
    Path file = folder.resolve("next");
    copy.save(file).join();
    NodeCopy other = empty();
    other.load(file);
    other.load(null);
    rule("load also removes the keys that came from an earlier snapshot")
        .did("a new node loads a snapshot with grape", "load(null)", "EXISTS grape")
        .expect(":0\r\n")
        .got(run(other, 1, "EXISTS", "grape"));
  }

  @Test
  @SeeHint(3)
  void snapshotTruncatedToAnyLength_failsToLoad() throws IOException {
    NodeCopy copy = empty();
    run(copy, 1, "SET", "grape", "414");
    Path file = folder.resolve("next");
    copy.save(file).join();
    byte[] bytes = Files.readAllBytes(file);
    for (int length : new int[] {0, 4, 9, bytes.length - 1}) {
      Files.write(file, Arrays.copyOf(bytes, length));
      rule("a truncated snapshot fails to load, however much of it is left")
          .did("save", "keep the first " + length + " bytes of the file", "load")
          .expectThrown(IOException.class)
          .by(() -> load(file));
    }
  }
}
