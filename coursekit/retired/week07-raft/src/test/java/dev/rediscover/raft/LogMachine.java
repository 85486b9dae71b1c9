package dev.rediscover.raft;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Time;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A [RaftNode] in the simulator that writes down what is committed.
final class LogMachine implements Machine, RaftEffects {
  private static final int TICK = 0;

  private final Agreement agreement;
  private final AppendAudit audit;
  private final RaftNode node;
  private final int self;
  private final int keep;
  private final List<String> applied = new ArrayList<>();
  private Effects effects;
  private long now;

  /// The reply to the AppendEntries that is being handled, or null.
  private RaftMessage.AppendReply reply;

  LogMachine(Boot boot, LogScenario.Level level, Agreement agreement, AppendAudit audit) {
    this.audit = audit;
    this.agreement = agreement;
    self = boot.node();
    var parameters = boot.parameters();
    int heartbeat = parameters.pick("heartbeat ms", 20, 60);
    long patience = heartbeat * (long) parameters.pick("patience in heartbeats", 3, 5);
    int batch = parameters.pick("batch", 1, 10);
    keep =
        level == LogScenario.Level.COMPACTS
            ? parameters.pick("entries kept", 1, 20)
            : Integer.MAX_VALUE;
    Members members = Members.first(boot.nodes());
    node =
        new RaftNode(
            self,
            members,
            new RaftSettings(patience, heartbeat, batch, false, false, false, 0),
            level == LogScenario.Level.RUNS
                ? RaftStorage.NONE
                : new SimulatedStorage(boot.disk(), members),
            this,
            boot.random());
  }

  RaftNode node() {
    return node;
  }

  /// The commands that were applied, in order.
  List<String> applied() {
    return applied;
  }

  @Override
  public void step(long time, Event event, Effects to) throws IOException {
    effects = to;
    now = time / Time.MILLISECOND;
    switch (event) {
      case Event.Started() -> node.step(now, new RaftEvent.Started());
      case Event.Timer(int id) -> node.step(now, new RaftEvent.Tick());
      case Event.Message(int from, RaftMessage.Append append) when node.log().first() == 1 ->
          receiveAudited(from, append);
      case Event.Message(int from, Object message) ->
          node.step(now, new RaftEvent.Received(from, (RaftMessage) message));
      case Event.Request(long id, Object command) ->
          node.step(now, new RaftEvent.Propose((String) command));
      default -> {}
    }
    if (node.commit() - node.log().first() >= keep) {
      node.step(now, new RaftEvent.Compact(String.join(",", applied)));
    }
    agreement.look(self, node, event);
  }

  private void receiveAudited(int from, RaftMessage.Append append) throws IOException {
    List<Entry> before = node.log().from(1, Integer.MAX_VALUE);
    reply = null;
    node.step(now, new RaftEvent.Received(from, append));
    if (reply != null) {
      audit.check(self, before, append, reply, node.log());
    }
  }

  @Override
  public void send(int to, RaftMessage message) {
    if (message instanceof RaftMessage.AppendReply sent) {
      reply = sent;
    }
    effects.send(to, message);
  }

  @Override
  public void wake(long at) {
    effects.timer(TICK, Math.max(0, at - now) * Time.MILLISECOND);
  }

  @Override
  public void apply(long index, Entry entry) {
    if (entry.kind() == Entry.Kind.COMMAND) {
      applied.add(entry.text());
    }
  }

  @Override
  public void restore(Snapshot snapshot) {
    applied.clear();
    if (!snapshot.state().isEmpty()) {
      applied.addAll(List.of(snapshot.state().split(",")));
    }
  }

  @Override
  public void readable(long id) {}

  @Override
  public String timerName(int id) {
    return "election or heartbeat timer";
  }
}
