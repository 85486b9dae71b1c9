package dev.rediscover.rdb;

import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.CompactLimits;
import dev.rediscover.collection.FieldExpiry;
import dev.rediscover.collection.Growth;
import dev.rediscover.command.Databases;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbException;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbType;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.ValueFormat;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import dev.rediscover.types.RedisType;
import org.jspecify.annotations.Nullable;

/// How lists, sets, hashes, sorted sets and streams are written in a snapshot, and read: those of Redis from its
/// first version to 8.8, and of Valkey.
///
/// ```
///            we write                                          we also read
///   list     18 nodes, each a listpack                         1 elements, 10 a ziplist, 14 ziplists
///   set      11 an array of numbers, 2 members                 20 a listpack
///   hash     16 a listpack, 4 pairs                            9 a zipmap, 13 a ziplist
///            24 pairs with TTLs                                25 a listpack with TTLs, Valkey's 22
///   zset     17 a listpack, 5 members with binary scores       3 with scores as text, 12 a ziplist
///   stream   19 blocks, each a listpack; groups                15, 21, 26, 27 with less or more beside them
/// ```
///
/// What the compact layouts have in memory is what the snapshot has: it is written as it is, and taken
/// over as it is once every byte of it has been looked at.
///
/// Thread: engine.
public final class CollectionFormats implements ValueFormat {
  /// How much is written at once: a tenth of a millisecond or two.
  private static final long LARGE_BYTES = 64 << 10;

  private final CompactLimits limits;
  private final @Nullable ModuleTypes modules;
  private long largeBytes = LARGE_BYTES;

  /// @param limits how large compact layouts may be that are read
  public CollectionFormats(CompactLimits limits) {
    this(limits, null);
  }

  /// @param modules reads the values of plugins; null to refuse them
  public CollectionFormats(CompactLimits limits, @Nullable ModuleTypes modules) {
    this.limits = limits;
    this.modules = modules;
  }

  @Override
  public int version(Databases databases) {
    for (int i = 0; i < databases.count(); i++) {
      if (databases.get(i).expiry() instanceof FieldExpiry fields && fields.hashCount() > 0) {
        return DumpPayload.FIELD_TTL_VERSION;
      }
    }
    return RdbType.VERSION;
  }

  @Override
  public int typeByte(Value value) {
    return Codecs.of(value).encoding(value);
  }

  @Override
  public void write(Value value, RdbWriter out) {
    Codecs.of(value).write(value, out);
  }

  /// Says from how many bytes on a collection is large: for tests.
  public void largeFrom(long bytes) {
    largeBytes = bytes;
  }

  @Override
  public KeptValue keep(Value value, Keyspace home) {
    // A plugin may fail to encode a value of any size, which its codec must find out now.
    boolean isSmall = value.bytes() < largeBytes && !(value instanceof ModuleValue);
    return isSmall ? null : Codecs.of(value).keep(value, home);
  }

  @Override
  public boolean reads(int typeByte) {
    return typeByte == ModuleValue.RDB_TYPE ? modules != null : Codecs.redisType(typeByte) != null;
  }

  @Override
  public Value read(int typeByte, RdbReader in, Keyspace home) {
    boolean isModule = typeByte == ModuleValue.RDB_TYPE && modules != null;
    Value value = isModule ? modules.read(in) : read(typeByte, in, new Growth(limits, home));
    return value instanceof CollectionValue collection && collection.size() == 0 ? null : value;
  }

  private static Value read(int typeByte, RdbReader in, Growth growth) {
    RedisType<Value> type = Codecs.redisType(typeByte);
    if (type == null) {
      throw new IllegalArgumentException(RdbType.nameOf(typeByte));
    }
    try {
      return type.read(typeByte, in, growth);
    } catch (RdbException damaged) {
      // Redis' words, which people look for in its log.
      throw new RdbException(
          type.encodings().get(typeByte) + " integrity check failed. " + damaged.getMessage());
    }
  }
}
