package dev.rediscover.design.queue;

import dev.rediscover.design.queue.MessageQueue.Delivery;
import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.SteppedCall;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Lets two consumers compete for two updates of one order, while the first consumer is slow.
public final class MessageQueueLab {
  private static final String WRITE = "write";

  private MessageQueueLab() {}

  public static void main(String[] args) {
    var diagram = new SequenceDiagram(MessageQueue.class, "Ann", "Redis", "Orders", "Bob");
    List<String> sent = List.of("paid", "refunded");
    List<String> applied = new CopyOnWriteArrayList<>();
    try (var server = new LabServer()) {
      var ann = new MessageQueue(server.connect());
      var bob = new MessageQueue(server.connect());
      sent.forEach(status -> bob.send("order-7", status));
      try (var slow = SteppedCall.start(diagram.as("Ann", () -> consume(ann, applied)))) {
        slow.advanceTo(WRITE::equals);
        diagram.stall("Ann");
        boolean received = diagram.call("Bob", () -> consume(bob, applied));
        slow.finish();
        if (!received) {
          diagram.run("Bob", () -> consume(bob, applied));
        }
      }
    }
    diagram.print();
    System.out.println("Sent:    " + sent);
    System.out.println("Applied: " + applied);
  }

  /// Receives, applies and acknowledges one message, or returns false if none is available.
  private static boolean consume(MessageQueue queue, List<String> applied) {
    Delivery delivery = queue.receive().orElse(null);
    if (delivery == null) {
      return false;
    }
    SteppedCall.checkpoint(WRITE);
    SequenceDiagram.message("Orders", "apply: mark " + delivery.key() + " as " + delivery.body());
    applied.add(delivery.body());
    queue.ack(delivery);
    return true;
  }
}
