package dev.rediscover.design.chat;

import static dev.rediscover.design.support.Overlap.atEveryPoint;
import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.design.newsfeed.Device;
import dev.rediscover.design.newsfeed.Inbox;
import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.Overlap;
import dev.rediscover.design.support.SteppedCall;
import dev.rediscover.lessons.Exercise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/// Unusual names and texts, long pauses, and races among two senders and a device.
@Exercise("chat")
class DeliveryTest {
  private static final String ONCE = "each device gets its user's messages once, in order";
  private static final List<String> TEXTS =
      List.of("ok", "", " ", "007", "1e3", "null", "a:|,;", "\r\n", "\t\0", "日本😀", "%s+$1", "{}");

  private final LabServer server = new LabServer();
  private final Jedis first = server.connect();
  private final Jedis second = server.connect();
  private final Map<String, List<String>> sent = new HashMap<>();

  @AfterEach
  void stopServer() {
    server.close();
  }

  @Test
  void similarNames_haveSeparateInboxes() {
    var users = new ArrayList<>(List.of("a", "A", "a b", "a_b", "a:b", "a*", "{a}", "Aa", "BB"));
    for (String word : List.of("1", "seq", "sequence", "count", "next", "id", "lock", "log")) {
      users.addAll(List.of(word, "a:" + word, word + ":a"));
    }
    users.add("a1");
    for (int i = 0; i < 11; i++) {
      users.forEach(user -> send(user, "to " + user));
    }
    for (String user : users) {
      var check = rule(ONCE).did("users with similar names are sent 11 messages each");
      check.did(user + " connects").expect(sentTo(user)).got(new Device(server, user).sync());
    }
  }

  @Test
  void busyUsers_displaceNoMessageOfAQuietOne() {
    sendMany("ann", 3);
    IntStream.range(0, 10_100).forEach(i -> Inbox.send(first, "user" + i % 20, "noise"));
    rule("a user's messages are retained, however many the other users receive")
        .did("ann is sent 3 messages", "20 other users are sent 10,100 in all", "ann connects")
        .expect(sentTo("ann"))
        .got(new Device(server, "ann").sync());
  }

  @Test
  void longText_arrivesUnchanged() {
    List.of("before", "x".repeat(1_100_000), "after").forEach(text -> send("ann", text));
    rule("a text of any length arrives unchanged")
        .did("a long text is sent between two short ones", "compare the lengths that arrive")
        .expect(sentTo("ann").stream().map(String::length).toList())
        .got(new Device(server, "ann").sync().stream().map(String::length).toList());
  }

  @Test
  void randomRun_deliversEveryMessage() {
    server.clock().freeze();
    List<String> owners = List.of("ann", "ann", "bob", "bob");
    List<Device> devices = owners.stream().map(user -> new Device(server, user)).toList();
    var random = new Random(1);
    var check = rule(ONCE);
    for (int step = 0; step < 400; step++) {
      int index = random.nextInt(owners.size());
      String user = owners.get(index);
      Device device = devices.get(index);
      String name = user + "'s device " + index;
      switch (random.nextInt(10)) {
        case 0 -> {
          long millis = random.nextBoolean() ? 1 : Duration.ofDays(400).toMillis();
          server.clock().advance(Duration.ofMillis(millis));
          check.did("clock +" + millis + " ms");
        }
        case 1 -> {
          int kept = random.nextInt(sentTo(user).size() + 1);
          device.disconnectDuringDelivery();
          device.reconnectWithFirst(kept);
          check.did(name + " loses a batch, and reconnects with at most " + kept + " messages");
        }
        case 2, 3, 4, 5 -> check.did(name + " polls").expect(sentTo(user)).got(device.sync());
        default -> {
          send(user, TEXTS.get(random.nextInt(TEXTS.size())));
          check.did(user + " is sent message " + sentTo(user).size());
        }
      }
    }
  }

  @Test
  void longPauseOfASender_losesNoMessage() {
    atEveryPoint(point -> {
      String user = "user" + point;
      var phone = new Device(server, user);
      Runnable overtake =
          () -> {
            server.clock().advance(Duration.ofDays(1));
            sendMany(user, 1);
            phone.sync();
          };
      boolean paused;
      try (var slow = start(() -> Inbox.send(second, user, "slow"))) {
        paused = slow.advance(point);
        try (var fast = start(overtake)) {
          // A design with a lock may keep the other senders waiting.
          if (!fast.advance(Overlap.MAX_STEPS)) {
            sendMany(user, 130);
            IntStream.range(0, 12).forEach(_ -> overtake.run());
          }
          finish(slow, fast);
        }
      }
      sentTo(user).add("slow");
      sendMany(user, 2);
      var check = rule("a message is delivered, however long its sender pauses");
      check.did("a sender pauses after " + point + " commands");
      check.did("for days, other messages are sent and polled", "it resumes", "2 more are sent");
      check.expect(sorted(sentTo(user))).got(sorted(phone.sync()));
      return paused;
    });
  }

  @Test
  void interleavedSendsOfOneText_keepAFullInboxComplete() {
    server.clock().freeze();
    var phone = new Device(server, "ann");
    for (int count : List.of(1000, 30)) {
      sendMany("ann", count);
      var check = rule(ONCE).did(count + " messages are sent in one millisecond");
      check.expect(sentTo("ann")).got(phone.sync());
    }
    atEveryPoint(stepsOfA -> {
      var overlapped = new AtomicBoolean();
      atEveryPoint(stepsOfB -> {
        String text = stepsOfA + "/" + stepsOfB;
        try (var a = start(() -> Inbox.send(first, "ann", text));
            var b = start(() -> Inbox.send(second, "ann", text))) {
          overlapped.set(a.advance(stepsOfA));
          boolean unfinished = b.advance(stepsOfB);
          a.advance(Overlap.MAX_STEPS);
          try (var poll = start(phone::sync)) {
            poll.advance(Overlap.MAX_STEPS);
            finish(a, b, poll);
          }
          sentTo("ann").addAll(List.of(text, text));
          var check = rule(ONCE).did("A and B send " + text + " to an inbox of over 1,000");
          check.did("A takes " + stepsOfA + " steps, and B takes " + stepsOfB, "A finishes");
          check.did("the phone polls before and after B finishes");
          check.expect(sentTo("ann")).got(phone.sync());
          phone.reconnectWithFirst(sentTo("ann").size() - 1000);
          check.did("it reconnects without the last 1,000").expect(sentTo("ann")).got(phone.sync());
          return unfinished && stepsOfB < 10;
        }
      });
      return overlapped.get();
    });
  }

  @Test
  void poll_duringSends_returnsAnEarlierMessage() {
    atEveryPoint(point -> {
      String user = "user" + point;
      var inbox = new Inbox(server.connect(), user, Inbox.START);
      send(user, "earlier");
      var batch = new ArrayList<Inbox.Message>();
      var check = rule("poll returns a stored message without waiting, even during other sends");
      try (var slow = start(() -> Inbox.send(second, user, "slow"))) {
        boolean paused = slow.advance(point);
        check.did("a message is sent", "the next sender pauses after " + point + " commands");
        if (paused) {
          try (var poll = start(() -> batch.addAll(inbox.poll()))) {
            check.did("poll").expect(true, "it returns").got(!poll.advance(500));
            finish(poll, slow);
          }
        } else {
          Overlap.afterEachStep(() -> batch.addAll(inbox.poll()), _ -> sendMany(user, 1));
          check.did("after each command of a poll, another message is sent");
        }
        check.expect(List.of("earlier"));
        check.got(batch.stream().limit(1).map(Inbox.Message::text).toList());
        return paused;
      }
    });
  }

  private List<String> sentTo(String user) {
    return sent.computeIfAbsent(user, _ -> new ArrayList<>());
  }

  private void send(String user, String text) {
    sentTo(user).add(text);
    Inbox.send(first, user, text);
  }

  private void sendMany(String user, int count) {
    for (int i = 0; i < count; i++) {
      send(user, "m" + (sentTo(user).size() + 1));
    }
  }

  private static SteppedCall<?> start(Runnable operation) {
    return SteppedCall.start(Executors.callable(operation));
  }

  private static void finish(SteppedCall<?>... calls) {
    SteppedCall.finishAll(List.of(calls));
    List.of(calls).forEach(SteppedCall::finish);
  }

  private static List<String> sorted(List<String> texts) {
    return texts.stream().sorted().toList();
  }
}
