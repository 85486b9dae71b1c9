package dev.rediscover.types.zset;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.Growth;
import dev.rediscover.collection.Listpack;
import dev.rediscover.collection.ScoreChange;
import dev.rediscover.collection.ScoreText;
import dev.rediscover.collection.SortedSetValue;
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

/// The descriptor of sorted sets.
@NullMarked
public final class SortedSetType extends RedisType<SortedSetValue> {
  private static final int MEMBERS_OLD = 3;
  private static final int MEMBERS = 5;
  private static final int ZIPLIST = 12;
  private static final int LISTPACK = 17;

  // These replace the length of a text score that is not finite.
  private static final int MINUS_INFINITY = 255;
  private static final int INFINITY = 254;
  private static final int NOT_A_NUMBER = 253;

  /// Creates the descriptor.
  public SortedSetType() {
    super(ValueType.ZSET, EventClass.SORTED_SET, SortedSetCommands::addTo);
  }

  @Override
  public Map<Integer, String> encodings() {
    // formatter:off
    return Map.of(MEMBERS_OLD, "Zset", MEMBERS, "Zset", ZIPLIST, "Zset ziplist",
                  LISTPACK, "Zset listpack");
    // formatter:on
  }

  @Override
  public int encoding(SortedSetValue set) {
    return set.isCompact() ? LISTPACK : MEMBERS;
  }

  /// Writes the members in descending order, because Redis then inserts each at the head.
  @Override
  public void write(SortedSetValue set, RdbWriter out) {
    Slice compact = new Slice();
    if (set.compact(compact)) {
      out.string(compact);
    } else {
      out.length(set.size());
      set.range(
          0,
          set.size(),
          true,
          (member, score) -> {
            out.string(member);
            out.real(score);
          });
    }
  }

  @Override
  public @Nullable KeptValue keep(SortedSetValue set, Keyspace home) {
    return set.table() == null ? null : new KeptTable(set, home);
  }

  @Override
  public SortedSetValue read(int encoding, RdbReader in, Growth growth) {
    return switch (encoding) {
      case MEMBERS, MEMBERS_OLD ->
          Unfinished.filled(
                  new SortedSetValue(), set -> readMembers(set, encoding == MEMBERS, in, growth))
              .compacted(growth.limits());
      case ZIPLIST -> of(Packs.ziplist(in), in, growth);
      case LISTPACK -> of(Packs.listpack(in), in, growth);
      default -> throw new IllegalArgumentException("encoding " + encoding);
    };
  }

  private static SortedSetValue of(Listpack pairs, RdbReader in, Growth growth) {
    return Packs.sound(SortedSetValue.of(pairs, growth), in, "sorted set");
  }

  private static void readMembers(
      SortedSetValue set, boolean isBinary, RdbReader in, Growth growth) {
    long members = in.length();
    // Start with a table, because the compact encoding loses the sign of -0.
    set.expect(Long.MAX_VALUE, growth);
    BulkTables.presized(
        set.table(), members, () -> readMembers(set, members, isBinary, in, growth));
  }

  private static void readMembers(
      SortedSetValue set, long members, boolean isBinary, RdbReader in, Growth growth) {
    Slice bytes = new Slice();
    for (long left = members; left > 0; left--) {
      // Reading the score may overwrite the buffer that holds the member.
      Slice member = in.string(bytes).copy();
      double score = isBinary ? in.real() : textScore(in);
      if (Double.isNaN(score)) {
        throw in.damaged("a NaN score");
      }
      if (set.put(member, score, growth) != ScoreChange.ADDED) {
        throw in.damaged("a sorted set with a duplicate member");
      }
    }
  }

  private static double textScore(RdbReader in) {
    int length = in.octet();
    return switch (length) {
      case MINUS_INFINITY -> Double.NEGATIVE_INFINITY;
      case INFINITY -> Double.POSITIVE_INFINITY;
      case NOT_A_NUMBER -> Double.NaN;
      default -> {
        Slice text = in.bytes(length, new Slice());
        yield ScoreText.isScore(text) ? ScoreText.parse(text) : Double.NaN;
      }
    };
  }

  @Override
  public void estimate(int encoding, RdbReader in, RestoreCost cost) {
    switch (encoding) {
      case MEMBERS_OLD -> cost.repeat(cost::string, () -> textScore(in));
      case MEMBERS -> cost.repeat(cost::string, in::int64);
      default -> cost.compact();
    }
  }

  /// An RDB file has the member before the score, but ZADD takes the score first.
  @Override
  public void rewrite(int encoding, RdbReader in, ElementCommands out) throws IOException {
    Slice bytes = new Slice();
    out.begin("ZADD");
    if (encoding == LISTPACK) {
      Listpack pairs = Packs.listpack(in);
      for (int at = pairs.first(); at != Listpack.NOWHERE; at = pairs.next(pairs.next(at))) {
        out.word(pairs.get(pairs.next(at), bytes));
        out.word(pairs.get(at, bytes));
        out.elementEnds();
      }
      return;
    }
    for (long left = in.length(); left > 0; left--) {
      Slice member = in.string(bytes).copy();
      out.score(in.real());
      out.word(member);
      out.elementEnds();
    }
  }

  @Override
  public void digest(SortedSetValue set, Digest out) {
    set.forEachScored(
        (member, score) -> out.addUnordered(member, Slice.of(Double.toString(score))));
  }

  @Override
  public SortedSetValue sample(List<Slice> elements, Growth growth) {
    SortedSetValue set = new SortedSetValue();
    elements.forEach(element -> set.put(element, (double) set.size(), growth));
    return set;
  }
}
