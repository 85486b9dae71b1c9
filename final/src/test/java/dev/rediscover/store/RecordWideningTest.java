package dev.rediscover.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Inserting fields into all records either succeeds or changes nothing.
class RecordWideningTest {
  private static final int WIDTH = 4;

  @ParameterizedTest
  @CsvSource({
    "100, 0, 1",
    "10000, 0, 1",
    "10000, 1, 1",
    "10000, 2, 1",
    "10000, 1, 99",
    "10000, 2, 2",
    "10000, 2, 99"
  })
  void aFailedAllocationChangesNoRecord(int size, int successes, int failures) {
    var records = new Records(WIDTH);
    add(records, size);
    int[] calls = {0};
    IntFunction<int[]> allocator =
        length -> {
          int call = calls[0]++;
          if (call >= successes && call < successes + failures) {
            throw new OutOfMemoryError("injected");
          }
          return new int[length];
        };

    assertThatThrownBy(() -> records.insertFields(3, 2, allocator))
        .isInstanceOf(OutOfMemoryError.class);

    assertThat(records.recordBytes()).isEqualTo(WIDTH * Integer.BYTES);
    add(records, size);
    for (int handle = 1; handle <= 2 * size; handle++) {
      assertThat(fields(records, handle)).containsExactly(handle, -handle, 7, 2 * handle);
    }
    records.insertFields(3, 2);
    for (int handle = 1; handle <= 2 * size; handle++) {
      assertThat(fields(records, handle)).containsExactly(handle, -handle, 7, 0, 0, 2 * handle);
    }
    assertThat(fields(records, records.allocate())).containsOnly(0);
  }

  private static void add(Records records, int count) {
    for (int i = 0; i < count; i++) {
      int handle = records.allocate();
      records.set(handle, 0, handle);
      records.set(handle, 1, -handle);
      records.set(handle, 2, 7);
      records.set(handle, 3, 2 * handle);
    }
  }

  private static int[] fields(Records records, int handle) {
    return IntStream.range(0, records.recordBytes() / Integer.BYTES)
        .map(field -> records.get(handle, field))
        .toArray();
  }
}
