package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/// What a majority has goes to the copy: all of it, once, and in order.
@Exercise(value = "8.6", points = 3)
@SeeHint(3)
class CommittedEntriesTest {
  private final NotedCopy copy = new NotedCopy();
  private final CopyMachine machine = new CopyMachine(copy, copy);

  /// Ratis says that an entry is committed.
  private CompletableFuture<Message> committed(long term, long index, String text) {
    return committed(term, index, ByteString.copyFromUtf8(text));
  }

  private CompletableFuture<Message> committed(long term, long index, ByteString bytes) {
    TransactionContext transaction = RatisArguments.transaction(machine, term, index, bytes);
    return copy.guard.call("applyTransaction", () -> machine.applyTransaction(transaction));
  }

  @Test
  void entries_goToTheCopy_withTheirPlaces() {
    committed(1, 4, "grape");
    committed(2, 6, "melon");
    rule("Copy.apply receives each committed entry once, in order, with its term and index")
        .did("entry 4 of term 1: grape", "entry 6 of term 2: melon")
        .expect(List.of("1/4 grape", "2/6 melon"))
        .got(copy.taken);
  }

  @Test
  void client_hearsTheCopysAnswer_onceItIsThere() {
    CompletableFuture<Message> reply = committed(1, 4, "grape");
    rule("the reply is not complete until the state machine has applied the entry")
        .did("the entry is committed; the future of Copy.apply is still pending")
        .expect(false)
        .got(reply.isDone());
    copy.answer(0, "done");
    rule("the client's reply is the result of Copy.apply")
        .did("the future of Copy.apply completes with: done")
        .expect("done")
        .got(reply.getNow(Message.valueOf("nothing")).getContent().toStringUtf8());
  }

  @Test
  @SeeHint(4)
  void place_isNoted_beforeTheCopyIsDone() {
    committed(1, 4, "grape");
    rule("the applied index is updated before applyTransaction returns, not in a callback")
        .did("entry 4 of term 1 is committed; the future of Copy.apply is still pending")
        .expect("(t:1, i:4)")
        .got(String.valueOf(machine.getLastAppliedTermIndex()));
  }

  @Test
  void failure_reachesTheClient() {
    CompletableFuture<Message> reply = committed(1, 4, "grape");
    copy.answers.getFirst().completeExceptionally(new IllegalStateException("out of memory"));
    rule("if the future of Copy.apply fails, the reply fails too")
        .did("entry 4 is committed", "the future of Copy.apply completes exceptionally")
        .expect(true, "the reply has completed exceptionally")
        .got(reply.isCompletedExceptionally());
  }

  @Test
  void entryAndReply_arePassedOnUnchanged() {
    byte[] bytes = {0, -1, -128};
    long index = (1L << 31) + 5;
    CompletableFuture<Message> reply = committed(1, index, ByteString.copyFrom(bytes));
    rule("the index is passed to Copy.apply as a long")
        .did("entry " + index + " of term 1 is committed")
        .expect("1/" + index)
        .got(copy.taken.getFirst().split(" ")[0]);
    rule("an entry is binary data and reaches Copy.apply unchanged")
        .did("the entry's bytes are 00 ff 80")
        .expect(bytes)
        .got(copy.lastEntry);
    copy.answers.getFirst().complete(bytes);
    rule("a reply is binary data and reaches the client unchanged")
        .did("the future of Copy.apply completes with the bytes 00 ff 80")
        .expect(bytes)
        .got(reply.getNow(Message.EMPTY).getContent().toByteArray());
  }

  @Test
  @SeeHint(4)
  void everyEntry_isPassedOnAndRecorded_byTheCallingThread() {
    for (int index : new int[] {4, 5, 7}) {
      CompletableFuture<Message> unused = committed(2, index, index == 7 ? "" : "grape");
      String did =
          "entry " + index + " of term 2 is committed" + (index == 7 ? ", with no bytes" : "");
      rule("Copy.apply runs on the thread that calls applyTransaction")
          .did(did)
          .expect(true, "the same thread")
          .got(copy.appliedOnCallingThread);
      rule("the applied index includes each entry when applyTransaction returns")
          .did(did)
          .expect("(t:2, i:" + index + ")")
          .got(String.valueOf(machine.getLastAppliedTermIndex()));
      copy.appliedOnCallingThread = false;
    }
  }

  @Test
  void immediateOutcome_isPassedOn_whileAnEarlierEntryIsPending() {
    CompletableFuture<Message> unused = committed(1, 0, "grape");
    int index = 0;
    for (String outcome : List.of("done", "failure", "", "-ERR")) {
      copy.duringApply =
          outcome.equals("failure")
              ? () -> copy.answers.getLast().completeExceptionally(new IllegalStateException())
              : () -> copy.answer(copy.answers.size() - 1, outcome);
      CompletableFuture<String> reply =
          committed(1, ++index, "grape")
              .handle(
                  (it, failure) -> failure == null ? it.getContent().toStringUtf8() : "failure");
      var check =
          rule("each entry is applied once and recorded, and its reply follows its own future")
              .did(
                  "entry 0 is still pending",
                  "entry " + index + ": Copy.apply finishes immediately with '" + outcome + "'");
      check.expect(outcome, "the reply").got(reply.getNow("still pending"));
      check.expect(index + 1, "calls of Copy.apply").got(copy.taken.size());
      check
          .expect("(t:1, i:" + index + ")", "the applied index")
          .got(String.valueOf(machine.getLastAppliedTermIndex()));
    }
  }
}
