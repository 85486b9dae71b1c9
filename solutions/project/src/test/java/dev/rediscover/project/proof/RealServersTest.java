package dev.rediscover.project.proof;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.project.harness.ServerCommand;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/// The specification is true: the stages pass against Redis 7.0.
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RealServersTest {
  @TestFactory
  Stream<DynamicTest> stages_passAgainstRedis() throws Exception {
    // Skips the test unless Redis 7.0 is installed, or fails it in CI.
    RealRedis.started().close();
    return Checks.expectPassOfRedisWeeks(
        ServerCommand.of("redis-server", "--repl-diskless-sync-delay", "0"));
  }
}
