package dev.rediscover.server;

import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.faults.FirstStartRun;
import dev.rediscover.server.testing.faults.RaftFaultRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A [FirstStartRun] for each of `-DfirstStarts` seeds, beginning with `-Dseed`.
@Timeout(600)
class RaftFirstStartTest {
  /// Seed 9 kills a first leader whose entry no other member has.
  private static final long FIRST_SEED = Long.getLong("seed", 9);

  private static final int SEEDS = Integer.getInteger("firstStarts", 3);

  /// From this many seeds on, faster starts make up for the time to create an AOT cache.
  private static final int SEEDS_FOR_AOT_CACHE = 10;

  private static ServerBuild build;

  @BeforeAll
  @Timeout(600)
  static void chooseBuild(@TempDir Path folder) throws IOException {
    build =
        SEEDS < SEEDS_FOR_AOT_CACHE
            ? ServerBuild.cached()
            : RaftFaultRun.withAotCache(ServerBuild.current(), folder);
  }

  static LongStream seeds() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void afterAFaultAtTheFirstStart_theGroupSurvivesItsLeader(
      long seed, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    try (var run = new FirstStartRun(build, folder, seed)) {
      System.out.println("seed " + seed + ": " + run);
      run.run();
    }
  }
}
