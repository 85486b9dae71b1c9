package dev.rediscover.sharding;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.sharding.Names.fresh;

import dev.rediscover.lessons.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Drives one node of a ring of five, a to e, and records the effects of its latest handler.
///
/// With three replicas, `cart` belongs to c, b and d, and `list` to d, a and c.
final class DynamoFixture implements DynamoHost {
  static final long TIMEOUT = 500;

  /// The clock's origin, which is not 0 so that a duration cannot pass for a deadline.
  private static final long START = 1_700_000_000_000L;

  final DynamoNode node;
  final HintedHandoff handoff;
  final List<String> story = new ArrayList<>();
  final List<DynamoMessage> sent = new ArrayList<>();
  private final List<String> effects = new ArrayList<>();
  private long now = START;

  DynamoFixture(ReadRepair readRepair) {
    this(readRepair, 3);
  }

  DynamoFixture(ReadRepair readRepair, int replicationFactor) {
    Ring ring = Keys.ring(4, List.of("a", "b", "c", "d", "e"));
    node = new DynamoNode(new DynamoSettings(ring, replicationFactor, TIMEOUT, readRepair), this);
    handoff = new HintedHandoff(node.data, this);
    story.add("5 nodes, N = " + replicationFactor + ", read repair " + readRepair);
  }

  /// A new object for a value in the form `milk@2`, so that `==` fails on it.
  static Versioned value(String text) {
    int at = text.indexOf('@');
    return new Versioned(text.substring(0, at), Long.parseLong(text.substring(at + 1)));
  }

  void run(String description, Runnable handler) {
    story.add(description);
    effects.clear();
    sent.clear();
    handler.run();
  }

  void put(long id, String key, String value, Consistency level) {
    run(
        "put " + id + ": " + key + "=" + value + " at " + level,
        () -> node.put(id, fresh(key), value(value), level));
  }

  void get(long id, String key, Consistency level) {
    run("get " + id + ": " + key + " at " + level, () -> node.get(id, fresh(key), level));
  }

  void receive(String from, DynamoMessage message) {
    run(
        "from " + from + ": " + message,
        () -> {
          node.dispatch(fresh(from), message);
          handoff.dispatch(fresh(from), message);
        });
  }

  void ack(String from, long id) {
    receive(from, new DynamoMessage.WriteAck(id));
  }

  void respond(String from, long id, String value) {
    receive(from, new DynamoMessage.ReadResponse(id, value(value)));
  }

  void clock(long millis) {
    story.add("the clock reaches " + millis + " ms");
    now = START + millis;
  }

  void tick(long millis) {
    now = START + millis;
    run("tick at " + millis + " ms", node::onTick);
  }

  /// The latest handler's messages, replies and hints, sorted because their order is free.
  List<String> effects() {
    return effects.stream().sorted().toList();
  }

  Check check(String rule) {
    return rule(rule).did(story.toArray(String[]::new));
  }

  /// Requires exactly these effects of the latest handler.
  void expect(String rule, String... expected) {
    check(rule).expect(Stream.of(expected).sorted().toList()).got(effects());
  }

  /// The effects of sending a message to the nodes whose names are these letters.
  static String[] to(String nodes, DynamoMessage message) {
    return nodes
        .chars()
        .mapToObj(name -> "to " + (char) name + ": " + message)
        .toArray(String[]::new);
  }

  @Override
  public long now() {
    return now;
  }

  @Override
  public void send(String to, DynamoMessage message) {
    sent.add(message);
    effects.add("to " + to + ": " + message);
  }

  @Override
  public void replyOk(long id) {
    effects.add("reply " + id + ": OK");
  }

  @Override
  public void replyValue(long id, Versioned value) {
    effects.add("reply " + id + ": " + value);
  }

  @Override
  public void replyTimeout(long id) {
    effects.add("reply " + id + ": TIMEOUT");
  }

  @Override
  public void storeHint(String replica, String key, Versioned value) {
    effects.add("hint for " + replica + ": " + key + "=" + value);
  }
}
