package dev.rediscover.server.testing;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import dev.rediscover.ops.Logging;
import dev.rediscover.server.raft.RatisLogging;

/// Configures the tests' JVM like a server's, also for tests that use Ratis without a server.
public final class TestLogging extends ContextAwareBase implements Configurator {
  @Override
  public ExecutionStatus configure(LoggerContext loggers) {
    RatisLogging.quiet(loggers);
    Logging.configure(loggers);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }
}
