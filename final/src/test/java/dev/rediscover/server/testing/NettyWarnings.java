package dev.rediscover.server.testing;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/// Records the warnings that Netty logs until it is closed.
public final class NettyWarnings implements AutoCloseable {
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Logger netty = (Logger) LoggerFactory.getLogger("io.netty");

  public NettyWarnings() {
    log.start();
    netty.addAppender(log);
    netty.setLevel(Level.WARN);
  }

  public List<ILoggingEvent> all() {
    return List.copyOf(log.list);
  }

  @Override
  public void close() {
    netty.setLevel(null);
    netty.detachAppender(log);
  }
}
