package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Records what [ReplyRounds] asks of Raft, and reports each outcome when the test says so.
final class ScriptedRaft implements ReplyRounds.Raft {
  static final String APPEND = "append";
  static final String CONFIRM = "confirmLeadership";
  static final String STEP_DOWN = "stepDown";

  /// The names of the methods that were called, in order.
  final List<String> calls = new ArrayList<>();

  private final List<Consumer<Boolean>> callbacks = new ArrayList<>();

  @Override
  public void append(Consumer<Boolean> done) {
    calls.add(APPEND);
    callbacks.add(done);
  }

  @Override
  public void confirmLeadership(Consumer<Boolean> done) {
    calls.add(CONFIRM);
    callbacks.add(done);
  }

  @Override
  public void stepDown() {
    calls.add(STEP_DOWN);
  }

  /// Reports the outcome of a round's request.
  void report(long round, boolean succeeded) {
    rule("every round makes one request: append or confirmLeadership")
        .did("Raft is about to answer the request of round " + round)
        .expectThat("at least " + round, Integer.class, requests -> requests >= round)
        .measured(callbacks.size(), "requests");
    callbacks.get((int) round - 1).accept(succeeded);
  }
}
