package dev.rediscover.sharding;

import dev.rediscover.sharding.DynamoMessage.Read;
import dev.rediscover.sharding.DynamoMessage.ReadResponse;
import dev.rediscover.sharding.DynamoMessage.Write;
import dev.rediscover.sharding.DynamoMessage.WriteAck;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A node of a leaderless store: a replica of some keys, and a coordinator for any key.
///
/// Exercise 5.8. Add any private methods that you like.
///
/// Thread: one at a time.
@NullMarked
final class DynamoNode {
  /// The replica's state: the newest value that it has received for each key.
  final Map<String, Versioned> data = new HashMap<>();

  // The coordinator's state, by request ID. A read and a write never share an ID.
  final Map<Long, PendingWrite> writes = new HashMap<>();
  final Map<Long, PendingRead> reads = new HashMap<>();

  private final DynamoSettings settings;
  private final DynamoHost host;

  DynamoNode(DynamoSettings settings, DynamoHost host) {
    this.settings = settings;
    this.host = host;
  }

  /// Receives a message from another node or from this one.
  void dispatch(String from, DynamoMessage message) {
    boolean isBlocking = settings.readRepair() == ReadRepair.BLOCKING;
    switch (message) {
      case Write write -> onWrite(from, write);
      case Read read -> onRead(from, read);
      case WriteAck(long id) when isBlocking && reads.containsKey(id) ->
          onRepairAck(from, id, reads.get(id));
      case WriteAck(long id) -> onWriteAck(from, id);
      case ReadResponse(long id, Versioned value) when reads.containsKey(id) -> {
        PendingRead read = reads.get(id);
        onReadResponse(from, id, read, value);
        if (settings.readRepair() != ReadRepair.NONE) {
          repair(id, read);
        }
        if (isBlocking) {
          replyIfRepaired(id, read);
        }
      }
      default -> {}
    }
  }

  /// Exercise 5.8, step 1: a coordinator asks this replica to store a value.
  void onWrite(String from, Write write) {
    throw new UnsupportedOperationException(
        "exercise 5.8: keep the newer value, and acknowledge the write");
  }

  /// Exercise 5.8, step 1: a client asks this coordinator to write a key.
  void put(long id, String key, Versioned value, Consistency level) {
    throw new UnsupportedOperationException("exercise 5.8: start a quorum write");
  }

  /// Exercise 5.8, step 1: a replica acknowledges a write, which may no longer be pending.
  void onWriteAck(String from, long id) {
    throw new UnsupportedOperationException(
        "exercise 5.8: count the acknowledgment, and reply at the W-th");
  }

  /// Exercise 5.8, step 2: a coordinator asks this replica for its value.
  void onRead(String from, Read read) {
    throw new UnsupportedOperationException("exercise 5.8: respond with this replica's value");
  }

  /// Exercise 5.8, step 2: a client asks this coordinator to read a key.
  void get(long id, String key, Consistency level) {
    throw new UnsupportedOperationException("exercise 5.8: start a quorum read");
  }

  /// Exercise 5.8, step 2: a replica responds to a pending read.
  void onReadResponse(String from, long id, PendingRead read, Versioned value) {
    throw new UnsupportedOperationException(
        "exercise 5.8: record the response, and settle the result at the R-th");
  }

  /// Exercise 5.8, step 3: runs ten times a second.
  void onTick() {
    throw new UnsupportedOperationException(
        "exercise 5.8: end the requests that have reached their deadlines");
  }

  /// Exercise 5.8, step 4: runs after each response to a read, unless read repair is off.
  void repair(long id, PendingRead read) {
    throw new UnsupportedOperationException(
        "exercise 5.8: send the result to the replicas that are known to be stale");
  }

  /// Exercise 5.8, step 5: runs after each response to a read with blocking read repair.
  void replyIfRepaired(long id, PendingRead read) {
    throw new UnsupportedOperationException(
        "exercise 5.8: reply once R replicas are known to have the result");
  }

  /// Exercise 5.8, step 5: a replica acknowledges a blocking read repair.
  void onRepairAck(String from, long id, PendingRead read) {
    throw new UnsupportedOperationException("exercise 5.8: count the repaired replica");
  }
}
