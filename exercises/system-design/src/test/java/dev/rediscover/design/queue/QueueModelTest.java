package dev.rediscover.design.queue;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.design.queue.MessageQueue.Delivery;
import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.StoredData;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Compares the queue with a model that keeps a list of unfinished messages for each key.
@Exercise("message-queue")
class QueueModelTest {
  private static final List<String> BODIES = List.of("", "pay", "pay", "007", " a:b|c,\"é\"\n\0");

  private static final class Message {
    final String body;
    int deliveries;
    long hiddenUntil;
    boolean acknowledgedLate;

    Message(String body) {
      this.body = body;
    }
  }

  private record Attempt(Delivery delivery, Message message, int number) {}

  private final LabServer server = new LabServer();
  private final List<MessageQueue> clients =
      List.of(new MessageQueue(server.connect()), new MessageQueue(server.connect()));
  private final Random random = new Random(1);
  private final Map<String, Deque<Message>> unfinished = new TreeMap<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private final List<Message> dead = new ArrayList<>();
  private Check check;
  private long now = 1;

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void randomCalls_matchTheModel() {
    for (List<String> keys :
        List.of(
            List.of("ann"),
            List.of("a", "A", "a:1", "a1"),
            List.of("", " ", "1", "01", "{é}|%*\n\0"),
            List.of("dead", "ready", "seq", "visible", "inflight"),
            List.of("a", "a:head", "a:meta", "a:state", "a:lock", "a:receipt"))) {
      begin("the oldest unfinished message of each key is available, unless it is hidden");
      keys.forEach(key -> send(key, "open"));
      for (int step = 0; step < 250; step++) {
        switch (random.nextInt(10)) {
          case 0, 1 -> send(pick(keys), pick(BODIES));
          case 2, 3 -> advance(pick(List.of(2, 2, 14_321, 29_999, 29_999, 30_001, 864_000_000)));
          case 4, 5 ->
              attempts.reversed().stream().skip(random.nextInt(5)).findFirst().ifPresent(this::ack);
          default -> receive();
        }
      }
      consumeAll();
    }
  }

  @Test
  void oldReceipts_matchNoLaterMessage() {
    begin("an old acknowledgment has no effect, even after the queue has been empty");
    for (int idle : new int[] {0, 0, 600_000, 864_000_000}) {
      advance(idle);
      List<Attempt> old = List.copyOf(attempts);
      send("ann", "pay");
      receive();
      old.forEach(this::ack);
      advance(29_999);
      receive();
      advance(2);
      receive();
      ack(attempts.getLast());
    }
  }

  @Test
  void largeBacklog_losesNothing() {
    begin("no limit applies to a key's messages, to timeouts or to dead letters");
    IntStream.range(0, 130).forEach(key -> send("key-" + key, "poison"));
    for (int delivery = 0; delivery < 3; delivery++) {
      receiveAll();
      advance(31_000);
    }
    IntStream.range(0, 130).forEach(number -> send("zoe", "message-" + number));
    consumeAll();
  }

  @Test
  void busyKey_displacesNoMessage() {
    begin("a message is kept, however many are sent after it");
    send("ann", "open");
    send("zoe", "open");
    IntStream.range(0, 2_100).forEach(_ -> clients.getFirst().send("zoe", "noise"));
    check.did("send 2,100 more messages for 'zoe'");
    receiveAll();
  }

  @Test
  void retriesAndRepeatedAcks_leaveNoRecords() {
    begin("acknowledged messages use no memory, however often they were delivered");
    IntStream.range(0, 100).forEach(_ -> send(Long.toHexString(random.nextLong()), "pay"));
    receiveAll();
    consumeAll();
    List.copyOf(attempts).forEach(this::ack);
    advance(300_000);
    check.did("measure the stored bytes");
    check.expectThat("at most 1024", Long.class, bytes -> bytes <= 1_024);
    check.got(StoredData.bytes(server));
  }

  private void begin(String rule) {
    server.clock().freeze();
    // Every run begins at the same millisecond of a second.
    server.clock().advance(Duration.ofMillis(1_500 - server.clock().millis() % 1_000));
    check = rule(rule);
  }

  private void send(String key, String body) {
    check.did("send " + show(key, body));
    pick(clients).send(key, body);
    unfinished.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(new Message(body));
  }

  private boolean receive() {
    Delivery delivery = pick(clients).receive().orElse(null);
    String got = delivery == null ? "nothing" : show(delivery.key(), delivery.body());
    var valid = new ArrayList<String>();
    unfinished.forEach((key, messages) -> {
      // This result may reveal that a late acknowledgment has counted.
      if (delivery == null || delivery.key().equals(key)) {
        messages.removeIf(
            message -> message.acknowledgedLate && !got.equals(show(key, message.body)));
      }
      if (!messages.isEmpty() && messages.getFirst().hiddenUntil < now) {
        valid.add(show(key, messages.getFirst().body));
      }
    });
    if (valid.isEmpty()) {
      valid.add("nothing");
    }
    String expected = valid.size() > 6 ? "an available message" : String.join(" or ", valid);
    check.did("receive " + got).expectThat(expected, String.class, valid::contains).got(got);
    if (delivery == null) {
      check.did("deadLetters").expect(dead.stream().map(letter -> letter.body).sorted().toList());
      check.got(pick(clients).deadLetters().stream().sorted().toList());
      return false;
    }
    Message message = unfinished.get(delivery.key()).getFirst();
    message.acknowledgedLate = false;
    message.hiddenUntil = now + 30_000;
    attempts.add(new Attempt(delivery, message, ++message.deliveries));
    return true;
  }

  private void ack(Attempt attempt) {
    Message message = attempt.message();
    String key = attempt.delivery().key();
    Deque<Message> messages = unfinished.get(key);
    boolean current = messages.contains(message) && attempt.number() == message.deliveries;
    boolean late = current && message.hiddenUntil < now;
    if (late
        && messages.stream().skip(1).limit(1).anyMatch(next -> next.body.equals(message.body))) {
      // The next delivery would not reveal whether this acknowledgment has counted.
      return;
    }
    if (attempt.number() == 3 && dead.contains(message)) {
      // The queue may not have noticed the third timeout yet.
      receiveAll();
    }
    check.did("acknowledge delivery " + attempt.number() + " of " + show(key, message.body));
    pick(clients).ack(attempt.delivery());
    if (late) {
      message.acknowledgedLate = true;
      receiveAll();
    } else if (current) {
      messages.removeFirst();
    }
  }

  private void advance(int millis) {
    check.did("clock +" + millis + " ms");
    server.clock().advance(Duration.ofMillis(millis));
    now += millis;
    for (Deque<Message> messages : unfinished.values()) {
      Message head = messages.peekFirst();
      if (head != null && head.hiddenUntil == now) {
        // In the very millisecond of the timeout, the message may be hidden or available.
        advance(1);
      } else if (head != null && head.deliveries == 3 && head.hiddenUntil < now) {
        dead.add(messages.removeFirst());
      }
    }
  }

  private void receiveAll() {
    while (receive()) {
      // Each call hides one message.
    }
  }

  private void consumeAll() {
    advance(31_000);
    while (receive()) {
      ack(attempts.getLast());
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static String show(String key, String body) {
    return ("'" + body + "' for '" + key + "'").replace("\n", "\\n").replace("\0", "\\0");
  }
}
