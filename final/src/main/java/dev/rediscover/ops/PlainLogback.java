package dev.rediscover.ops;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LogbackServiceProvider;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/// Logback without its automatic configuration, which the server would replace anyway.
///
/// SLF4J's search for a provider and Logback's search for a configuration both open every jar on
/// the class path. A launcher knows its class path, so it names this provider instead.
///
/// Thread: main.
@NullMarked
public final class PlainLogback extends LogbackServiceProvider {
  /// Called by SLF4J.
  public PlainLogback() {}

  /// Makes SLF4J use this provider, unless the operator has named another.
  public static void select() {
    Properties properties = System.getProperties();
    if (properties.putIfAbsent(LoggerFactory.PROVIDER_PROPERTY_KEY, PlainLogback.class.getName())
        == null) {
      // SLF4J would announce the choice on standard error.
      properties.putIfAbsent("slf4j.internal.verbosity", "WARN");
    }
  }

  @Override
  public void initialize() {
    var loggers = (LoggerContext) getLoggerFactory();
    loggers.setMDCAdapter(getMDCAdapter());
    loggers.start();
  }
}
