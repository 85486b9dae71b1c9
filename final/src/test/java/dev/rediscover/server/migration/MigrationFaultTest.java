package dev.rediscover.server.migration;

import dev.rediscover.server.migration.MigrationRound.Fault;
import dev.rediscover.server.migration.MigrationRound.Stage;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Atomic slot migration keeps every acknowledged write, whichever fault occurs at whichever stage.
/// By default each fault runs once, during the handover if it can. `-DmigrationRounds=300` cycles
/// through all combinations, and `-Dseed=7` selects other workloads.
@Timeout(120)
final class MigrationFaultTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int ROUNDS = Integer.getInteger("migrationRounds", Fault.values().length);

  private record Case(Fault fault, Stage stage) {}

  @TempDir private Path folder;

  static Stream<Arguments> rounds() {
    List<Case> cases =
        Stream.of(Stage.GIVEN, Stage.STREAM, Stage.PAUSED, Stage.SNAPSHOT, Stage.TAKEN)
            .flatMap(stage -> Stream.of(Fault.values()).map(fault -> at(fault, stage)))
            .distinct()
            .toList();
    return IntStream.range(0, ROUNDS)
        .mapToObj(round -> {
          Case next = cases.get(round % cases.size());
          return Arguments.of(next.fault, next.stage, SEED * 1_000_000 + round);
        });
  }

  private static Case at(Fault fault, Stage stage) {
    return new Case(fault, stage.compareTo(fault.lastStage) > 0 ? fault.lastStage : stage);
  }

  @ParameterizedTest(name = "{0} at {1}, workload {2}")
  @MethodSource("rounds")
  void slot_matchesTheModel(Fault fault, Stage stage, long seed) throws Exception {
    MigrationRound.run(folder, seed, fault, stage);
  }
}
