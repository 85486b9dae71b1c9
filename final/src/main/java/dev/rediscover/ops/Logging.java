package dev.rediscover.ops;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import dev.rediscover.config.Config;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/// Where log lines go and what they look like: to standard output or a file, one line each.
///
/// In code and not in XML, because reading XML would take a third of the server's start.
///
/// Thread: any.
public final class Logging {
  private Logging() {}

  /// Replaces Logback's configuration for the whole JVM, and leaves another SLF4J provider alone.
  /// Only a `main` method may do that: a service file or a `logback.xml` in the jar would also
  /// configure every application that embeds the server.
  public static void install() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers) {
      loggers.reset();
      configure(loggers);
    }
  }

  /// Sends the log to standard output.
  public static void configure(LoggerContext loggers) {
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setContext(loggers);
    console.setEncoder(new LogEncoder());
    console.start();
    Logger root = loggers.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.addAppender(console);
    root.setLevel(Level.INFO);
  }

  /// Lets the settings `loglevel` and `logfile` decide what is logged, and where.
  ///
  /// @throws IOException if the file can't be written
  public static void follow(Config config) throws IOException {
    if (!(LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME) instanceof Logger root)) {
      return;
    }
    config.general.loglevel.whenSet(level -> {
      root.setLevel(
          switch (level) {
            case DEBUG -> Level.DEBUG;
            case VERBOSE, NOTICE -> Level.INFO;
            case WARNING -> Level.WARN;
            case NOTHING -> Level.OFF;
          });
    });
    UserDataFilter redaction = new UserDataFilter();
    config.security.hideUserDataFromLog.whenSet(hides -> {
      root.getLoggerContext().getTurboFilterList().remove(redaction);
      if (hides) {
        root.getLoggerContext().addTurboFilter(redaction);
      }
    });
    if (!config.general.logfile.get().isEmpty()) {
      Path file = config.general.dir.get().resolve(config.general.logfile.get());
      try {
        LogFileAppender.append(file, new byte[0]);
      } catch (IOException unwritable) {
        throw new IOException("can't write the log file " + file, unwritable);
      }
      LogFileAppender appender = new LogFileAppender(file, new LogEncoder());
      appender.setContext(root.getLoggerContext());
      appender.start();
      root.detachAndStopAllAppenders();
      root.addAppender(appender);
    }
  }
}
