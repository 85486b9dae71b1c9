package dev.rediscover.types.sort;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.ListValue;
import dev.rediscover.collection.SetValue;
import dev.rediscover.collection.SortedSetValue;
import dev.rediscover.command.Call;
import dev.rediscover.command.Reals;
import dev.rediscover.resp.RespError;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.StoreException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The elements of a collection in the order that SORT asks for.
///
/// Thread: engine.
final class Sorting {
  /// An element and what it is sorted by: a number, and among equal numbers a text, null first.
  private record Weighed(Slice element, double number, Slice text) implements Comparable<Weighed> {
    @Override
    public int compareTo(Weighed other) {
      if (number != other.number) {
        return number < other.number ? -1 : 1;
      }
      return text == null || other.text == null
          ? Boolean.compare(text != null, other.text != null)
          : text.compareTo(other.text);
    }
  }

  private Sorting() {}

  /// The elements that SORT gives, in their order.
  ///
  /// @throws StoreException if the key holds no list, set or sorted set
  /// @throws RespError if they are to be sorted by number, and one is none
  static List<Slice> run(Call call, SortOptions options) {
    Keyspace keyspace = call.keyspace();
    int handle = call.counted(call.word(1), keyspace.find(call.word(1)));
    if (handle == Keyspace.NONE) {
      return List.of();
    }
    if (!(keyspace.object(handle) instanceof CollectionValue value)) {
      throw StoreException.wrongType();
    }
    int size = Math.toIntExact(value.size());
    int from = Math.clamp(options.offset(), 0, size);
    int to = options.count() < 0 ? size : from + (int) Math.min(size - from, options.count());
    if (options.unsorted() && !(value instanceof SetValue)) {
      return elements(value, from, to, options.descending());
    }
    List<Slice> elements = elements(value, 0, size, false);
    // A set has no order of its own: what is kept, or goes on in a script, must not depend on
    // chance, also among elements that weigh the same.
    boolean isKept = options.target() != null || call.session().isScript();
    boolean mayTie = options.unsorted() || (options.alphabetic() && options.by() != null);
    if (value instanceof SetValue && isKept && mayTie) {
      elements.sort(options.descending() ? Comparator.reverseOrder() : null);
    }
    if (!options.unsorted()) {
      sort(call, options, elements, to);
    }
    return elements.subList(from, to);
  }

  /// Copies a range of a list or sorted set, counted from either end, or all of a set.
  private static List<Slice> elements(CollectionValue value, int from, int to, boolean backwards) {
    List<Slice> elements = new ArrayList<>(to - from);
    long first = backwards ? value.size() - to : from;
    switch (value) {
      case ListValue list -> list.forEach(first, to - from, one -> elements.add(one.copy()));
      case SortedSetValue set ->
          set.range(first, first + to - from, (member, _) -> elements.add(member.copy()));
      case SetValue set -> set.forEach(one -> elements.add(one.copy()));
      default -> throw StoreException.wrongType();
    }
    return backwards ? elements.reversed() : elements;
  }

  /// Puts the first `wanted` elements of a stable sort at the start of the list, in O(N log wanted).
  private static void sort(Call call, SortOptions options, List<Slice> elements, int wanted) {
    Comparator<Weighed> order =
        options.descending() ? Comparator.reverseOrder() : Comparator.naturalOrder();
    List<Weighed> best = new ArrayList<>();
    Weighed cutoff = null;
    for (Slice element : elements) {
      Weighed one = weigh(call, options, element);
      if (cutoff == null || order.compare(one, cutoff) < 0) {
        best.add(one);
      }
      if (best.size() > 2L * wanted) {
        best.sort(order);
        cutoff = best.get(wanted);
        best.subList(wanted, best.size()).clear();
      }
    }
    best.sort(order);
    for (int i = 0; i < wanted; i++) {
      elements.set(i, best.get(i).element());
    }
  }

  private static Weighed weigh(Call call, SortOptions options, Slice element) {
    Slice by = options.by() == null ? element : options.by().lookUp(call, element);
    if (!options.alphabetic()) {
      return new Weighed(element, number(by), element);
    }
    return new Weighed(element, 0, by == null || options.by() == null ? by : by.copy());
  }

  private static double number(Slice text) {
    Slice digits = text == null ? new Slice() : asInC(text);
    if (digits.isEmpty()) {
      return 0;
    }
    try {
      // 0.0 and -0.0 are equal to a client.
      return Reals.parse(digits) + 0.0;
    } catch (RespError notANumber) {
      throw new RespError("ERR One or more scores can't be converted into double");
    }
  }

  /// Redis lets C read the numbers: a text ends at a NUL, blanks before the digits don't count, and
  /// nothing at all is 0.
  private static Slice asInC(Slice text) {
    int end = text.untilNul().length();
    int from = 0;
    while (from + 1 < end && Character.isWhitespace(text.at(from))) {
      from++;
    }
    return Slice.of(text.array(), text.offset() + from, end - from);
  }
}
