package dev.rediscover.collection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The end of a snapshot does not let a list or stream change the nodes that it shares with a copy.
final class SharedNodesTest {
  private final CompactLimits limits = new CompactLimits();

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void list(int changed) {
    ListValue list = new ListValue();
    for (int i = 0; i < 5000; i++) {
      list.push(End.RIGHT, Slice.of("old"), limits);
    }
    List<ListValue> both = List.of(list, list.copy());
    both.get(changed).keep();
    both.get(changed).letGo();
    both.get(changed).set(0, Slice.of("new"), limits);
    assertThat(ListSearch.indexOf(both.get(changed), Slice.of("new"))).isZero();
    assertThat(ListSearch.indexOf(both.get(1 - changed), Slice.of("new"))).isNegative();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void stream(int changed) {
    StreamValue stream = new StreamValue();
    for (int i = 1; i < 500; i++) {
      stream.add(new StreamId(i, 0), new Slice[] {Slice.of("f"), Slice.of("v")}, limits);
    }
    List<StreamValue> both = List.of(stream, stream.copy());
    both.get(changed).keep();
    both.get(changed).letGo();
    assertThat(both.get(changed).delete(new StreamId(7, 0))).isTrue();
    assertThat(both.get(1 - changed).has(new StreamId(7, 0))).isTrue();
  }
}
