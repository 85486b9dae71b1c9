package dev.rediscover.design.chat;

import dev.rediscover.design.newsfeed.Device;
import dev.rediscover.design.newsfeed.Inbox;
import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.Overlap;
import dev.rediscover.design.support.SequenceDiagram;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/// Draws two overlapping sends, and a third while the recipient's phone is offline.
public final class ChatLab {
  private ChatLab() {}

  /// Runs the lab.
  public static void main(String[] args) {
    try (var server = new LabServer()) {
      var diagram = new SequenceDiagram(Inbox.class, "Bob", "Cat", "Redis", "Phone");
      Jedis bob = server.connect();
      Jedis cat = server.connect();
      Device phone = diagram.call("Phone", () -> new Device(server, "ann"));
      Overlap.at(
          1,
          () -> diagram.run("Bob", () -> Inbox.send(bob, "ann", "m1")),
          () -> {
            diagram.run("Cat", () -> Inbox.send(cat, "ann", "m2"));
            diagram.note("Phone", "has " + diagram.call("Phone", phone::sync));
          });
      phone.disconnect();
      // Otherwise the reply to a PUBLISH depends on when the server notices the disconnect.
      cat.clientKill(ClientKillParams.clientKillParams().type(ClientType.PUBSUB));
      diagram.note("Phone", "goes offline");
      diagram.run("Cat", () -> Inbox.send(cat, "ann", "m3"));
      diagram.note("Phone", "reconnects");
      diagram.run("Phone", phone::connect);
      List<String> saved = diagram.call("Phone", phone::sync);
      diagram.print();
      System.out.println("3 messages were sent, and the phone has " + saved);
    }
  }
}
