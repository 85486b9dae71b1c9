package dev.rediscover.types.hash;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.Growth;
import dev.rediscover.collection.HashValue;
import dev.rediscover.collection.Listpack;
import dev.rediscover.command.traits.EventClass;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.store.BulkTables;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.ValueType;
import dev.rediscover.types.RedisType;
import dev.rediscover.types.encoding.ElementCommands;
import dev.rediscover.types.encoding.KeptTable;
import dev.rediscover.types.encoding.Packs;
import dev.rediscover.types.encoding.RestoreCost;
import dev.rediscover.types.encoding.Unfinished;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The descriptor of hashes.
@NullMarked
public final class HashType extends RedisType<HashValue> {
  private static final int PAIRS = 4;
  private static final int ZIPMAP = 9;
  private static final int ZIPLIST = 13;
  private static final int LISTPACK = 16;

  /// Creates the descriptor.
  public HashType() {
    super(ValueType.HASH, EventClass.HASH, HashCommands::addTo);
  }

  @Override
  public Map<Integer, String> encodings() {
    // formatter:off
    return Map.of(
        PAIRS, "Hash", ZIPMAP, "Zipmap", ZIPLIST, "Hash ziplist", LISTPACK, "Hash listpack",
        ExpiringHashFormat.TABLE, "Hash", ExpiringHashFormat.VALKEY, "Hash",
        ExpiringHashFormat.LISTPACK, "Hash listpack");
    // formatter:on
  }

  @Override
  public int encoding(HashValue hash) {
    if (hash.hasDeadlines()) {
      return ExpiringHashFormat.TABLE;
    }
    return hash.compact(new Slice()) ? LISTPACK : PAIRS;
  }

  @Override
  public void write(HashValue hash, RdbWriter out) {
    Slice compact = new Slice();
    if (hash.hasDeadlines()) {
      ExpiringHashFormat.write(hash, out);
    } else if (hash.compact(compact)) {
      out.string(compact);
    } else {
      out.length(hash.size());
      hash.forEach((field, value) -> {
        out.string(field);
        out.string(value);
      });
    }
  }

  @Override
  public @Nullable KeptValue keep(HashValue hash, Keyspace home) {
    return hash.table() == null ? null : new KeptTable(hash, home);
  }

  @Override
  public HashValue read(int encoding, RdbReader in, Growth growth) {
    return switch (encoding) {
      case PAIRS -> Unfinished.filled(new HashValue(), hash -> readPairs(hash, in, growth));
      case ZIPMAP -> {
        Listpack pairs = Packs.zipmap(in);
        yield Unfinished.filled(new HashValue(), hash -> addPairs(hash, pairs, in, growth));
      }
      case ZIPLIST -> of(Packs.ziplist(in), in, growth);
      case LISTPACK -> of(Packs.listpack(in), in, growth);
      default -> ExpiringHashFormat.read(encoding, in, growth);
    };
  }

  private static HashValue of(Listpack pairs, RdbReader in, Growth growth) {
    return Packs.sound(HashValue.of(pairs, growth), in, "hash");
  }

  private static void readPairs(HashValue hash, RdbReader in, Growth growth) {
    long pairs = in.length();
    hash.expect(pairs, growth);
    Slice bytes = new Slice();
    BulkTables.presized(
        hash.table(),
        pairs,
        () -> {
          for (long left = pairs; left > 0; left--) {
            // Reading the value may overwrite the buffer that holds the field.
            ExpiringHashFormat.put(hash, in.string(bytes).copy(), in.string(bytes), in, growth);
          }
        });
  }

  private static void addPairs(HashValue hash, Listpack pairs, RdbReader in, Growth growth) {
    Slice field = new Slice();
    Slice value = new Slice();
    hash.expect(pairs.count() / 2, growth);
    for (int at = pairs.first(); at != Listpack.NOWHERE; at = pairs.next(at)) {
      pairs.get(at, field);
      at = pairs.next(at);
      ExpiringHashFormat.put(hash, field, pairs.get(at, value), in, growth);
    }
  }

  @Override
  public void estimate(int encoding, RdbReader in, RestoreCost cost) {
    switch (encoding) {
      case PAIRS -> cost.repeat(cost::pair);
      case ZIPMAP, ZIPLIST, LISTPACK -> cost.compact();
      default -> ExpiringHashFormat.estimate(encoding, in, cost);
    }
  }

  @Override
  public void rewrite(int encoding, RdbReader in, ElementCommands out) throws IOException {
    switch (encoding) {
      case PAIRS -> out.copyStrings("HSET", in, 2);
      case LISTPACK -> out.copyListpack("HSET", Packs.listpack(in), 2);
      default -> ExpiringHashFormat.rewrite(in, out);
    }
  }

  @Override
  public void digest(HashValue hash, Digest out) {
    hash.forEachWithDeadline((field, value, deadline) -> {
      if (deadline == HashValue.NO_DEADLINE) {
        out.addUnordered(field, value);
      } else {
        out.addUnordered(field, value, Slice.of(Numbers.toBytes(deadline)));
      }
    });
  }

  @Override
  public HashValue sample(List<Slice> elements, Growth growth) {
    HashValue hash = new HashValue();
    elements.forEach(element -> hash.put(element, element, growth.limits(), growth.keyspace()));
    return hash;
  }
}
