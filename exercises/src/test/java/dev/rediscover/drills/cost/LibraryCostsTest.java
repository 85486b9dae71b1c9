package dev.rediscover.drills.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The cost model must not charge a constant-time call of the JDK as linear.
class LibraryCostsTest {
  private final NavigableMap<Integer, Integer> tree = new TreeMap<>();

  LibraryCostsTest() {
    IntStream.range(0, 100).forEach(i -> tree.put(i, i));
  }

  @Test
  void size_isLinearOnlyForARangeView() {
    var skipList = new ConcurrentSkipListMap<>(tree);
    assertThat(cost("size", skipList)).isZero();
    assertThat(cost("size", tree.descendingMap())).isZero();
    assertThat(cost("size", Collections.unmodifiableSortedMap(tree))).isZero();
    assertThat(cost("size", tree.headMap(40))).isEqualTo(40);
    assertThat(cost("size", skipList.headMap(40))).isEqualTo(40);
  }

  @Test
  void copyOf_isFreeForAnImmutableCollection() {
    assertThat(cost("copyOf", List.copyOf(tree.values()))).isZero();
    assertThat(cost("copyOf", Set.copyOf(tree.values()))).isZero();
    assertThat(cost("copyOf", Map.copyOf(tree))).isZero();
    assertThat(cost("copyOf", tree)).isEqualTo(100);
  }

  @Test
  void frontOfAReversedList_shiftsNothing() {
    var list = new ArrayList<>(tree.values());
    assertThat(cost("removeFirst", list.reversed())).isZero();
    assertThat(cost("removeFirst", list)).isEqualTo(100);
  }

  @Test
  void containsValue_stopsAtTheFirstMatch() {
    assertThat(cost("containsValue", tree, 2)).isEqualTo(3);
    assertThat(cost("containsValue", tree, -1)).isEqualTo(100);
  }

  @Test
  void wrappedSet_isNotScanned() {
    assertThat(cost("contains", Collections.unmodifiableCollection(tree.keySet()), 99)).isZero();
    assertThat(cost("contains", tree.values(), 99)).isEqualTo(100);
  }

  private static long cost(String method, Object... operands) {
    return LibraryCosts.of(method, operands);
  }
}
