package dev.rediscover.collection;

import dev.rediscover.bytes.Slice;
import dev.rediscover.store.Keyspace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/// Union, intersection and difference of sets, a member at a time.
///
/// A set that does not exist is null.
///
/// Thread: engine.
public final class SetAlgebra {
  private final CompactLimits limits;
  private final Keyspace keyspace;

  /// @param limits of sets that are made on the way
  /// @param keyspace whose memory they take
  public SetAlgebra(CompactLimits limits, Keyspace keyspace) {
    this.limits = limits;
    this.keyspace = keyspace;
  }

  /// Shows what is in all of the sets.
  ///
  /// The smallest set is walked through, the others are asked from the next larger one on: O(N * M),
  /// N being the size of the smallest, M the number of sets.
  public void intersect(List<SetValue> sets, Consumer<Slice> visitor) {
    if (sets.contains(null)) {
      return;
    }
    List<SetValue> bySize = new ArrayList<>(sets);
    bySize.sort(Comparator.comparingLong(SetValue::size));
    filter(bySize.removeFirst(), bySize, true, visitor);
  }

  /// Shows the members of a set that all others have, or that all others lack.
  private static void filter(
      SetValue set, List<SetValue> others, boolean has, Consumer<Slice> visitor) {
    if (others.isEmpty()) {
      set.forEach(visitor);
      return;
    }
    set.filter(
        others.getFirst(),
        has,
        member -> {
          for (int i = 1; i < others.size(); i++) {
            if (others.get(i).has(member) != has) {
              return;
            }
          }
          visitor.accept(member);
        });
  }

  /// Shows what is in any of the sets, and returns it as a new set, which the caller must store or
  /// release: O(N), N being the size of all sets.
  public SetValue unite(List<SetValue> sets, Consumer<Slice> visitor) {
    // A set that is too large for any compact encoding is copied whole, which needs no hashing.
    SetValue largest = null;
    long size = Math.max(limits.intSetEntries(), limits.setEntries());
    for (SetValue set : sets) {
      if (set != null && set.table() != null && set.size() > size) {
        largest = set;
        size = set.size();
      }
    }
    SetValue union = largest == null ? new SetValue() : largest.copy();
    union.forEach(visitor);
    for (SetValue set : sets) {
      if (set != null && set != largest) {
        boolean isFirst = union.size() == 0;
        set.forEach(member -> {
          if (union.add(member, isFirst, limits, keyspace)) {
            visitor.accept(member);
          }
        });
      }
    }
    return union;
  }

  /// Shows what is in the first set and in none of the others.
  ///
  /// Either each member of the first is looked for in the others, or all members of the others are
  /// taken out of a copy of the first: whatever is less work.
  public void subtract(List<SetValue> sets, Consumer<Slice> visitor) {
    SetValue first = sets.getFirst();
    if (first == null) {
      return;
    }
    List<SetValue> others = new ArrayList<>(sets.subList(1, sets.size()));
    others.removeIf(Objects::isNull);
    long all = first.size() + others.stream().mapToLong(SetValue::size).sum();
    // Half: most members are found before the last set.
    if (first.size() * (others.size() + 1) / 2 <= all) {
      filter(first, others, false, visitor);
      return;
    }
    SetValue left = first.copy();
    for (SetValue other : others) {
      other.forEach(left::remove);
    }
    left.forEach(visitor);
    left.release(Integer.MAX_VALUE);
  }
}
