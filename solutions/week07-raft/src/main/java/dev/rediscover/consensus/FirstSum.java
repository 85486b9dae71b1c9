package dev.rediscover.consensus;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/// A minimal replicated state machine: a running sum. Each server has one instance, and Ratis
/// applies the same entries to all of them, in the same order.
///
/// Thread: Ratis applies entries on one thread; any thread may read the sum.
final class FirstSum extends BaseStateMachine {
  private long sum;

  /// Ratis calls this once an entry is committed, that is, stored on a majority.
  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    var entry = transaction.getLogEntry();
    updateLastAppliedTermIndex(TermIndex.valueOf(entry));
    String text = entry.getStateMachineLogEntry().getLogData().toStringUtf8();
    return CompletableFuture.completedFuture(Message.valueOf("" + add(Long.parseLong(text))));
  }

  /// Exercise 8.0: applies a committed entry by adding its number to the sum.
  ///
  /// @return the new sum, which is the reply to the client
  synchronized long add(long number) {
    // exercise 8.0 begin: add the number and return the new sum
    sum += number;
    return sum;
    // exercise 8.0 end
  }

  synchronized long sum() {
    return sum;
  }
}
