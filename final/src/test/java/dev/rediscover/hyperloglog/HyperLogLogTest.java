package dev.rediscover.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HyperLogLogTest {
  private static final int USUAL_BYTES = 3000;

  private static HyperLogLog read(HyperLogLog other) {
    return HyperLogLog.of(other.value().copy(), USUAL_BYTES);
  }

  @Test
  void threeElements_areTheBytesOfRedis() {
    HyperLogLog seen = HyperLogLog.empty(USUAL_BYTES);
    for (String element : new String[] {"a", "b", "c"}) {
      assertThat(seen.add(Slice.of(element))).isTrue();
    }
    assertThat(seen.add(Slice.of("a"))).as("an element that comes again").isFalse();
    assertThat(seen.count()).isEqualTo(3);
    assertThat(HexFormat.of().formatHex(seen.value().toBytes()))
        .isEqualTo("48594c4c01000000030000000000000060f38050b1844bfb80425a");
    assertThat(seen.describe()).isEqualTo("Z:8436 v:1,1 Z:4274 v:2,1 Z:3068 v:1,1 Z:603");
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 1_000, 20_000, 41_000, 300_000})
  void estimates_areOffByThreePercentAtMost(int elements) {
    HyperLogLog seen = HyperLogLog.empty(USUAL_BYTES);
    for (int i = 0; i < elements; i++) {
      seen.add(Slice.of("visitor " + i));
    }
    assertThat((double) seen.count()).isBetween(elements * 0.97, elements * 1.03);
    assertThat(seen.isDense()).isEqualTo(elements > 5_000);
  }

  /// The same values for a plain array, for runs and for six bits each, whatever the order.
  @Property(tries = 100)
  void bothLayouts_holdWhatAnArrayHolds(@ForAll long seed) {
    Random random = new Random(seed);
    HyperLogLog sparse = HyperLogLog.empty(Integer.MAX_VALUE);
    HyperLogLog dense = HyperLogLog.empty(0);
    byte[] model = new byte[Layout.REGISTERS];
    int near = random.nextInt(Layout.REGISTERS - 20);
    for (int i = 0; i < 300; i++) {
      // Many neighbours with few values, so that runs are cut and joined.
      int register =
          random.nextInt(4) == 0 ? random.nextInt(model.length) : near + random.nextInt(20);
      int value = 1 + random.nextInt(random.nextBoolean() ? 3 : SparseRegisters.VALUE_MAX);
      boolean grows = value > model[register];
      assertThat(sparse.raise(register, value)).isEqualTo(grows);
      assertThat(dense.raise(register, value)).isEqualTo(grows);
      model[register] = (byte) Math.max(model[register], value);
    }
    assertThat(sparse.isDense()).isFalse();
    assertThat(dense.isDense()).isTrue();
    assertThat(read(sparse).values()).isEqualTo(model);
    assertThat(read(dense).values()).isEqualTo(model);
    assertThat(sparse.count()).isEqualTo(dense.count());
    sparse.makeDense();
    assertThat(sparse.value()).isEqualTo(dense.value());
  }

  @Test
  void aValueThatRunsCannotHold_makesItDense() {
    HyperLogLog seen = HyperLogLog.empty(USUAL_BYTES);
    seen.raise(1, SparseRegisters.VALUE_MAX);
    assertThat(seen.isDense()).isFalse();
    seen.raise(Layout.REGISTERS - 1, SparseRegisters.VALUE_MAX + 1);
    assertThat(seen.isDense()).isTrue();
    assertThat((int) seen.values()[1]).isEqualTo(SparseRegisters.VALUE_MAX);
    assertThat((int) seen.values()[Layout.REGISTERS - 1]).isEqualTo(SparseRegisters.VALUE_MAX + 1);
  }

  /// The length of a run has two bits.
  @Test
  void moreThanFourEqualRegisters_areSeveralRuns() {
    HyperLogLog some = HyperLogLog.empty(USUAL_BYTES);
    byte[] expected = new byte[Layout.REGISTERS];
    for (int register = 0; register < 9; register++) {
      some.raise(register, 3);
      expected[register] = 3;
    }
    assertThat(some.values()).isEqualTo(expected);
  }

  @Test
  void aUnion_hasSeenWhatItsPartsHave() {
    HyperLogLog one = HyperLogLog.empty(USUAL_BYTES);
    HyperLogLog other = HyperLogLog.empty(USUAL_BYTES);
    HyperLogLog both = HyperLogLog.empty(USUAL_BYTES);
    for (int i = 0; i < 3000; i++) {
      Slice element = Slice.of("element " + i);
      both.add(element);
      (i < 2000 ? one : other).add(element);
      (i < 1000 ? one : other).add(element);
    }
    Union union = new Union();
    union.add(one);
    union.add(other);
    assertThat(union.count()).isEqualTo(both.count());
    HyperLogLog merged = HyperLogLog.empty(USUAL_BYTES);
    union.addTo(merged);
    assertThat(merged.values()).isEqualTo(both.values());
  }

  /// A client can store runs that PFADD never writes, such as several runs of zeros in a row.
  @Property(tries = 100)
  void aLookup_inAnyRuns_findsTheRegister(@ForAll long seed) {
    Random random = new Random(seed);
    ByteBuffer string = ByteBuffer.allocate(Layout.REGISTERS);
    string.put(Layout.header(Layout.SPARSE, Layout.HEADER_BYTES));
    byte[] expected = new byte[Layout.REGISTERS];
    for (int register = 0; register < expected.length; ) {
      int kind = random.nextInt(4);
      int count =
          Math.min(
              1 + random.nextInt(kind < 2 ? 4 : kind == 2 ? 64 : 600), expected.length - register);
      int value = kind < 2 ? 1 + random.nextInt(32) : 0;
      if (kind == 3) {
        string.putShort((short) (0x4000 + count - 1));
      } else {
        string.put((byte) (count - 1 + (value == 0 ? 0 : 0x80 + 4 * (value - 1))));
      }
      Arrays.fill(expected, register, register + count, (byte) value);
      register += count;
    }
    for (int register = 0; register < expected.length; register += 1 + random.nextInt(20)) {
      var runs = new SparseRegisters(Slice.of(string.array(), 0, string.position()));
      assertThat(runs.get(register)).isEqualTo(expected[register]);
    }
  }

  @Test
  void aUnion_ofAnyTwoValues_hasTheLarger() {
    HyperLogLog one = HyperLogLog.empty(0);
    HyperLogLog other = HyperLogLog.empty(0);
    byte[] expected = new byte[Layout.REGISTERS];
    Random random = new Random(1);
    for (int register = 0; register < expected.length; register++) {
      int value = random.nextInt(Estimate.VALUES);
      one.raise(register, value);
      other.raise(register, register % 63);
      expected[register] = (byte) Math.max(value, register % 63);
    }
    Union union = new Union();
    union.add(one);
    union.add(other);
    union.addTo(one);
    assertThat(one.values()).isEqualTo(expected);
  }

  @Test
  void aDenseString_changesInPlace_onlyAfterTheCallback() {
    byte[] page = new byte[3 + DenseRegisters.VALUE_BYTES];
    Slice string = Slice.of(page, 3, DenseRegisters.VALUE_BYTES);
    DenseRegisters.of(SparseRegisters.empty()).value().copyTo(page, 3);
    byte[] before = page.clone();
    List<byte[]> saved = new ArrayList<>();
    HyperLogLog seen = HyperLogLog.of(string, 0, () -> saved.add(page.clone()));
    seen.add(Slice.of("a"));
    seen.add(Slice.of("b"));
    assertThat(saved).containsExactly(before);
    assertThat(HyperLogLog.of(string, 0).count()).isEqualTo(2);
  }

  /// The string is not touched until something changes, and then only its copy is.
  @Test
  void theStringItWasReadFrom_staysAsItIs() {
    HyperLogLog first = HyperLogLog.empty(USUAL_BYTES);
    first.add(Slice.of("a"));
    byte[] page = Arrays.copyOf(first.value().toBytes(), 100);
    Slice string = Slice.of(page, 0, first.value().length());
    byte[] before = page.clone();
    HyperLogLog second = HyperLogLog.of(string, USUAL_BYTES);
    second.add(Slice.of("b"));
    second.count();
    second.makeDense();
    assertThat(page).isEqualTo(before);
  }

  @Test
  void strings_thatAreNone_areRefused() {
    String[] others = {
      "", "HYLL", "HYLL\u0002...........", "HYLL\u0000...........", "x".repeat(40)
    };
    for (String other : others) {
      assertThatThrownBy(() -> HyperLogLog.of(Slice.of(other), USUAL_BYTES))
          .as(other)
          .isInstanceOf(RespError.class)
          .hasMessageStartingWith("WRONGTYPE");
    }
  }

  @Test
  void damagedRuns_areFound() {
    HyperLogLog seen = HyperLogLog.empty(USUAL_BYTES);
    seen.add(Slice.of("a"));
    byte[] longer = Arrays.copyOf(seen.value().toBytes(), seen.value().length() + 1);
    HyperLogLog damaged = HyperLogLog.of(Slice.of(longer), USUAL_BYTES);
    assertThatThrownBy(damaged::count).hasMessageStartingWith("INVALIDOBJ");
    assertThatThrownBy(damaged::makeDense).hasMessageStartingWith("INVALIDOBJ");
    assertThatThrownBy(() -> new Union().add(damaged)).hasMessageStartingWith("INVALIDOBJ");
  }
}
