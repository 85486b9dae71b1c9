package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.persistence.LoggedNode.entry;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Commands move through the buffer once and in order, and the four offsets follow them.
@Exercise("3.1")
@SmallTests
@Step(2)
class AofBufferTest {
  private final AofBuffer buffer = new AofBuffer(new LogBuffer());
  private final List<String> history = new ArrayList<>();

  private void set(int database, String key) {
    history.add("SET " + key + " 1 in database " + database);
    buffer.append(database, entry("SET " + key + " 1"));
  }

  private void take() {
    history.add("take()");
    buffer.take();
  }

  private void complete(boolean written, boolean durable) {
    history.add("complete(" + written + ", " + durable + ")");
    buffer.complete(written, durable);
  }

  private void switchFile() {
    history.add("switchFile()");
    buffer.switchFile();
  }

  private Check check(String rule) {
    return rule(rule).did(history.toArray(String[]::new));
  }

  private void expectBatch(String rule, String... commands) {
    check(rule)
        .expect(List.of(commands), "in the batch")
        .got(LoggedNode.lines(Arrays.copyOf(buffer.batch.bytes(), buffer.batch.length())));
  }

  private void expectOffsets(String rule, long appended, long taken, long written, long durable) {
    check(rule)
        .expect(List.of(appended, taken, written, durable), "appended, taken, written, durable")
        .got(List.of(buffer.appended, buffer.taken, buffer.written, buffer.durable));
  }

  @Test
  @SeeHint(2)
  void append_selectsWhenTheDatabaseChanges() {
    set(0, "a");
    set(0, "b");
    set(12, "c");
    set(0, "d");
    take();
    expectBatch(
        "a SELECT precedes a command exactly when its database is not the selected one",
        "SELECT 0",
        "SET a 1",
        "SET b 1",
        "SELECT 12",
        "SET c 1",
        "SELECT 0",
        "SET d 1");
    expectOffsets(
        "offsets count every byte, and SELECT 12 is longer than SELECT 0", 178, 178, 0, 0);
  }

  @Test
  @SeeHint(2)
  void annotate_addsOnlyItsBytes() {
    for (String key : List.of("a", "b")) {
      history.add("the annotation #x");
      buffer.annotate(Slice.of("#x\r\n"));
      set(3, key);
    }
    check("an annotation is buffered as it is, and does not affect the selected database")
        .expect("#x\r\n" + entry("SELECT 3") + entry("SET a 1") + "#x\r\n" + entry("SET b 1"))
        .got(new String(buffer.pending.bytes(), 0, buffer.pending.length(), ISO_8859_1));
    expectOffsets("appended counts annotations too", 85, 0, 0, 0);
  }

  @Test
  @SeeHint(4)
  void entriesDuringABatch_formTheNextOne() {
    set(0, "a");
    take();
    set(0, "b");
    set(0, "c");
    expectBatch("a batch does not change while it is in flight", "SELECT 0", "SET a 1");
    complete(true, true);
    expectOffsets("a batch ends at taken, before the commands that came later", 104, 50, 50, 50);
    take();
    expectBatch("the next batch holds exactly the later commands", "SET b 1", "SET c 1");
    complete(true, true);
    expectOffsets("one fsync makes the whole batch durable", 104, 104, 104, 104);
  }

  @Test
  @SeeHint(4)
  void batchWithoutFsync_becomesDurableWithALaterOne() {
    set(0, "a");
    take();
    complete(true, false);
    expectOffsets("a batch without a successful fsync is written but not durable", 50, 50, 50, 0);
    take();
    expectBatch("a batch that was written is not written again");
    complete(true, true);
    expectOffsets("the fsync of an empty batch covers all earlier batches", 50, 50, 50, 50);
  }

  @Test
  @SeeHint(4)
  void failedWrite_isRetriedBeforeNewerEntries() {
    set(0, "a");
    take();
    complete(false, false);
    expectOffsets("a failed write changes no offset", 50, 50, 0, 0);
    check("a failed batch ends too").expect(false, "inFlight").got(buffer.inFlight);
    set(0, "b");
    take();
    expectBatch("unwritten bytes stay in front of newer ones", "SELECT 0", "SET a 1", "SET b 1");
    complete(true, false);
    expectOffsets("a retry counts each byte once", 77, 77, 77, 0);
  }

  @Test
  @SeeHint(3)
  void take_allowsOneBatchInFlight() {
    take();
    check("an empty batch is in flight too").expect(true, "inFlight").got(buffer.inFlight);
    set(0, "a");
    expectRejected("only one batch is in flight at a time", "take()", buffer::take);
    expectOffsets("a rejected call changes nothing", 50, 0, 0, 0);
    complete(true, false);
    check("complete ends the batch").expect(false, "inFlight").got(buffer.inFlight);
  }

  @Test
  @SeeHint(3)
  void switchFile_splitsTheBatches_andSelectsAgain() {
    for (int database : new int[] {0, 3}) {
      set(database, "a");
      switchFile();
      set(database, "b");
      take();
      expectBatch("a batch stops at fileEnd", "SELECT " + database, "SET a 1");
      complete(true, true);
      take();
      expectBatch("no byte after fileEnd is taken until the given code resets it");
      complete(true, true);
      history.add("the old file is closed, and fileEnd is reset");
      buffer.fileEnd = Long.MAX_VALUE;
      take();
      expectBatch("a new file starts with a SELECT", "SELECT " + database, "SET b 1");
      complete(true, true);
    }
    expectOffsets("offsets continue across files", 200, 200, 200, 200);
  }

  @Test
  @SeeHint(3)
  void switchFile_duringABatch_endsAfterAllAppendedBytes() {
    set(0, "a");
    take();
    set(0, "b");
    switchFile();
    check("the old file gets the batch in flight and all pending bytes")
        .expect(77L, "fileEnd")
        .got(buffer.fileEnd);
    set(0, "c");
    complete(true, true);
    take();
    expectBatch("a batch stops at fileEnd", "SET b 1");
  }

  @Test
  @SeeHint(3)
  void switchFile_allowsOneSwitchAtATime() {
    switchFile();
    set(0, "a");
    expectRejected("only one file switch is in progress", "switchFile()", buffer::switchFile);
    check("a rejected call changes nothing").expect(0L, "fileEnd").got(buffer.fileEnd);
    set(0, "b");
    expectOffsets("a rejected call keeps the selected database", 77, 0, 0, 0);
  }

  @Test
  @SeeHint(4)
  void offsets_have64Bits() {
    long start = LargeFile.START;
    history.add("all offsets are " + start);
    buffer.appended = start;
    buffer.taken = start;
    buffer.written = start;
    buffer.durable = start;
    set(0, "a");
    take();
    complete(true, true);
    set(0, "b");
    switchFile();
    set(0, "c");
    take();
    expectOffsets("offsets need 64 bits", start + 127, start + 77, start + 50, start + 50);
  }

  private void expectRejected(String rule, String name, Runnable call) {
    history.add(name);
    check(rule)
        .expectThrown(IllegalStateException.class)
        .by(() -> {
          call.run();
          return "a normal return";
        });
  }
}
