package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.persistence.Flush.NONE;
import static dev.rediscover.persistence.Flush.WRITE;
import static dev.rediscover.persistence.Flush.WRITE_AND_FSYNC;
import static dev.rediscover.persistence.FsyncPolicy.ALWAYS;
import static dev.rediscover.persistence.FsyncPolicy.EVERYSEC;
import static dev.rediscover.persistence.FsyncPolicy.NO;
import static dev.rediscover.persistence.LoggedNode.entry;

import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.NotDone;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/// Failures, the fsync policies and acknowledgments, with the test in the role of the disk thread.
@Exercise("3.1")
@SmallTests
class GroupCommitterTest {
  private final IOException error = new IOException("No space left on device");
  private final List<String> history = new ArrayList<>();
  private AofBuffer buffer;
  private GroupCommitter committer;
  private long now = LoggedNode.START_MILLIS;
  private boolean isLastStep;

  @BeforeEach
  void readStep(TestInfo test) {
    isLastStep = test.getTestMethod().orElseThrow().getAnnotation(Step.class).value() == 6;
  }

  private void open(FsyncPolicy policy) {
    open(policy, 0);
  }

  private void open(FsyncPolicy policy, long offset) {
    history.clear();
    history.add("the policy is " + policy + ", and all offsets are " + offset);
    buffer = new AofBuffer(new LogBuffer());
    buffer.appended = offset;
    buffer.taken = offset;
    buffer.written = offset;
    buffer.durable = offset;
    committer = new GroupCommitter(buffer, policy);
  }

  private void set() {
    history.add("SET a 1");
    buffer.append(0, entry("SET a 1"));
  }

  private void take() {
    history.add("a batch starts");
    buffer.take();
  }

  private void elapse(long millis) {
    history.add(millis + " ms pass");
    now += millis;
  }

  private void suspendFsync(boolean suspended) {
    history.add("fsyncSuspended = " + suspended);
    committer.fsyncSuspended = suspended;
  }

  private void changePolicy(FsyncPolicy policy) {
    history.add("the policy changes to " + policy);
    committer.policy = policy;
  }

  private void succeed(boolean durable) {
    history.add("finish: written true, durable " + durable + ", no error");
    try {
      committer.finish(now, true, durable, null);
    } catch (UnsupportedOperationException e) {
      if (isLastStep || NotDone.in(e).isEmpty()) {
        throw e;
      }
      // The earlier steps must pass while finish is still a placeholder.
      buffer.complete(true, durable);
    }
  }

  private void fail(boolean written, boolean durable) {
    history.add("finish: written " + written + ", durable " + durable + ", an error");
    committer.finish(now, written, durable, error);
  }

  private Check check(String rule) {
    return rule(rule).did(history.toArray(String[]::new));
  }

  private void expectRejects(String rule, boolean rejects) {
    check(rule).expect(rejects, "rejectsWrites()").got(committer.rejectsWrites());
    check("the server must stop exactly if it rejects writes under ALWAYS")
        .expect(rejects && committer.policy == ALWAYS, "mustStop()")
        .got(committer.mustStop());
  }

  private void expectCompleted(long written, long durable) {
    var check = check("finish passes every outcome on to the buffer");
    check.expect(false, "inFlight").got(buffer.inFlight);
    check.expect(written, "written").got(buffer.written);
    check.expect(durable, "durable").got(buffer.durable);
  }

  private void poll(String rule, Flush atLeast, Flush expected) {
    boolean wasInFlight = buffer.inFlight;
    history.add("poll(now, " + atLeast + ")");
    check(rule).expect(expected).got(committer.poll(now, atLeast));
    check("poll starts a batch exactly if its result is not NONE")
        .expect(wasInFlight || expected != NONE, "inFlight")
        .got(buffer.inFlight);
  }

  /// Polls, and lets the batch succeed at once.
  private void run(String rule, Flush expected) {
    poll(rule, NONE, expected);
    if (expected != NONE) {
      succeed(expected == WRITE_AND_FSYNC);
    }
  }

  private void expectNoBatch(String rule) {
    for (Flush atLeast : Flush.values()) {
      poll(rule, atLeast, NONE);
    }
  }

  @Test
  @Step(6)
  @SeeHint(10)
  void finish_withoutError_isNoFailure() {
    for (FsyncPolicy policy : FsyncPolicy.values()) {
      open(policy);
      expectRejects("a new log accepts writes", false);
      set();
      take();
      succeed(false);
      expectCompleted(50, 0);
      expectRejects("a batch that had no fsync and no error is a success", false);
      take();
      succeed(true);
      expectCompleted(50, 50);
      expectRejects("a durable batch is a success", false);
    }
  }

  @Test
  @Step(6)
  @SeeHint(10)
  void failedWrite_rejectsWritesUntilABatchSucceeds() {
    for (FsyncPolicy policy : List.of(EVERYSEC, NO)) {
      open(policy);
      set();
      for (int attempt = 1; attempt <= 2; attempt++) {
        elapse(100);
        take();
        var latest = new IOException("attempt " + attempt);
        history.add("finish: not written, with the error " + latest.getMessage());
        committer.finish(now, false, false, latest);
        expectCompleted(0, 0);
        check("finish records the latest error").expect(latest).got(committer.failure);
        check("finish records the latest error's time").expect(now).got(committer.failureMillis);
        expectRejects("writes are rejected after a failed batch", true);
      }
      take();
      succeed(false);
      check("a successful batch clears failure").expect(null).got(committer.failure);
      expectRejects("a successful retry repairs a failed write, even without an fsync", false);
    }
  }

  @Test
  @Step(6)
  @SeeHint(10)
  void failedFsync_isRepairedOnlyByARewrite() {
    for (long offset : new long[] {0, 3_000_000_000L}) {
      open(EVERYSEC, offset);
      take();
      fail(true, false);
      take();
      succeed(true);
      check("a successful batch clears failure").expect(null).got(committer.failure);
      expectRejects("a second fsync does not repair a failed one", true);
      changePolicy(ALWAYS);
      expectRejects("a change of policy does not repair a failed fsync", true);
      history.add("a rewrite resets failedFsyncOffset to -1");
      committer.failedFsyncOffset = -1;
      expectRejects("a rewrite repairs a failed fsync", false);
    }
  }

  @Test
  @Step(6)
  @SeeHint(10)
  void failedFsync_recordsTheEndOfItsBatch() {
    open(EVERYSEC);
    set();
    String rule = "failedFsyncOffset is the end of the latest batch whose fsync failed";
    for (long end : new long[] {50, 77}) {
      take();
      set();
      elapse(1000);
      fail(true, false);
      expectCompleted(end, 0);
      check(rule).expect(end).got(committer.failedFsyncOffset);
      check("finish records every error").expect(error).got(committer.failure);
      check("finish records the time of every error").expect(now).got(committer.failureMillis);
    }
    take();
    fail(false, false);
    check(rule).expect(77L).got(committer.failedFsyncOffset);
  }

  @Test
  @Step(6)
  @SeeHint(10)
  void errorAfterTheFsync_isNoFailedFsync() {
    open(EVERYSEC);
    set();
    take();
    fail(true, true);
    expectCompleted(50, 50);
    expectRejects("writes are rejected after any error", true);
    take();
    succeed(false);
    expectRejects("an error in a durable batch needs no rewrite", false);
  }

  @Test
  @Step(6)
  @SeeHint(10)
  void always_anyFailure_stopsTheServer() {
    for (boolean written : new boolean[] {false, true}) {
      open(ALWAYS);
      set();
      take();
      fail(written, false);
      expectRejects("writes are rejected after a failed batch", true);
      suspendFsync(true);
      expectRejects("suspending fsync does not excuse a failure", true);
    }
  }

  @Test
  @Step(6)
  @SeeHint(7)
  void start_takesABatch_andRecordsOnlyAnFsync() {
    open(NO);
    long first = now;
    for (boolean fsync : new boolean[] {true, false}) {
      set();
      history.add("start(" + now + ", " + fsync + ")");
      check("start returns what the disk thread must do")
          .expect(fsync ? WRITE_AND_FSYNC : WRITE)
          .got(committer.start(now, fsync));
      check("start takes a batch").expect(buffer.appended, "taken").got(buffer.taken);
      check("lastFsyncMillis is the start of the latest batch with an fsync")
          .expect(first)
          .got(committer.lastFsyncMillis);
      fail(false, false);
      elapse(10);
    }
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void always_fsyncsEveryBatch_oneAtATime() {
    open(ALWAYS, Integer.MAX_VALUE - 60L);
    set();
    poll("under ALWAYS, every batch has an fsync", NONE, WRITE_AND_FSYNC);
    set();
    set();
    expectNoBatch("no batch starts while another is in flight");
    succeed(true);
    run("the commands that arrived meanwhile share one fsync", WRITE_AND_FSYNC);
    run("no batch is needed when everything is durable", NONE);
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void everysec_countsFromTheStartOfTheLastFsync() {
    open(EVERYSEC);
    set();
    poll("the first write gets an fsync at once", NONE, WRITE_AND_FSYNC);
    elapse(400);
    succeed(true);
    elapse(599);
    set();
    run("within 1000 ms of the last fsync, commands are written at once but not synced", WRITE);
    run("no batch is needed until the next fsync is due", NONE);
    elapse(1);
    run("an fsync is due after 1000 ms, even without a new command", WRITE_AND_FSYNC);
    elapse(30 * 86_400_000L);
    run("no fsync is due when everything is durable", NONE);
    set();
    run("after an idle period of any length, a write is synced at once", WRITE_AND_FSYNC);
    set();
    run("each fsync restarts the interval", WRITE);
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void no_writesWithoutFsync() {
    open(NO, Integer.MAX_VALUE - 10L);
    set();
    run("under NO, a batch has no fsync", WRITE);
    elapse(60_000);
    run("under NO, written bytes need no further batch", NONE);
    changePolicy(ALWAYS);
    run("under ALWAYS, an fsync is due whenever a byte is not durable", WRITE_AND_FSYNC);
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void suspendedFsync_isMadeUpAfterwards() {
    for (FsyncPolicy policy : List.of(ALWAYS, EVERYSEC)) {
      open(policy);
      suspendFsync(true);
      set();
      run("poll follows activePolicy(), which is NO while fsync is suspended", WRITE);
      run("while fsync is suspended, written bytes need no further batch", NONE);
      suspendFsync(false);
      run("the policy applies again after the suspension", WRITE_AND_FSYNC);
    }
  }

  @Test
  @Step(4)
  @SeeHint(8)
  void atLeast_isALowerBound() {
    for (FsyncPolicy policy : FsyncPolicy.values()) {
      open(policy);
      poll("a batch starts whenever hasWriteToDo(atLeast), even in an idle log", WRITE, WRITE);
      succeed(false);
      suspendFsync(true);
      poll("atLeast overrides the policy and a suspension", WRITE_AND_FSYNC, WRITE_AND_FSYNC);
      check("every fsync restarts the interval").expect(now).got(committer.lastFsyncMillis);
    }
    open(ALWAYS);
    set();
    poll("atLeast does not cancel an fsync that is due", WRITE, WRITE_AND_FSYNC);
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void failedBatch_isRetriedAfterTheDelay() {
    open(EVERYSEC);
    set();
    take();
    fail(false, false);
    elapse(99);
    expectNoBatch("no batch starts within 100 ms of a failure");
    elapse(1);
    poll("the retry starts after 100 ms, and follows the policy", NONE, WRITE_AND_FSYNC);
    fail(false, false);
    expectNoBatch("each failure restarts the delay");
    elapse(100);
    run("a retry has an fsync only if one is due", WRITE);
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void failure_isRetriedWithNothingToWrite() {
    for (boolean durable : new boolean[] {true, false}) {
      open(NO);
      set();
      take();
      fail(true, durable);
      expectNoBatch("no batch starts within 100 ms of a failure");
      elapse(30 * 86_400_000L);
      run("a failure needs another batch, even an empty one", WRITE);
      run("the retries end when a batch succeeds", NONE);
      set();
      run("commands are still written, even while a rewrite is needed", WRITE);
    }
  }

  @Test
  @Step(6)
  @SeeHint(8)
  void always_afterAFailure_startsNoBatch() {
    for (boolean written : new boolean[] {false, true}) {
      open(ALWAYS);
      set();
      take();
      fail(written, false);
      elapse(60_000);
      expectNoBatch("no batch starts once the server must stop");
    }
  }

  @Test
  @Step(3)
  @SeeHint(5)
  void acknowledged_followsThePolicy() {
    for (FsyncPolicy policy : FsyncPolicy.values()) {
      open(policy, LargeFile.START);
      set();
      take();
      succeed(false);
      set();
      take();
      set();
      check("ALWAYS acknowledges durable bytes, and the other policies written bytes")
          .expect(LargeFile.START + (policy == ALWAYS ? 0 : 50))
          .got(acknowledged());
      suspendFsync(true);
      check("acknowledged follows activePolicy(), which is NO while fsync is suspended")
          .expect(LargeFile.START + 50)
          .got(acknowledged());
    }
  }

  /// A solution may also return `appended` unless the policy is ALWAYS, because [AppendLog]
  /// lowers that offset to `written`.
  private long acknowledged() {
    long offset = committer.acknowledged();
    boolean isLowered = committer.policy != ALWAYS && offset == committer.buffer.appended;
    return isLowered ? committer.buffer.written : offset;
  }

  @Test
  @Step(3)
  @SeeHint(6)
  void release_sendsEachAcknowledgedReplyOnce_inOrder() {
    Queue<HeldReply<String>> held = new ArrayDeque<>();
    held.add(new HeldReply<>(50, "a"));
    held.add(new HeldReply<>(50, "b"));
    held.add(new HeldReply<>(77, "c"));
    held.add(new HeldReply<>(3_000_000_000L, "d"));
    history.add("a and b wait for offset 50, c for 77, and d for 3 billion");
    expectReleased(held, 49);
    expectReleased(held, 50, "a", "b");
    expectReleased(held, 104, "c");
    expectReleased(held, Long.MAX_VALUE, "d");
    expectReleased(held, Long.MAX_VALUE);
  }

  @Test
  @Step(3)
  @SeeHint(6)
  void release_ofAWholeBatch_withholdsNoReply() {
    for (int count : new int[] {2, 5, 1_000}) {
      Queue<HeldReply<String>> held = new ArrayDeque<>();
      String[] replies = new String[count];
      for (int offset = 1; offset <= count; offset++) {
        replies[offset - 1] = "reply " + offset;
        held.add(new HeldReply<>(offset, replies[offset - 1]));
      }
      history.clear();
      history.add(count + " replies wait for the offsets 1 to " + count);
      expectReleased(held, count, replies);
    }
  }

  private void expectReleased(Queue<HeldReply<String>> held, long upTo, String... expected) {
    List<String> sent = new ArrayList<>();
    history.add("release up to " + upTo);
    GroupCommitter.release(held, upTo, sent::add);
    check("release removes and sends every reply whose offset is at most upTo, oldest first")
        .expect(List.of(expected))
        .got(sent);
  }
}
