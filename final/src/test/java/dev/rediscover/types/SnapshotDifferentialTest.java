package dev.rediscover.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.types.testing.SnapshotRound;
import org.junit.jupiter.api.Test;

/// A snapshot holds what was there when it began, whatever made-up commands of all types do meanwhile.
///
/// `-Drediscover.rounds=100000` takes so many, `-Drediscover.seed=…` begins with another one.
final class SnapshotDifferentialTest {
  private static final long SEED = Long.getLong("rediscover.seed", 20_265);
  private static final int ROUNDS = Integer.getInteger("rediscover.rounds", 40);

  @Test
  void snapshot_amongCommands_isOfTheMomentItBegan() {
    long late = 0;
    long changed = 0;
    for (int round = 0; round < ROUNDS; round++) {
      SnapshotRound one = new SnapshotRound(SEED + round);
      one.run();
      late += one.commandsMeanwhile();
      changed += one.keptBytes() > 0 ? 1 : 0;
    }
    assertThat(late / ROUNDS).as("commands while a snapshot ran").isGreaterThan(20);
    assertThat(changed).as("rounds in which a large value changed").isGreaterThan(ROUNDS / 4);
  }
}
