package dev.rediscover.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.board.Layers;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LargeValueMoveTest {
  private final ByteArena arena = new ByteArena();
  private final Keyspace first = new Keyspace(ServerTables.create(arena, new SipHash(1, 2), 0));
  private final Keyspace second = new Keyspace(ServerTables.create(arena, new SipHash(1, 2), 0));

  @BeforeEach
  void requireTheReference() {
    assumeFalse(Layers.ofThisRun().mine().contains("week01-cache"));
  }

  @ParameterizedTest
  @CsvSource({"1, true", "67, true", "68, false"})
  void move_copiesTheValue_onlyIfTheKeyHasNoRoom(int keyLength, boolean staysInPlace) {
    byte[] value = new byte[2 << 20];
    new Random(1).nextBytes(value);
    Slice key = Slice.of("k".repeat(keyLength));
    int handle = first.put(Slice.of("old"), Slice.of(value));
    byte[] array = first.string(handle, new Slice()).array();
    second.put(key, Slice.of("replaced"));
    assertThat(first.movesWithoutCopy(handle, key)).isEqualTo(staysInPlace);

    first.move(handle, second, key);

    Slice moved = second.string(second.find(key), new Slice());
    assertThat(moved.equals(Slice.of(value))).isTrue();
    if (staysInPlace) {
      assertThat(moved.array()).isSameAs(array);
    } else {
      assertThat(moved.array()).isNotSameAs(array);
    }
    assertThat(first.usedBytes()).isEqualTo(first.overheadBytes());
    assertThat(second.usedBytes() - second.overheadBytes()).isEqualTo(arena.usedBytes());
    first.checkInvariants();
    second.checkInvariants();
  }
}
