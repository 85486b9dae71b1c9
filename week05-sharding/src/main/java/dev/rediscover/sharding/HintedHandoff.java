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
    throw new UnsupportedOperationException(
        "exercise 5.9: keep the newest hint for this replica and key");
  }

  /// Exercise 5.9: runs ten times a second.
  void onTick() {
    throw new UnsupportedOperationException("exercise 5.9: offer each replica one of its hints");
  }

  /// Exercise 5.9: a coordinator delivers a write that this replica has missed.
  void onHint(String from, Hint hint) {
    throw new UnsupportedOperationException(
        "exercise 5.9: keep the newer value, and acknowledge the hint");
  }

  /// Exercise 5.9: a replica acknowledges a hint, which may have been deleted or replaced since.
  void onHintAck(String from, HintAck ack) {
    throw new UnsupportedOperationException(
        "exercise 5.9: delete a delivered hint, and send the next");
  }
}
