package dev.rediscover.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import org.junit.jupiter.api.Test;

/// What a cell remembers of its value beside the bytes.
class CellTest {
  private final ByteArena arena = new ByteArena();
  private final int cell = Cell.allocate(arena, Slice.of("key"), 2, 100);

  @Test
  void newLength_ofAValue_isRemembered_untilAValueIsSet() {
    Cell.setValue(arena, cell, Slice.of("ab"));
    assertThat(Cell.isChangedInPart(arena, cell)).isFalse();
    Cell.setValueLength(arena, cell, 4);
    assertThat(Cell.isChangedInPart(arena, cell)).isTrue();
    assertThat(Cell.valueLength(arena, cell)).isEqualTo(4);
    assertThat(Cell.value(arena, cell, new Slice()).toString()).isEqualTo("ab\0\0");
    Cell.setValue(arena, cell, Slice.of("abc"));
    assertThat(Cell.isChangedInPart(arena, cell)).isFalse();
    assertThat(Cell.valueLength(arena, cell)).isEqualTo(3);
  }

  @Test
  void keyAndValue_aroundTheLargestSmallCell_comeBackUnchanged() {
    for (int content = 8170; content < 8200; content++) {
      for (int keyLength : new int[] {0, 1, content / 2, content}) {
        Slice key = Slice.of("k".repeat(keyLength));
        Slice value = Slice.of("v".repeat(content - keyLength));
        int made = Cell.allocate(arena, key, value.length(), 0);
        Cell.setValue(arena, made, value);
        assertThat(Cell.hasKey(arena, made, key)).isTrue();
        assertThat(Cell.value(arena, made, new Slice())).isEqualTo(value);
        assertThat(Cell.isChangedInPart(arena, made)).isFalse();
        Cell.setValueLength(arena, made, value.length());
        assertThat(Cell.isChangedInPart(arena, made)).isTrue();
        assertThat(Cell.valueLength(arena, made)).isEqualTo(value.length());
        assertThat(Cell.key(arena, made, new Slice())).isEqualTo(key);
      }
    }
  }

  @Test
  void smallCell_takesFourBytesMoreThanItsKeyAndValue() {
    assertThat(arena.capacity(Cell.allocate(arena, Slice.of("k".repeat(16)), 32, 0))).isEqualTo(52);
  }
}
