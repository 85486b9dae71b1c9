package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.bulks;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.ExpectedArrays.array;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.Expected;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Optional stage p9.2. The server pushes each published message to the channel's subscribers.
@Exercise("p9.2")
class PubSubStageTest extends Stage {
  private static final int MEGABYTE = 1_000_000;
  private static final Expected SUBSCRIBER_PONG = bulks("pong", "");

  @Test
  void subscribe_confirmsEachChannel() {
    StageClient client = sharedServer().connect();
    List<String> channels = random.words(3);
    subscriber(channels.get(2));
    client.send("SUBSCRIBE", channels.get(0), channels.get(1));
    client.receive(confirmation("subscribe", channels.get(0), 1));
    client.receive(confirmation("subscribe", channels.get(1), 2));
    client.expect(confirmation("subscribe", channels.get(2), 3), "SUBSCRIBE", channels.get(2));
    rule("a repeated subscription is confirmed, but counts once");
    client.expect(confirmation("subscribe", channels.get(0), 3), "SUBSCRIBE", channels.get(0));
    sharedServer().connect().expect(integer(1), "PUBLISH", channels.get(0), "x");
  }

  @Test
  void publish_reachesTheCurrentSubscribersOfTheChannel() {
    StageClient publisher = sharedServer().connect();
    String channel = random.word();
    String other = random.word();
    rule("PUBLISH replies with 0 for a channel without subscribers");
    publisher.expect(integer(0), "PUBLISH", channel, "too early");
    List<StageClient> subscribers = List.of(subscriber(channel), subscriber(channel));
    StageClient bystander = subscriber(other);
    String message = "\r\n" + random.bytes(20);
    rule("PUBLISH replies with the number of subscribers");
    publisher.expect(integer(2), "PUBLISH", channel, message);
    rule("a subscriber receives the messages published to its channels since it subscribed");
    subscribers.forEach(client -> client.receive(bulks("message", channel, message)));
    publisher.expect(integer(1), "PUBLISH", other, "");
    bystander.receive(bulks("message", other, ""));
    rule("a message may contain any bytes");
    for (String value : BoundaryValues.ALL) {
      publisher.expect(integer(1), "PUBLISH", other, value);
      bystander.receive(bulks("message", other, value));
    }
    rule("a channel is not a key");
    publisher.expect(integer(0), "EXISTS", channel);
    publisher.expect(integer(0), "DEL", channel);
    publisher.expect(integer(2), "PUBLISH", channel, "x");
  }

  @Test
  void subscribedConnection_acceptsOnlyPubSubCommandsAndPing() {
    String channel = random.word();
    String key = random.word();
    StageClient client = subscriber(channel);
    StageClient other = sharedServer().connect();
    rule("a subscribed connection gets an error for other commands, which do not run");
    client.expect(error("ERR"), "SET", key, "x");
    client.expect(error("ERR"), "PUBLISH", channel, "x");
    other.expect(NIL, "GET", key);
    rule("on a subscribed connection, PING replies with an array of pong and its argument");
    client.expect(SUBSCRIBER_PONG, "ping");
    client.expect(bulks("pong", key), "PING", key);
    rule("an error does not end a subscription");
    other.expect(integer(1), "PUBLISH", channel, "x");
    client.receive(bulks("message", channel, "x"));
  }

  @Test
  void unsubscribe_endsOneSubscription() {
    StageClient publisher = sharedServer().connect();
    List<String> channels = random.words(3);
    StageClient client = subscriber(channels.get(0), channels.get(1));
    subscriber(channels.get(0));
    rule("UNSUBSCRIBE confirms each channel that it names, with the number that remain");
    client.send("UNSUBSCRIBE", channels.get(0), channels.get(2));
    client.receive(confirmation("unsubscribe", channels.get(0), 1));
    client.receive(confirmation("unsubscribe", channels.get(2), 1));
    rule("UNSUBSCRIBE affects no other channel and no other connection");
    publisher.expect(integer(1), "PUBLISH", channels.get(0), "x");
    client.expect(SUBSCRIBER_PONG, "PING");
    rule("a connection without subscriptions accepts every command again");
    client.expect(confirmation("unsubscribe", channels.get(1), 0), "UNSUBSCRIBE", channels.get(1));
    client.expect(PONG, "PING");
    client.expect(integer(0), "PUBLISH", channels.get(1), "x");
  }

  @Test
  void unsubscribeWithoutArguments_endsAllSubscriptions() {
    List<String> channels = random.words(3);
    StageClient client = subscriber(channels.toArray(String[]::new));
    rule("UNSUBSCRIBE without arguments confirms each of the connection's channels, in any order");
    client.send("UNSUBSCRIBE");
    for (var left = new ArrayList<>(channels); !left.isEmpty(); ) {
      Expected any = left.stream().map(Expected::bulk).reduce(Expected::or).orElseThrow();
      Expected next = array(bulk("unsubscribe"), any, integer(left.size() - 1));
      left.remove(client.receive(next).items().get(1).text());
    }
    rule("without any subscription, UNSUBSCRIBE sends one confirmation with a null channel");
    client.expect(array(bulk("unsubscribe"), NIL, integer(0)), "UNSUBSCRIBE");
    client.expect(PONG, "PING");
  }

  @Test
  void disconnectedSubscriber_isRemovedFromItsChannels() {
    StageClient publisher = sharedServer().connect();
    List<String> channels = random.words(2);
    StageClient client = subscriber(channels.get(0), channels.get(1));
    rule("a subscriber that disconnects is removed from all its channels");
    client.disconnect();
    publisher.eventually(integer(0), "PUBLISH", channels.get(0), "x");
    publisher.expect(integer(0), "PUBLISH", channels.get(1), "x");
  }

  @Test
  void concurrentMessages_arriveInTheSameOrderEverywhere() {
    List<String> channels = random.words(3);
    StageClient first = subscriber(channels.toArray(String[]::new));
    StageClient second = subscriber(channels.toArray(String[]::new));
    List<String> messages = random.words(100);
    rule("the messages of one publisher arrive once each, in the order in which it sent them");
    var publishers = new ArrayList<Runnable>();
    for (String channel : channels) {
      StageClient client = sharedServer().connect();
      publishers.add(
          () -> client.pipeline(messages, m -> List.of("PUBLISH", channel, m), _ -> integer(2)));
    }
    concurrently(publishers);
    var order = new ArrayList<Expected>();
    int[] received = new int[channels.size()];
    while (order.size() < channels.size() * messages.size()) {
      var candidates = new ArrayList<Expected>();
      for (int i = 0; i < received.length; i++) {
        if (received[i] < messages.size()) {
          candidates.add(bulks("message", channels.get(i), messages.get(received[i])));
        }
      }
      List<String> message =
          first.receive(candidates.stream().reduce(Expected::or).orElseThrow()).argv();
      received[channels.indexOf(message.get(1))]++;
      order.add(bulks("message", message.get(1), message.get(2)));
    }
    rule("all subscribers receive the messages in the same order");
    order.forEach(second::receive);
  }

  @Test
  void slowSubscriber_delaysNoPublisher() {
    StageClient publisher = sharedServer().connect();
    String channel = random.word();
    StageClient slow = subscriber(channel);
    String padding = random.letters(MEGABYTE);
    rule("PUBLISH does not wait for a subscriber that has 12 MB of unread messages");
    for (int i = 0; i < 12; i++) {
      publisher.expect(integer(1), "PUBLISH", channel, i + padding);
    }
    rule("when that subscriber reads, it gets every message");
    for (int i = 0; i < 12; i++) {
      slow.receive(bulks("message", channel, i + padding));
    }
  }

  @Test
  void subscriberThatNeverReads_isDisconnected() {
    StageClient publisher = sharedServer().connect();
    String channel = random.word();
    subscriber(channel);
    List<String> batch = Collections.nCopies(100, random.letters(MEGABYTE / 100));
    rule("a subscriber is disconnected once its output buffer exceeds 32 MB");
    // The kernel holds some of the messages, which the server does not count.
    for (int i = 0; i < 56; i++) {
      List<ServerReply> counts =
          publisher.pipeline(batch, m -> List.of("PUBLISH", channel, m), _ -> integerBetween(0, 1));
      if (counts.getLast().number() == 0) {
        return;
      }
    }
    publisher.eventually(integer(0), "PUBLISH", channel, "x");
  }

  /// A new connection that is subscribed to the channels. It replaces the current rule.
  private StageClient subscriber(String... channels) {
    StageClient client = sharedServer().connect();
    rule("SUBSCRIBE confirms each channel, with the number of this connection's channels");
    for (int i = 0; i < channels.length; i++) {
      client.expect(confirmation("subscribe", channels[i], i + 1), "SUBSCRIBE", channels[i]);
    }
    return client;
  }

  private static Expected confirmation(String kind, String channel, int count) {
    return array(bulk(kind), bulk(channel), integer(count));
  }
}
