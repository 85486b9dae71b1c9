package dev.rediscover.sharding;

import java.io.Serializable;
import org.jspecify.annotations.NullMarked;

/// The messages between coordinators and replicas. An `id` is that of the client's request, which
/// a response repeats.
@NullMarked
sealed interface DynamoMessage extends Serializable {
  /// Asks a replica to store a value, for a client's write or as a read repair.
  record Write(long id, String key, Versioned value) implements DynamoMessage {}

  /// Confirms that the replica has the written version or a newer one.
  record WriteAck(long id) implements DynamoMessage {}

  /// Asks a replica for its value of a key.
  record Read(long id, String key) implements DynamoMessage {}

  /// Carries the replica's value, or [Versioned#ABSENT].
  record ReadResponse(long id, Versioned value) implements DynamoMessage {}

  /// Delivers a write that the replica has missed (exercise 5.9).
  record Hint(String key, Versioned value) implements DynamoMessage {}

  /// Confirms the [Hint] with this key and version.
  record HintAck(String key, long version) implements DynamoMessage {}
}
