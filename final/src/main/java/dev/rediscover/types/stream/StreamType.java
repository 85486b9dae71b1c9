package dev.rediscover.types.stream;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.Growth;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.collection.StreamWalk;
import dev.rediscover.command.traits.EventClass;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.ValueType;
import dev.rediscover.types.RedisType;
import dev.rediscover.types.encoding.ElementCommands;
import dev.rediscover.types.encoding.RestoreCost;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The descriptor of streams.
@NullMarked
public final class StreamType extends RedisType<StreamValue> {
  /// A pending entry of a consumer group takes about 41 bytes in a payload and 136 in memory.
  private static final int GROUP_FACTOR = 4;

  /// Creates the descriptor.
  public StreamType() {
    super(ValueType.STREAM, EventClass.STREAM, StreamCommands::addTo);
  }

  @Override
  public Map<Integer, String> encodings() {
    String name = "Stream listpack";
    // formatter:off
    return Map.of(StreamFormat.OLD_BLOCKS, name, StreamFormat.BLOCKS, name,
                  StreamFormat.ACTIVE_BLOCKS, name, StreamFormat.IDEMPOTENT_BLOCKS, name,
                  StreamFormat.PRODUCED_BLOCKS, name);
    // formatter:on
  }

  @Override
  public int encoding(StreamValue stream) {
    return StreamFormat.BLOCKS;
  }

  @Override
  public void write(StreamValue stream, RdbWriter out) {
    StreamFormat.write(stream, out);
  }

  @Override
  public KeptValue keep(StreamValue stream, Keyspace home) {
    return new KeptStream(stream, stream);
  }

  @Override
  public StreamValue read(int encoding, RdbReader in, Growth growth) {
    return StreamFormat.read(encoding, in);
  }

  @Override
  public void estimate(int encoding, RdbReader in, RestoreCost cost) {
    cost.repeat(cost::pair);
    cost.rest(GROUP_FACTOR);
  }

  @Override
  public void rewrite(int encoding, RdbReader in, ElementCommands out) throws IOException {
    StreamRewrite.write(in, out);
  }

  /// Omits delivery times and counts, because not every delivery is replicated.
  @Override
  public void digest(StreamValue stream, Digest out) {
    StreamWalk walk = stream.walk(StreamId.MIN, StreamId.MAX);
    while (walk.next()) {
      out.add(walk.id().text());
      walk.forEach((field, value) -> {
        out.add(field);
        out.add(value);
      });
    }
    out.add(stream.last().text());
    stream
        .groups()
        .forEach((name, group) -> {
          out.add(name);
          out.add(group.last().text());
          group
              .pending()
              .forEach((id, delivery) -> {
                out.add(id.text());
                out.add(delivery.owner().name());
              });
        });
  }

  @Override
  public StreamValue sample(List<Slice> elements, Growth growth) {
    StreamValue stream = new StreamValue();
    for (Slice element : elements) {
      stream.add(stream.last().next(), new Slice[] {element, element}, growth.limits());
    }
    return stream;
  }
}
