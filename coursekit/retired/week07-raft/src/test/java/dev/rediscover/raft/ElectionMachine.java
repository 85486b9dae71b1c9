package dev.rediscover.raft;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Time;
import java.util.function.BiConsumer;

/// An [Election] in the simulator, without a log: all nodes are equally good.
final class ElectionMachine implements Machine {
  private static final int TICK = 0;

  private final BiConsumer<Long, Integer> won;
  private final int self;
  private final Election election;
  private Effects effects;
  private long wonTerm;

  /// @param isPolite whether it asks first, and defends its leader (exercise 7.2)
  /// @param won told which term was won, and by whom
  ElectionMachine(Boot boot, boolean isPolite, BiConsumer<Long, Integer> won) {
    this.won = won;
    self = boot.node();
    int heartbeat = boot.parameters().pick("heartbeat ms", 20, 60);
    long patience = heartbeat * (long) boot.parameters().pick("patience in heartbeats", 3, 5);
    Members members = Members.first(boot.nodes());
    election =
        new Election(
            self,
            () -> members,
            () -> true,
            () -> Position.START,
            new RaftSettings(patience, heartbeat, 1, isPolite, isPolite, false, 0),
            (to, message) -> effects.send(to, message),
            boot.random());
  }

  Election election() {
    return election;
  }

  @Override
  public void step(long time, Event event, Effects to) {
    effects = to;
    long now = time / Time.MILLISECOND;
    switch (event) {
      case Event.Started() -> election.start(now, 0, Election.NOBODY);
      case Event.Timer(int id) -> election.tick(now);
      case Event.Message(int from, Object message) ->
          election.received(now, from, (RaftMessage) message);
      default -> {}
    }
    if (election.role() == Role.LEADER && wonTerm != election.term()) {
      wonTerm = election.term();
      won.accept(wonTerm, self);
    }
    effects.timer(TICK, Math.max(0, election.nextAt() - now) * Time.MILLISECOND);
  }

  @Override
  public String timerName(int id) {
    return "election or heartbeat timer";
  }
}
