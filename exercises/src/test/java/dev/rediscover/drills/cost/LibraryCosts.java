package dev.rediscover.drills.cost;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.RandomAccess;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// How many elements a call of the JDK's collection or array methods visits or moves. An unknown
/// call is free, so a gap in this table can accept a slow solution but cannot reject a fast one.
final class LibraryCosts {
  private static final Set<String> DESCENDING_A_TREE =
      Set.of(
          "add",
          "offer",
          "put",
          "merge",
          "computeIfAbsent",
          "remove",
          "poll",
          "pollFirst",
          "pollFirstEntry");

  /// The views that count their entries. A descending view of a `TreeMap` may be unbounded, and
  /// then asks its map.
  private static final Set<String> RANGE_VIEW =
      Set.of(
          "java.util.TreeMap$AscendingSubMap", "java.util.concurrent.ConcurrentSkipListMap$SubMap");

  /// `copyOf` returns these as they are.
  private static final Set<String> IMMUTABLE =
      Set.of(
          "java.util.ImmutableCollections$ListN",
          "java.util.ImmutableCollections$SetN",
          "java.util.ImmutableCollections$MapN");

  /// Its front is the end of an array.
  private static final Set<String> REVERSED = Set.of("java.util.ReverseOrderListView$Rand");

  /// These may hide a set.
  private static final Set<String> WRAPPER =
      Set.of(
          "java.util.Collections$UnmodifiableCollection",
          "java.util.Collections$SynchronizedCollection");

  private LibraryCosts() {}

  /// The cost of a call that is about to run.
  ///
  /// @param method the name, followed by `At` if the first parameter is an `int`
  /// @param operands the receiver, if there is one, and the arguments
  static long of(String method, Object[] operands) {
    Object target = operands[0];
    return switch (method) {
      case "arraycopy" -> (int) operands[4];
      case "copyOfRange" -> range(operands);
      case "copyOf" -> ofCopy(operands);
      case "<init>", "clone", "toArray", "frequency", "min", "max" -> size(target);
      case "containsValue" -> target instanceof Map<?, ?> map ? scan(map.values(), operands[1]) : 0;
      case "addAll", "putAll" -> size(operands[operands.length - 1]);
      case "sort" -> range(operands);
      case "binarySearch" -> log2(range(operands));
      case "size" -> is(RANGE_VIEW, target) ? size(target) : 0;
      default -> ofList(method, operands) + ofSearch(method, operands) + ofTree(method, target);
    };
  }

  private static long ofCopy(Object[] operands) {
    if (operands.length > 1) {
      return Math.min(size(operands[0]), (int) operands[1]);
    }
    return is(IMMUTABLE, operands[0]) ? 0 : size(operands[0]);
  }

  /// A linked list walks to an index, and an array list shifts the elements after it.
  private static long ofList(String method, Object[] operands) {
    if (!(operands[0] instanceof List<?> list)) {
      return 0;
    }
    if (list instanceof LinkedList && method.matches("(get|set|add|remove)At")) {
      return Math.min((int) operands[1], list.size() - (int) operands[1]);
    }
    return switch (list instanceof RandomAccess && !is(REVERSED, list) ? method : "") {
      case "addAt", "removeAt" -> list.size() - (int) operands[1];
      case "addFirst", "removeFirst", "remove" -> list.size();
      default -> 0;
    };
  }

  /// Every collection but a set finds an element by scanning from its start.
  private static long ofSearch(String method, Object[] operands) {
    if (operands.length == 2
        && operands[0] instanceof Collection<?> elements
        && !(elements instanceof Set)
        && List.of("contains", "indexOf", "remove", "removeFirstOccurrence").contains(method)
        && !is(WRAPPER, elements)) {
      return scan(elements, operands[1]);
    }
    return 0;
  }

  private static long scan(Collection<?> elements, Object wanted) {
    long visited = 0;
    for (Object element : elements) {
      visited++;
      if (Objects.equals(wanted, element)) {
        break;
      }
    }
    return visited;
  }

  /// Whether a value is of one of these private classes of the JDK.
  private static boolean is(Set<String> classes, Object value) {
    return value != null && classes.contains(value.getClass().getName());
  }

  private static long ofTree(String method, Object target) {
    boolean isTree =
        target instanceof TreeMap || target instanceof TreeSet || target instanceof PriorityQueue;
    return isTree && DESCENDING_A_TREE.contains(method) ? log2(size(target)) : 0;
  }

  /// The length of the part that the second and third operand select, or else of the whole.
  private static long range(Object[] operands) {
    return operands.length > 2
            && operands[1] instanceof Integer from
            && operands[2] instanceof Integer to
        ? to - from
        : size(operands[0]);
  }

  private static long size(Object value) {
    return switch (value) {
      case null -> 0;
      case Collection<?> elements -> elements.size();
      case Map<?, ?> entries -> entries.size();
      default -> value.getClass().isArray() ? Array.getLength(value) : 0;
    };
  }

  private static long log2(long size) {
    return (long) Long.SIZE - Long.numberOfLeadingZeros(size);
  }
}
