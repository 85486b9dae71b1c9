package dev.rediscover.design.queue;

import static dev.rediscover.lessons.Check.rule;
import static java.util.concurrent.Executors.callable;

import dev.rediscover.design.queue.MessageQueue.Delivery;
import dev.rediscover.design.support.Conflicts;
import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.Overlap;
import dev.rediscover.design.support.Race;
import dev.rediscover.design.support.ServerMeter;
import dev.rediscover.design.support.SteppedCall;
import dev.rediscover.design.support.StoredData;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/// Consumers that compete for the messages of one key, and that stall or crash.
@Exercise("message-queue")
class MessageQueueTest {
  /// More than any scenario sends, so that endless redelivery cannot hang a test.
  private static final int MAX_RECEIVES = 4 * Conflicts.ROUNDS;

  private final LabServer server = new LabServer();
  private final Jedis redis = server.connect();
  private Check check;

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void oneConsumer_getsEveryMessageInOrder() {
    begin("a key's messages are delivered in the order in which they were sent");
    String[] bodies = {"z", "z", "a b:c|d", "", "9", "8", "7", "6", "5", "4", "3", "2"};
    send("order: 1|a", bodies);
    advance(2_592_000);
    drains(bodies);
    advance(31);
    drains();
    deadLettersAre();
  }

  @Test
  void key_hasOneMessageInFlight() {
    begin("a message is not delivered before the previous one of its key is acknowledged");
    send("ann", "open");
    advance(100);
    Delivery open = receives("open");
    check.did("read the delivery's key").expect("ann").got(open.key());
    send("ann", "pay", "close");
    advance(29);
    drains();
    ack(open);
    receives("pay");
    advance(29);
    drains();
  }

  @Test
  void timedOutMessage_returnsBeforeItsSuccessors() {
    begin("after 30 s without an acknowledgment, the same message is delivered again");
    send("ann", "open", "pay");
    receives("open");
    advance(20);
    send("ann", "close");
    advance(11);
    Delivery again = receives("open");
    advance(29);
    drains();
    ack(again);
    drains("pay", "close");
  }

  @Test
  void blockedKeys_doNotDelayTheOthers() {
    begin("receive finds an available message without scanning the blocked ones");
    for (int key = 0; key < 120; key++) {
      queue().send("key-" + key, "first");
      check.expect("first", "key-" + key + " is new").got(body(queue().receive()));
      queue().send("key-" + key, "a message that waits for the first one");
    }
    check.did("120 keys each have one message in flight and one waiting");
    advance(1);
    send("zoe", "open");
    var meter = new ServerMeter(server);
    Delivery open = receives("open");
    ack(open);
    drains();
    check.did("count the bytes of the replies");
    check.expectThat("at most 4096", Long.class, bytes -> bytes <= 4_096).got(meter.replyBytes());
    check.did("count the key lookups");
    check.expectThat("at most 100", Long.class, count -> count <= 100).got(meter.lookups());
  }

  @Test
  void busyKey_doesNotStarveAnother() {
    for (String busy : List.of("ann", "zoe")) {
      begin("a key that keeps getting messages does not starve another");
      send(busy, "busy", "busy");
      advance(1);
      send("max", "quiet");
      quietMessageGetsItsTurn(busy);
    }
  }

  @Test
  void busyKey_doesNotStarveARetryOrASuccessor() {
    for (boolean acknowledged : new boolean[] {false, true}) {
      begin("a key that keeps getting messages does not starve one that has had a delivery");
      send("max", "quiet", "quiet");
      Delivery first = receives("quiet");
      send("ann", "busy", "busy");
      if (acknowledged) {
        ack(first);
      }
      advance(31);
      quietMessageGetsItsTurn("ann");
    }
  }

  @Test
  void supersededAck_hasNoEffect() {
    begin("an acknowledgment has no effect once its message has been delivered again");
    send("ann", "open", "pay");
    MessageQueue consumer = queue();
    Delivery first = receives(consumer, "open");
    advance(31);
    receives(consumer, "open");
    consumer.ack(first);
    check.did("acknowledge the first delivery");
    drains();
    advance(31);
    drains("open", "pay");
  }

  @Test
  void repeatedAck_removesNoOtherMessage() {
    begin("a repeated acknowledgment has no effect");
    send("ann", "pay");
    Delivery first = receives("pay");
    ack(first);
    send("ann", "pay", "close");
    ack(first);
    Delivery second = receives("pay");
    queue().ack(first);
    check.did("acknowledge the first delivery once more");
    drains();
    ack(second);
    ack(second);
    drains("close");
  }

  @Test
  void poisonMessage_becomesADeadLetterAndFreesItsKey() {
    begin("a message becomes a dead letter when its own third delivery has timed out");
    send("ann", "slow", "poison", "poison", "close");
    Delivery slow = receivesThreeTimes("slow");
    drains();
    deadLettersAre();
    ack(slow);
    receivesThreeTimes("poison");
    advance(31);
    Delivery poison = receivesThreeTimes("poison");
    advance(31);
    receives("close");
    deadLettersAre("poison", "poison");
    ack(poison);
    advance(31);
    drains("close");
    deadLettersAre("poison", "poison");
  }

  @Test
  void deadLettersReceipt_acknowledgesNoLaterMessage() {
    begin("a dead letter's receipt has no effect on a message that is sent later");
    send("ann", "poison");
    Delivery poison = receivesThreeTimes("poison");
    advance(31);
    drains();
    send("ann", "pay");
    ack(poison);
    drains("pay");
    deadLettersAre("poison");
  }

  @Test
  void deadLettersReceipt_acknowledgesNoWaitingMessage() {
    begin("a dead letter's receipt has no effect on the message that waited behind it");
    send("ann", "poison", "pay");
    Delivery poison = receivesThreeTimes("poison");
    advance(31);
    // With another key available, receive can remove the poison and leave its successor waiting.
    send("zoe", "open");
    advance(1);
    check.did("process one message");
    var processed = new ArrayList<>(consume(1));
    ack(poison);
    processed.addAll(consume(MAX_RECEIVES));
    check.did("process the rest", "sort all processed messages");
    check.expect(List.of("open", "pay")).got(processed.stream().sorted().toList());
  }

  @Test
  void manyDeadLetters_doNotHideAnAvailableMessage() {
    begin("receive returns nothing only if no message is available");
    IntStream.range(0, 20).forEach(key -> queue().send("key-" + key, "poison"));
    check.did("send a poison message to each of 20 keys");
    for (int delivery = 0; delivery < 3; delivery++) {
      IntStream.range(0, 20).forEach(_ -> queue().receive());
      check.did("receive all 20");
      advance(31);
    }
    send("zoe", "open");
    drains("open");
    deadLettersAre(Collections.nCopies(20, "poison").toArray(String[]::new));
    send("key-0", "next");
    drains("next");
  }

  @Test
  void concurrentConsumers_getDifferentKeys() {
    atEveryPoint(
        "two consumers get the first messages of two different keys",
        point -> {
          send("ann", "ann-1", "ann-2");
          send("bob", "bob-1", "bob-2");
          var race = Race.at(point, newClient()::receive, queue()::receive);
          check.did("a second consumer receives after step " + point + " of the first");
          check.expect(List.of("ann-1", "bob-1"));
          check.got(Stream.of(body(race.first()), body(race.second())).sorted().toList());
          return race.overlapped();
        });
  }

  @Test
  void sendThatOverlapsTheLastAck_isDelivered() {
    for (boolean ackFirst : new boolean[] {true, false}) {
      atEveryPoint(
          "a message is delivered even if its key is just becoming empty",
          point -> {
            send("ann", "open");
            Delivery open = receives("open");
            var ack = calling(queue -> queue.ack(open));
            var send = calling(queue -> queue.send("ann", "pay"));
            var race = ackFirst ? Race.at(point, ack, send) : Race.at(point, send, ack);
            check.did("the acknowledgment overlaps the sending of pay to ann");
            check.did(
                "the " + (ackFirst ? "consumer" : "producer") + " pauses after step " + point);
            drains("pay");
            return race.overlapped();
          });
    }
  }

  @Test
  void pausedAck_doesNotReleaseAnotherDelivery() {
    atEveryPoint(
        "a slow acknowledgment does not affect a later delivery",
        point -> {
          send("ann", "open", "pay", "close");
          Delivery open = receives("open");
          try (var ack = SteppedCall.start(calling(queue -> queue.ack(open)))) {
            boolean paused = ack.advance(point);
            check.did("the acknowledgment pauses after step " + point);
            advance(31);
            String next = body(queue().receive());
            check.did("another consumer receives");
            check
                .expectThat("open or pay", String.class, List.of("open", "pay")::contains)
                .got(next);
            ack.finish();
            check.did("the acknowledgment resumes");
            drains();
            advance(31);
            receives(next);
            return paused;
          }
        });
  }

  @Test
  void pausedReceive_doesNotTakeAnotherDelivery() {
    atEveryPoint(
        "a slow receive does not affect a later delivery",
        point -> {
          send("ann", "open", "pay", "close");
          try (var receive = SteppedCall.start(newClient()::receive)) {
            boolean paused = receive.advance(point);
            check.did("a consumer pauses after step " + point + " of receive");
            advance(31);
            ack(receives("open"));
            Delivery pay = receives("pay");
            check.did("the first consumer resumes");
            check.expectThat("open or nothing", String.class, List.of("open", "nothing")::contains);
            check.got(body(receive.finish()));
            drains();
            ack(pay);
            drains("close");
            return paused;
          }
        });
  }

  @Test
  void callsUnderContention_doNotGiveUp() {
    begin("send, receive and ack succeed, however many sends overlap them");
    send("ann", "open");
    check.did("another producer keeps sending noise to ann during the next three calls");
    Optional<Delivery> open = contended(newClient()::receive);
    check.did("receive").expect("open").got(body(open));
    contended(calling(queue -> queue.ack(open.orElseThrow())));
    contended(calling(queue -> queue.send("ann", "pay")));
    check.did("acknowledge open", "send pay to ann", "process the messages, ignoring the noise");
    check.expect(List.of("pay"));
    check.got(consume(MAX_RECEIVES).stream().filter(body -> !body.equals("noise")).toList());
  }

  @Test
  void crashedSend_isCompleteOrHasNoEffect() {
    atEveryPoint(
        "a send that crashes either adds its message or has no effect",
        point -> {
          boolean crashed = crashAfter(point, "sending open to ann", q -> q.send("ann", "open"));
          advance(31);
          check.did("process the available messages");
          check.expectThat("[] or [open]", String.class, List.of("[]", "[open]")::contains);
          check.got(consume(MAX_RECEIVES).toString());
          send("ann", "pay");
          drains("pay");
          return crashed;
        });
  }

  @Test
  void crashWhileDeadLettering_losesNothing() {
    atEveryPoint(
        "a crash neither loses nor repeats a dead letter",
        point -> {
          send("ann", "poison", "pay", "close");
          receivesThreeTimes("poison");
          advance(31);
          boolean crashed = crashAfter(point, "receive", MessageQueue::receive);
          advance(31);
          drains("pay", "close");
          deadLettersAre("poison");
          return crashed;
        });
  }

  @Test
  void finishedKeys_useNoMemory() {
    begin("acknowledged messages and their keys use no memory");
    var random = new Random(1);
    for (int i = 0; i < 100; i++) {
      queue().send(Long.toHexString(random.nextLong()), Long.toHexString(random.nextLong()));
    }
    check.did("send a message to each of 100 keys", "process and count them");
    check.expect(100).got(consume(MAX_RECEIVES).size());
    advance(300);
    check.did("measure the stored bytes");
    check.expectThat("at most 1024", Long.class, bytes -> bytes <= 1_024);
    check.got(StoredData.bytes(server));
  }

  private void quietMessageGetsItsTurn(String busy) {
    var bodies = new ArrayList<String>();
    for (int i = 0; i < 40 && !bodies.contains("quiet"); i++) {
      server.clock().advance(Duration.ofSeconds(1));
      queue().send(busy, "busy");
      bodies.addAll(consume(1));
    }
    check.did("every second for 40 s, send to " + busy + " and process one message");
    check.expect(true, "max's message was among them").got(bodies.contains("quiet"));
  }

  /// Runs the scenario for points 0, 1, ... until it reports that nothing was interrupted.
  private void atEveryPoint(String rule, IntPredicate scenario) {
    Overlap.atEveryPoint(point -> {
      begin(rule);
      return scenario.test(point);
    });
  }

  /// Starts a scenario with an empty server.
  private void begin(String rule) {
    server.clock().freeze();
    redis.flushAll();
    check = rule(rule);
  }

  /// A new instance that never crashes, and can therefore reuse the test's connection.
  private MessageQueue queue() {
    return new MessageQueue(redis);
  }

  private MessageQueue newClient() {
    return new MessageQueue(server.connect());
  }

  private Callable<Object> calling(Consumer<MessageQueue> operation) {
    MessageQueue client = newClient();
    return callable(() -> operation.accept(client));
  }

  private <T> T contended(Callable<T> operation) {
    return Conflicts.run(operation, calling(queue -> queue.send("ann", "noise")));
  }

  /// Returns false if the operation had no more than `point` steps.
  private boolean crashAfter(int point, String name, Consumer<MessageQueue> operation) {
    check.did("a client crashes after step " + point + " of " + name);
    try (var call = SteppedCall.start(calling(operation))) {
      return call.advance(point);
    }
  }

  private void send(String key, String... bodies) {
    check.did("send " + List.of(bodies) + " to " + key);
    Stream.of(bodies).forEach(body -> queue().send(key, body));
  }

  private Delivery receives(String body) {
    return receives(queue(), body);
  }

  private Delivery receives(MessageQueue consumer, String body) {
    Optional<Delivery> delivery = consumer.receive();
    check.did("receive " + body).expect(body).got(body(delivery));
    return delivery.orElseThrow();
  }

  /// Lets two deliveries time out, and returns the third.
  private Delivery receivesThreeTimes(String body) {
    for (int i = 0; i < 2; i++) {
      receives(body);
      advance(31);
    }
    return receives(body);
  }

  private void ack(Delivery delivery) {
    check.did("acknowledge " + delivery.body());
    queue().ack(delivery);
  }

  private void advance(int seconds) {
    check.did("clock +" + seconds + " s");
    server.clock().advance(Duration.ofSeconds(seconds));
  }

  private void drains(String... bodies) {
    check.did("process the available messages").expect(List.of(bodies)).got(consume(MAX_RECEIVES));
  }

  private void deadLettersAre(String... bodies) {
    check.did("deadLetters").expect(List.of(bodies)).got(queue().deadLetters());
  }

  /// Receives and acknowledges up to `count` messages, and returns their bodies.
  private List<String> consume(int count) {
    MessageQueue consumer = queue();
    var bodies = new ArrayList<String>();
    while (bodies.size() < count) {
      Delivery delivery = consumer.receive().orElse(null);
      if (delivery == null) {
        break;
      }
      bodies.add(delivery.body());
      consumer.ack(delivery);
    }
    return bodies;
  }

  private static String body(Optional<Delivery> delivery) {
    return delivery.map(Delivery::body).orElse("nothing");
  }
}
