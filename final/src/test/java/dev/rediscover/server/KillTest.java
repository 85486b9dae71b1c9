package dev.rediscover.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The server's process is killed under load, or its disk loses power, and it starts again. [KillRounds] and
/// [PowerRounds] do it for longer: `-Dkills=1000 -DpowerCuts=1000`.
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class KillTest {
  private static final int ROUNDS = Integer.getInteger("kills", 5);
  private static final int POWER_CUTS = Integer.getInteger("powerCuts", 15);
  private static final long SEED = Long.getLong("seed", 1);

  @TempDir private Path folder;

  private static void run(CrashRounds rounds, int times) throws InterruptedException {
    try (rounds) {
      for (int i = 0; i < times; i++) {
        rounds.round();
      }
      System.out.println(rounds);
      assertThat(rounds.acknowledged()).as("writes that were acknowledged").isPositive();
      rounds.verify();
    }
  }

  @ParameterizedTest
  @CsvSource({"always", "everysec", "no"})
  void kill_losesNoAcknowledgedWrite(String policy) throws InterruptedException {
    run(new KillRounds(folder, policy, SEED), ROUNDS);
  }

  @ParameterizedTest
  @CsvSource({"always", "everysec"})
  void powerCuts_loseNoMoreThanPromised(String policy) throws InterruptedException {
    run(new PowerRounds(folder, policy, SEED), POWER_CUTS);
  }
}
