package dev.rediscover.raft;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Time;
import java.io.IOException;
import java.util.Locale;

/// A [ReplicatedMachine] in the simulator.
class RaftMachine implements Machine, ServiceEffects {
  private static final int TICK = 0;

  private final ReplicatedMachine machine;
  private final Agreement agreement;
  private final Lists lists = new Lists();
  private final int self;
  private Effects effects;
  private long now;
  private long wakeAt = -1;

  /// @param asksFirst whether it must ask before each election; if not, the seed decides
  RaftMachine(Boot boot, Members members, boolean asksFirst, Agreement agreement) {
    self = boot.node();
    this.agreement = agreement;
    var parameters = boot.parameters();
    int heartbeat = parameters.pick("heartbeat ms", 20, 60);
    var settings =
        new RaftSettings(
            heartbeat * (long) parameters.pick("patience in heartbeats", 3, 5),
            heartbeat,
            parameters.pick("batch", 1, 20),
            parameters.flip("asks first") || asksFirst,
            true,
            parameters.flip("lease"),
            20);
    machine =
        new ReplicatedMachine(
            self,
            members,
            settings,
            parameters.pick("entries kept", 1, 60),
            new SimulatedStorage(boot.disk(), members),
            lists,
            this,
            boot.random());
  }

  RaftNode node() {
    return machine.node();
  }

  /// What it is, in a line.
  String state() {
    Election election = node().election();
    return String.format(
        Locale.ROOT,
        "%s in term %d, last term/index %s, commitIndex %d, members %s",
        election.role(),
        election.term(),
        node().log().end(),
        node().commit(),
        node().log().members().text());
  }

  Lists lists() {
    return lists;
  }

  @Override
  public void step(long time, Event event, Effects to) throws IOException {
    effects = to;
    now = time / Time.MILLISECOND;
    switch (event) {
      case Event.Started() -> machine.start(now);
      case Event.Timer(int id) -> {
        wakeAt = -1;
        machine.tick(now);
      }
      case Event.Message(int from, Object message) ->
          machine.received(now, from, (RaftMessage) message);
      case Event.Request(long id, Object command) -> asked(id, (Ask) command);
      default -> {}
    }
    agreement.look(self, machine.node(), event);
  }

  private void asked(long id, Ask ask) throws IOException {
    switch (ask) {
      case Ask.Wish wish when wish.isRead() -> machine.read(now, id, wish.text());
      case Ask.Wish wish -> machine.run(now, id, wish.client(), wish.number(), wish.text());
      case Ask.Change(int node) -> {
        Members members = machine.node().log().members();
        machine.change(now, members.has(node) ? members.without(node) : members.with(node));
      }
      case Ask.HandOver(int to) -> machine.handOver(now, to);
    }
  }

  @Override
  public void send(int to, RaftMessage message) {
    effects.send(to, message);
  }

  @Override
  public void wake(long at) {
    if (at != wakeAt) {
      wakeAt = at;
      effects.timer(TICK, Math.max(0, at - now) * Time.MILLISECOND);
    }
  }

  @Override
  public void reply(long request, String answer) {
    effects.reply(request, answer);
  }

  @Override
  public void redirect(long request, int leader) {
    effects.reply(request, new Ask.Elsewhere(leader));
  }

  @Override
  public String timerName(int id) {
    return "election or heartbeat timer";
  }
}
