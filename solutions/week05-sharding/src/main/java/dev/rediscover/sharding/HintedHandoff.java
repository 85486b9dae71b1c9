package dev.rediscover.sharding;

import dev.rediscover.sharding.DynamoMessage.Hint;
import dev.rediscover.sharding.DynamoMessage.HintAck;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Keeps the writes that replicas have missed, and delivers them when the replicas are back.
///
/// Exercise 5.9. Add any private methods that you like.
///
/// Thread: one at a time.
@NullMarked
final class HintedHandoff {
  /// The undelivered hints, by replica and then by key.
  final Map<String, Map<String, Versioned>> hints = new HashMap<>();

  private final Map<String, Versioned> data;
  private final DynamoHost host;

  /// Creates the handoff of the node whose [DynamoNode#data] this is.
  HintedHandoff(Map<String, Versioned> data, DynamoHost host) {
    this.data = data;
    this.host = host;
  }

  /// Receives a message from another node or from this one.
  void dispatch(String from, DynamoMessage message) {
    switch (message) {
      case Hint hint -> onHint(from, hint);
      case HintAck ack -> onHintAck(from, ack);
      default -> {}
    }
  }

  /// Exercise 5.9: a replica has not acknowledged a write by its deadline.
  void storeHint(String replica, String key, Versioned value) {
    // exercise 5.9 begin: keep the newest hint for this replica and key
    keepNewer(hints.computeIfAbsent(replica, _ -> new HashMap<>()), key, value);
    // exercise 5.9 end
  }

  /// Exercise 5.9: runs ten times a second.
  void onTick() {
    // exercise 5.9 begin: offer each replica one of its hints
    for (String replica : hints.keySet()) {
      sendOne(replica);
    }
    // exercise 5.9 end
  }

  /// Exercise 5.9: a coordinator delivers a write that this replica has missed.
  void onHint(String from, Hint hint) {
    // exercise 5.9 begin: keep the newer value, and acknowledge the hint
    keepNewer(data, hint.key(), hint.value());
    host.send(from, new HintAck(hint.key(), hint.value().version()));
    // exercise 5.9 end
  }

  /// Exercise 5.9: a replica acknowledges a hint, which may have been deleted or replaced since.
  void onHintAck(String from, HintAck ack) {
    // exercise 5.9 begin: delete a delivered hint, and send the next
    Map<String, Versioned> waiting = hints.get(from);
    if (waiting == null) {
      return;
    }
    Versioned stored = waiting.get(ack.key());
    if (stored != null && stored.version() <= ack.version()) {
      waiting.remove(ack.key());
      sendOne(from);
    }
    // exercise 5.9 end
  }

  // solution 5.9 begin
  private static void keepNewer(Map<String, Versioned> values, String key, Versioned value) {
    if (value.version() > values.getOrDefault(key, Versioned.ABSENT).version()) {
      values.put(key, value);
    }
  }

  private void sendOne(String replica) {
    Map<String, Versioned> waiting = hints.getOrDefault(replica, Map.of());
    if (!waiting.isEmpty()) {
      Map.Entry<String, Versioned> next = waiting.entrySet().iterator().next();
      host.send(replica, new Hint(next.getKey(), next.getValue()));
    }
  }

  // solution 5.9 end
}
