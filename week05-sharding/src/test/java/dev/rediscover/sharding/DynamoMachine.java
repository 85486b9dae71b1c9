package dev.rediscover.sharding;

import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Time;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.IntStream;

/// Runs a [DynamoNode] in the simulator, where a node's name is its number. Writes use `QUORUM`.
final class DynamoMachine implements Machine, DynamoHost {
  /// A client's write. The requests of [QuorumScenario] all go to one key.
  record Put(String key, long version) {}

  private static final String KEY = "cart";
  private static final long TIMEOUT_MILLIS = 1_000;

  final DynamoNode node;
  private final HintedHandoff handoff;
  private final String name;
  private final Consistency readLevel;
  private final boolean hasHandoff;

  /// This node's messages to itself, which do not cross the network.
  private final Queue<DynamoMessage> local = new ArrayDeque<>();

  private Effects effects;
  private long nowMillis;

  DynamoMachine(int number, DynamoSettings settings, Consistency readLevel, boolean hasHandoff) {
    name = String.valueOf(number);
    node = new DynamoNode(settings, this);
    handoff = new HintedHandoff(node.data, this);
    this.readLevel = readLevel;
    this.hasHandoff = hasHandoff;
  }

  /// The settings of a cluster with three replicas of each key.
  static DynamoSettings settings(int nodes, ReadRepair readRepair) {
    Ring ring = Keys.ring(8, IntStream.range(0, nodes).mapToObj(String::valueOf).toList());
    return new DynamoSettings(ring, 3, TIMEOUT_MILLIS, readRepair);
  }

  @Override
  public void step(long now, Event event, Effects effects) {
    this.effects = effects;
    nowMillis = now / Time.MILLISECOND;
    switch (event) {
      case Event.Request(long id, QuorumNode.Write(long version)) -> put(id, KEY, version);
      case Event.Request(long id, Put(String key, long version)) -> put(id, key, version);
      case Event.Request request -> node.get(request.id(), KEY, readLevel);
      case Event.Message(int from, DynamoMessage message) -> receive(String.valueOf(from), message);
      case Event.Started _, Event.Timer _ -> tick();
      default -> {}
    }
    while (!local.isEmpty()) {
      receive(name, local.remove());
    }
  }

  private void put(long id, String key, long version) {
    node.put(id, key, new Versioned("v", version), Consistency.QUORUM);
  }

  private void receive(String from, DynamoMessage message) {
    node.dispatch(from, message);
    handoff.dispatch(from, message);
  }

  private void tick() {
    node.onTick();
    if (hasHandoff) {
      handoff.onTick();
    }
    effects.timer(0, 100 * Time.MILLISECOND);
  }

  @Override
  public long now() {
    return nowMillis;
  }

  @Override
  public void send(String to, DynamoMessage message) {
    if (to.equals(name)) {
      local.add(message);
    } else {
      effects.send(Integer.parseInt(to), message);
    }
  }

  @Override
  public void replyOk(long id) {
    // QuorumScenario counts any number as a success.
    effects.reply(id, 0L);
  }

  @Override
  public void replyValue(long id, Versioned value) {
    effects.reply(id, value.version());
  }

  @Override
  public void replyTimeout(long id) {
    effects.reply(id, "TIMEOUT");
  }

  @Override
  public void storeHint(String replica, String key, Versioned value) {
    if (hasHandoff) {
      handoff.storeHint(replica, key, value);
    }
  }
}
