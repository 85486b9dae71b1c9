package dev.rediscover.types.set;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.Growth;
import dev.rediscover.collection.IntSet;
import dev.rediscover.collection.Listpack;
import dev.rediscover.collection.MemberFilter;
import dev.rediscover.collection.SetValue;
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

/// The descriptor of sets.
@NullMarked
public final class SetType extends RedisType<SetValue> {
  private static final int MEMBERS = 2;
  private static final int INTSET = 11;
  private static final int LISTPACK = 20;

  /// Creates the descriptor.
  public SetType() {
    super(ValueType.SET, EventClass.SET, SetCommands::addTo);
  }

  @Override
  public Map<Integer, String> encodings() {
    return Map.of(MEMBERS, "Set", INTSET, "Intset", LISTPACK, "Set listpack");
  }

  @Override
  public int encoding(SetValue set) {
    return set.compact(new Slice()) ? INTSET : MEMBERS;
  }

  @Override
  public void write(SetValue set, RdbWriter out) {
    Slice compact = new Slice();
    if (set.compact(compact)) {
      out.string(compact);
    } else {
      out.length(set.size());
      set.forEach(out::string);
    }
  }

  @Override
  public @Nullable KeptValue keep(SetValue set, Keyspace home) {
    return set.table() == null ? null : new KeptTable(set, home);
  }

  @Override
  public SetValue read(int encoding, RdbReader in, Growth growth) {
    return switch (encoding) {
      case MEMBERS -> Unfinished.filled(new SetValue(), set -> readMembers(set, in, growth));
      case LISTPACK -> {
        Listpack members = Packs.listpack(in);
        yield Unfinished.filled(new SetValue(), set -> addMembers(set, members, in, growth));
      }
      case INTSET -> Packs.sound(SetValue.ofNumbers(in.string(new Slice()), growth), in, "intset");
      default -> throw new IllegalArgumentException("encoding " + encoding);
    };
  }

  private static void readMembers(SetValue set, RdbReader in, Growth growth) {
    Slice member = new Slice();
    long members = in.length();
    set.expect(members, growth);
    MemberFilter seen = new MemberFilter(members);
    BulkTables.presized(
        set.table(),
        members,
        () -> {
          for (long left = members; left > 0; left--) {
            add(set, in.string(member), seen, in, growth);
          }
        });
  }

  private static void addMembers(SetValue set, Listpack members, RdbReader in, Growth growth) {
    Slice member = new Slice();
    MemberFilter seen = new MemberFilter(members.count());
    for (int at = members.first(); at != Listpack.NOWHERE; at = members.next(at)) {
      add(set, members.get(at, member), seen, in, growth);
    }
  }

  private static void add(
      SetValue set, Slice member, MemberFilter seen, RdbReader in, Growth growth) {
    boolean isNew = set.table() == null && seen.add(member);
    if (!set.add(member, isNew, growth.limits(), growth.keyspace())) {
      throw in.damaged("a set with a duplicate member");
    }
  }

  @Override
  public void estimate(int encoding, RdbReader in, RestoreCost cost) {
    if (encoding == MEMBERS) {
      cost.repeat(cost::string);
    } else {
      cost.compact();
    }
  }

  @Override
  public void rewrite(int encoding, RdbReader in, ElementCommands out) throws IOException {
    if (encoding == MEMBERS) {
      out.copyStrings("SADD", in, 1);
      return;
    }
    out.begin("SADD");
    IntSet numbers = Packs.sound(IntSet.read(in.string(new Slice())), in, "intset");
    for (int i = 0; i < numbers.count(); i++) {
      out.word(Slice.of(Numbers.toBytes(numbers.get(i))));
      out.elementEnds();
    }
  }

  @Override
  public void digest(SetValue set, Digest out) {
    set.forEach(out::addUnordered);
  }

  @Override
  public SetValue sample(List<Slice> elements, Growth growth) {
    SetValue set = new SetValue();
    elements.forEach(element -> set.add(element, growth.limits(), growth.keyspace()));
    return set;
  }
}
