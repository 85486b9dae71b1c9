package dev.rediscover.collection;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamConsumer.Delivery;
import java.util.Collection;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/// Consumers that share a stream: each entry goes to one of them. The group remembers how far it has come, and
/// which entries nobody has acknowledged yet.
///
/// Thread: engine.
/// Invariant: each pending entry is also among those of its owner, who is a consumer of this group.
public final class StreamGroup {
  /// How many entries were read is unknown.
  public static final long UNKNOWN = -1;

  private static final int OBJECT_BYTES = 32 + 2 * 48;

  /// Of an id, its delivery, and a node in each of the two trees.
  private static final int PENDING_BYTES = 24 + 32 + 2 * 40;

  /// Of a consumer, his name and tree, and his node in the group's.
  private static final int CONSUMER_BYTES = 24 + 24 + 16 + 48 + 40;

  private final TreeMap<StreamId, Delivery> pending = new TreeMap<>();
  private final TreeMap<Slice, StreamConsumer> consumers = new TreeMap<>();
  private final LongConsumer onGrowth;
  private StreamId last;
  private long read;
  private long nameBytes;

  /// @param last the id of the last entry that is not to be given to anybody
  /// @param read how many entries there were up to that one, or [#UNKNOWN]
  /// @param onGrowth receives each change of [#bytes()]
  StreamGroup(StreamId last, long read, LongConsumer onGrowth) {
    this.onGrowth = onGrowth;
    this.last = last;
    this.read = read;
  }

  /// The last entry that was given to anybody.
  public StreamId last() {
    return last;
  }

  /// How many entries the stream ever had up to the last one that was given to anybody, or [#UNKNOWN].
  public long read() {
    return read;
  }

  /// The group has come so far.
  public void reached(StreamId id, long entries) {
    last = id;
    read = entries;
  }

  /// What nobody has acknowledged, by id.
  public TreeMap<StreamId, Delivery> pending() {
    return pending;
  }

  public Collection<StreamConsumer> consumers() {
    return consumers.values();
  }

  /// The consumer of this name, or null.
  public StreamConsumer consumer(Slice name) {
    return consumers.get(name);
  }

  /// Adds a consumer.
  ///
  /// @return null if there is one of this name
  public StreamConsumer addConsumer(Slice name, long nowMillis) {
    if (consumers.containsKey(name)) {
      return null;
    }
    StreamConsumer consumer = new StreamConsumer(name.copy(), nowMillis);
    consumers.put(consumer.name(), consumer);
    nameBytes += name.length();
    onGrowth.accept(CONSUMER_BYTES + (long) name.length());
    return consumer;
  }

  /// Takes a consumer out, with all that he has not acknowledged.
  public void removeConsumer(StreamConsumer consumer) {
    long before = bytes();
    consumer.pending().keySet().forEach(pending::remove);
    consumers.remove(consumer.name());
    nameBytes -= consumer.name().length();
    onGrowth.accept(bytes() - before);
  }

  /// An entry goes to a consumer, whoever had it before.
  ///
  /// @param millis when, since 1970
  /// @param count how often it was given to anybody, this time included
  public Delivery give(StreamId id, StreamConsumer consumer, long millis, long count) {
    Delivery delivery = pending.get(id);
    if (delivery == null) {
      delivery = new Delivery(consumer, millis, count);
      pending.put(id, delivery);
      consumer.pending().put(id, delivery);
      onGrowth.accept(PENDING_BYTES);
      return delivery;
    }
    if (delivery.owner() != consumer) {
      delivery.owner().pending().remove(id);
      consumer.pending().put(id, delivery);
      delivery.owner(consumer);
    }
    delivery.again(millis, count);
    return delivery;
  }

  /// An entry is pending no longer.
  ///
  /// @return whether it was
  public boolean acknowledge(StreamId id) {
    Delivery delivery = pending.remove(id);
    if (delivery != null) {
      delivery.owner().pending().remove(id);
      onGrowth.accept(-PENDING_BYTES);
    }
    return delivery != null;
  }

  /// Copies the consumers and their pending entries into an empty group.
  void copyTo(StreamGroup copy) {
    for (StreamConsumer consumer : consumers()) {
      StreamConsumer twin = copy.addConsumer(consumer.name(), consumer.seenMillis());
      twin.setActiveMillis(consumer.activeMillis());
      consumer.pending().forEach((id, each) -> copy.give(id, twin, each.millis(), each.count()));
    }
  }

  /// Bytes that it takes on the heap, about.
  long bytes() {
    return OBJECT_BYTES
        + nameBytes
        + (long) CONSUMER_BYTES * consumers.size()
        + (long) PENDING_BYTES * pending.size();
  }
}
