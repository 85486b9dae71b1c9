package dev.rediscover.client;

import dev.rediscover.resp.RespValue;
import dev.rediscover.sharding.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Who has which slot, as a client believes. It never changes: news give a new map.
///
/// Thread: any.
final class SlotMap {
  /// Nothing is known.
  static final SlotMap EMPTY = new SlotMap(new Shard[Slots.COUNT], List.of());

  /// Nodes that have the same slots.
  record Shard(NodeAddress primary, List<NodeAddress> replicas) {}

  /// By slot; null where nobody has it.
  private final Shard[] shards;

  /// Each one once. Those that have lost their last slot stay until the next whole map.
  private final List<Shard> different;

  private SlotMap(Shard[] shards, List<Shard> different) {
    this.shards = shards;
    this.different = different;
  }

  /// One node has everything: a server that isn't part of a cluster.
  static SlotMap of(NodeAddress alone) {
    Shard shard = new Shard(alone, List.of());
    Shard[] shards = new Shard[Slots.COUNT];
    Arrays.fill(shards, shard);
    return new SlotMap(shards, List.of(shard));
  }

  /// Reads the reply to CLUSTER SLOTS: for each range of slots the first one, the last one, the primary, its
  /// replicas.
  ///
  /// @param asked who has answered: a node that doesn't know its own address leaves it out
  /// @throws IllegalArgumentException if the reply is something else
  static SlotMap read(RespValue reply, NodeAddress asked) {
    Shard[] shards = new Shard[Slots.COUNT];
    Set<Shard> different = new LinkedHashSet<>();
    for (RespValue range : elements(reply)) {
      List<RespValue> parts = elements(range);
      if (parts.size() < 3) {
        throw new IllegalArgumentException("CLUSTER SLOTS returned a range without a node");
      }
      List<NodeAddress> nodes = new ArrayList<>();
      for (RespValue node : parts.subList(2, parts.size())) {
        nodes.add(node(elements(node), asked));
      }
      Shard shard = new Shard(nodes.getFirst(), List.copyOf(nodes.subList(1, nodes.size())));
      int last = slot(parts.get(1));
      for (int slot = slot(parts.get(0)); slot <= last; slot++) {
        shards[slot] = shard;
      }
      different.add(shard);
    }
    return new SlotMap(shards, List.copyOf(different));
  }

  private static List<RespValue> elements(RespValue value) {
    if (value instanceof RespValue.Array(List<RespValue> elements)) {
      return elements;
    }
    throw new IllegalArgumentException("expected an array from CLUSTER SLOTS: " + value);
  }

  private static int slot(RespValue value) {
    if (value instanceof RespValue.Int(long slot) && slot >= 0 && slot < Slots.COUNT) {
      return (int) slot;
    }
    throw new IllegalArgumentException("invalid slot in CLUSTER SLOTS: " + value);
  }

  private static NodeAddress node(List<RespValue> parts, NodeAddress asked) {
    String host = parts.getFirst() instanceof RespValue.Bulk bulk ? bulk.bytes().toString() : "";
    // A question mark: the node should have a host name, and nobody has told it which.
    boolean isKnown = !host.isEmpty() && !host.equals("?");
    if (parts.size() > 1 && parts.get(1) instanceof RespValue.Int(long port)) {
      return new NodeAddress(isKnown ? host : asked.host(), Math.toIntExact(port));
    }
    throw new IllegalArgumentException("invalid node in CLUSTER SLOTS: " + parts);
  }

  /// The nodes that have a slot, or null.
  Shard shard(int slot) {
    return shards[slot];
  }

  /// This map with another owner of one slot.
  SlotMap with(int slot, NodeAddress primary) {
    Shard[] changed = shards.clone();
    for (Shard shard : different) {
      if (shard.primary().equals(primary)) {
        changed[slot] = shard;
        return new SlotMap(changed, different);
      }
    }
    List<Shard> more = new ArrayList<>(different);
    more.add(new Shard(primary, List.of()));
    changed[slot] = more.getLast();
    return new SlotMap(changed, List.copyOf(more));
  }

  /// All primaries that have slots.
  List<NodeAddress> primaries() {
    return different.stream().map(Shard::primary).distinct().toList();
  }

  /// All nodes, primaries first.
  List<NodeAddress> nodes() {
    Set<NodeAddress> found = new LinkedHashSet<>(primaries());
    different.forEach(shard -> found.addAll(shard.replicas()));
    return List.copyOf(found);
  }

  @Override
  public String toString() {
    return "SlotMap" + different;
  }
}
