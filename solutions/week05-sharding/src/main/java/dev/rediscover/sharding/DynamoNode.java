package dev.rediscover.sharding;

import dev.rediscover.sharding.DynamoMessage.Read;
import dev.rediscover.sharding.DynamoMessage.ReadResponse;
import dev.rediscover.sharding.DynamoMessage.Write;
import dev.rediscover.sharding.DynamoMessage.WriteAck;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    // exercise 5.8 begin: keep the newer value, and acknowledge the write
    if (write.value().version() > data.getOrDefault(write.key(), Versioned.ABSENT).version()) {
      data.put(write.key(), write.value());
    }
    host.send(from, new WriteAck(write.id()));
    // exercise 5.8 end
  }

  /// Exercise 5.8, step 1: a client asks this coordinator to write a key.
  void put(long id, String key, Versioned value, Consistency level) {
    // exercise 5.8 begin: start a quorum write
    List<String> replicas = replicasOf(key);
    int needed = level.of(replicas.size());
    long deadline = host.now() + settings.timeoutMillis();
    writes.put(id, new PendingWrite(key, value, replicas, needed, deadline));
    for (String replica : replicas) {
      host.send(replica, new Write(id, key, value));
    }
    // exercise 5.8 end
  }

  // solution 5.8 begin
  private List<String> replicasOf(String key) {
    String[] replicas = new String[settings.replicationFactor()];
    int count = settings.ring().preferred(KeyHash.of(key), replicas);
    return Arrays.asList(replicas).subList(0, count);
  }

  // solution 5.8 end

  /// Exercise 5.8, step 1: a replica acknowledges a write, which may no longer be pending.
  void onWriteAck(String from, long id) {
    // exercise 5.8 begin: count the acknowledgment, and reply at the W-th
    PendingWrite write = writes.get(id);
    if (write == null) {
      return;
    }
    write.acks.add(from);
    if (!write.isReplied && write.acks.size() >= write.needed) {
      write.isReplied = true;
      host.replyOk(id);
    }
    // exercise 5.8 end
  }

  /// Exercise 5.8, step 2: a coordinator asks this replica for its value.
  void onRead(String from, Read read) {
    // exercise 5.8 begin: respond with this replica's value
    Versioned value = data.getOrDefault(read.key(), Versioned.ABSENT);
    host.send(from, new ReadResponse(read.id(), value));
    // exercise 5.8 end
  }

  /// Exercise 5.8, step 2: a client asks this coordinator to read a key.
  void get(long id, String key, Consistency level) {
    // exercise 5.8 begin: start a quorum read
    List<String> replicas = replicasOf(key);
    long deadline = host.now() + settings.timeoutMillis();
    reads.put(id, new PendingRead(key, level.of(replicas.size()), deadline));
    for (String replica : replicas) {
      host.send(replica, new Read(id, key));
    }
    // exercise 5.8 end
  }

  /// Exercise 5.8, step 2: a replica responds to a pending read.
  void onReadResponse(String from, long id, PendingRead read, Versioned value) {
    // exercise 5.8 begin: record the response, and settle the result at the R-th
    if (read.responses.putIfAbsent(from, value) != null || read.responses.size() > read.needed) {
      return;
    }
    if (value.version() > read.result.version()) {
      read.result = value;
    }
    if (read.responses.size() == read.needed && settings.readRepair() != ReadRepair.BLOCKING) {
      read.isReplied = true;
      host.replyValue(id, read.result);
    }
    // exercise 5.8 end
  }

  /// Exercise 5.8, step 3: runs ten times a second.
  void onTick() {
    // exercise 5.8 begin: end the requests that have reached their deadlines
    long now = host.now();
    writes.forEach((id, write) -> {
      if (now >= write.deadline) {
        expire(id, write);
      }
    });
    reads.forEach((id, read) -> {
      if (now >= read.deadline && !read.isReplied) {
        host.replyTimeout(id);
      }
    });
    writes.values().removeIf(write -> now >= write.deadline);
    reads.values().removeIf(read -> now >= read.deadline);
    // exercise 5.8 end
  }

  // solution 5.8 begin
  private void expire(long id, PendingWrite write) {
    if (!write.isReplied) {
      host.replyTimeout(id);
    }
    for (String replica : write.replicas) {
      if (!write.acks.contains(replica)) {
        host.storeHint(replica, write.key, write.value);
      }
    }
  }

  // solution 5.8 end

  /// Exercise 5.8, step 4: runs after each response to a read, unless read repair is off.
  void repair(long id, PendingRead read) {
    // exercise 5.8 begin: send the result to the replicas that are known to be stale
    if (read.responses.size() < read.needed) {
      return;
    }
    read.responses.forEach((replica, value) -> {
      if (value.version() < read.result.version() && read.repairsSent.add(replica)) {
        host.send(replica, new Write(id, read.key, read.result));
      }
    });
    // exercise 5.8 end
  }

  /// Exercise 5.8, step 5: runs after each response to a read with blocking read repair.
  void replyIfRepaired(long id, PendingRead read) {
    // exercise 5.8 begin: reply once R replicas are known to have the result
    Set<String> upToDate = new HashSet<>(read.repairAcks);
    read.responses.forEach((replica, value) -> {
      if (value.version() >= read.result.version()) {
        upToDate.add(replica);
      }
    });
    if (!read.isReplied && upToDate.size() >= read.needed) {
      read.isReplied = true;
      host.replyValue(id, read.result);
    }
    // exercise 5.8 end
  }

  /// Exercise 5.8, step 5: a replica acknowledges a blocking read repair.
  void onRepairAck(String from, long id, PendingRead read) {
    // exercise 5.8 begin: count the repaired replica
    read.repairAcks.add(from);
    replyIfRepaired(id, read);
    // exercise 5.8 end
  }
}
