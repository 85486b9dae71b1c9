package dev.rediscover.types.stream;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamGroup;
import dev.rediscover.collection.StreamId;
import dev.rediscover.command.Call;
import dev.rediscover.types.stream.DeleteOptions.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The changes that one XDELEX or XACKDEL makes to a stream.
///
/// They are logged as one XACK per group and one XDEL, so that a replica needs neither command.
///
/// Thread: engine.
@NullMarked
final class StreamDeletion {
  private final Call call;
  private final StreamKey key;
  private final Map<Slice, List<StreamId>> acknowledgedByGroup = new TreeMap<>();
  private final List<StreamId> deleted = new ArrayList<>();
  private long changes;

  /// @param key must hold a stream
  StreamDeletion(Call call, StreamKey key) {
    this.call = call;
    this.key = key;
  }

  /// Whether some group has yet to read or to acknowledge the ID.
  boolean isReferenced(StreamId id) {
    for (StreamGroup group : key.stream().groups().values()) {
      if (id.isAfter(group.last()) || group.pending().containsKey(id)) {
        return true;
      }
    }
    return false;
  }

  /// Removes the ID from a group's pending entries list, and returns whether it was there.
  boolean acknowledge(Slice name, StreamGroup group, StreamId id) {
    if (!group.acknowledge(id)) {
      return false;
    }
    acknowledgedByGroup.computeIfAbsent(name, _ -> new ArrayList<>()).add(id);
    changes++;
    return true;
  }

  /// Deletes an entry, and returns whether it existed. DELREF acknowledges the ID in any case.
  boolean delete(StreamId id, Policy policy) {
    if (policy == Policy.DELREF) {
      key.stream().groups().forEach((name, group) -> acknowledge(name, group, id));
    }
    if (!key.stream().delete(id)) {
      return false;
    }
    deleted.add(id);
    changes++;
    return true;
  }

  /// Logs and announces the changes. Only a deletion emits a keyspace event, for which the key is
  /// reported as changed a second time (`EventRule.THEN_XDEL`).
  void finish() {
    acknowledgedByGroup.forEach((name, ids) -> log("XACK", ids, key.key(), name));
    key.changed(changes);
    if (!deleted.isEmpty()) {
      log("XDEL", deleted, key.key());
      key.touched();
    }
  }

  private void log(String command, List<StreamId> ids, Slice... first) {
    if (call.isLogged()) {
      Stream<Slice> arguments = Stream.concat(Stream.of(first), ids.stream().map(StreamId::text));
      call.effect(command, arguments.toArray(Slice[]::new));
    }
  }
}
