package dev.rediscover.server.testing;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.rediscover.lessons.fixture.Poll;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/// Collects the warnings that one class or package logs.
///
/// Thread: any.
public final class CapturedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();
  private final Logger logger;

  public CapturedLog(Class<?> source) {
    this(source.getName());
  }

  public CapturedLog(String name) {
    logger = (Logger) LoggerFactory.getLogger(name);
    start();
    logger.addAppender(this);
    logger.setAdditive(false);
    logger.setLevel(Level.WARN);
  }

  @Override
  protected void append(ILoggingEvent event) {
    event.prepareForDeferredProcessing();
    events.add(event);
  }

  public List<ILoggingEvent> events() {
    return List.copyOf(events);
  }

  public List<String> warnings() {
    return events.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  public void await(String part) {
    Poll.until("a warning: " + part, () -> warnings().stream().anyMatch(it -> it.contains(part)));
  }

  @Override
  public void close() {
    logger.setLevel(null);
    logger.setAdditive(true);
    logger.detachAppender(this);
  }
}
