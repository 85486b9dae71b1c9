package dev.rediscover.sharding;

import org.jspecify.annotations.NullMarked;

/// The clock, the network and the clients of a [DynamoNode]. No method blocks or calls a handler.
@NullMarked
interface DynamoHost {
  /// The time in milliseconds.
  long now();

  /// Sends a message, which may be lost, delayed or duplicated. A node may send to itself.
  void send(String node, DynamoMessage message);

  /// Tells the client that its write has succeeded.
  void replyOk(long id);

  /// Gives the client the result of its read.
  void replyValue(long id, Versioned value);

  /// Tells the client that too few replicas have responded in time.
  void replyTimeout(long id);

  /// Reports a write that a replica has not acknowledged, for [HintedHandoff] if that is enabled.
  void storeHint(String replica, String key, Versioned value);
}
