package dev.rediscover.raftnode;

import dev.rediscover.raftnode.AbstractRaft.Role;
import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Parameters;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Shown;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.raft.HostedNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Adds reads to the run of 7.6, and fails in the step that serves a stale one.
final class ReadScenario extends PreVoteScenario {
  private static final String FRESH =
      "no stale read: a read sees every entry that any node had applied when it arrived";
  private static final String ONE_ANSWER = "a node answers only waiting reads, each once";
  private static final String SERVES = "a node rejects a read only if it is not the leader";
  private static final String ANSWERS = "after all faults heal, no read is still waiting";
  private static final int READS_PER_NODE = 60;
  private static final int DRIFT_PERCENT = 20;

  private record Read() implements Shown {
    @Override
    public String shown() {
      return "read";
    }
  }

  private record Waiting(int node, long requiredIndex) {}

  private final RecordedReads reads;
  private final Map<Long, Waiting> waiting = new HashMap<>();
  private long highestApplied;

  ReadScenario() {
    this(new RecordedReads());
  }

  private ReadScenario(RecordedReads reads) {
    super("7.8", new RecordedNetwork(), (env, network) -> new ReadIndexRaft(env, network, reads));
    this.reads = reads;
  }

  @Override
  public int nodes(Parameters parameters) {
    if (parameters.flip("leases")) {
      reads.enableLeases(DRIFT_PERCENT);
    }
    return super.nodes(parameters);
  }

  @Override
  public void requests(Requests requests) {
    super.requests(requests);
    for (int i = 0; i < READS_PER_NODE * requests.nodes(); i++) {
      requests.ask(requests.random().nextLong(faultTime()), i % requests.nodes(), new Read());
    }
  }

  @Override
  protected void deliver(
      HostedNode node, long millis, Event event, Effects effects, Runnable standard) {
    // Answers are left over only if their node crashed in the middle of a step.
    reads.drain();
    Runnable handler = standard;
    if (event instanceof Event.Started) {
      waiting.values().removeIf(read -> read.node() == node.id());
    } else if (event instanceof Event.Request(long id, Read _)) {
      waiting.put(id, new Waiting(node.id(), highestApplied));
      handler = () -> ((ReadIndexRaft) raftOf(node)).read(millis, id);
    }
    super.deliver(node, millis, event, effects, handler);
    highestApplied = Math.max(highestApplied, node.appliedIndex());
    reads.drain().forEach(answer -> reply(node, answer, effects));
  }

  private void reply(HostedNode node, RecordedReads.Answer answer, Effects effects) {
    Waiting read = waiting.remove(answer.readId());
    if (read == null) {
      violate(ONE_ANSWER, "no answer", answer.shown() + " on node " + node.id());
      return;
    }
    if (!answer.isServed() && raftOf(node).role == Role.LEADER) {
      violate(SERVES, "leader " + node.id() + " serves the read or lets it wait", answer.shown());
    }
    long required = read.requiredIndex();
    if (answer.isServed() && node.appliedIndex() < required) {
      violate(
          FRESH,
          "read " + answer.readId() + " sees the log up to index " + required,
          String.format(
              Locale.ROOT,
              "node %d served it in term %d with lastApplied %d",
              node.id(),
              raftOf(node).currentTerm,
              node.appliedIndex()));
    }
    effects.reply(answer.readId(), answer);
  }

  @Override
  public List<Invariant> invariants() {
    var all = new ArrayList<>(super.invariants());
    all.add(invariant(FRESH));
    all.add(invariant(ONE_ANSWER));
    all.add(invariant(SERVES));
    all.add(Invariant.afterHealing(ANSWERS, _ -> unanswered()));
    return all;
  }

  private Violation unanswered() {
    return waiting.values().stream()
        .map(read -> new Violation("an answer", "a read still waits on node " + read.node()))
        .findFirst()
        .orElse(null);
  }
}
