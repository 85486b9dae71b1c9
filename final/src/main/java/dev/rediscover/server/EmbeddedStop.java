package dev.rediscover.server;

import dev.rediscover.command.WriteLog;
import dev.rediscover.connection.Client;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops an embedded server where a standalone one would exit or halt its process.
///
/// The code that reports a fatal error relies on nothing more being written or sent. So the engine
/// thread first **halts** the server, which cuts it off from its clients and logs. Another thread
/// then closes it, because closing waits for the engine thread.
///
/// Thread: any, unless a method says otherwise.
@NullMarked
final class EmbeddedStop {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedStop.class);

  private final Thread closer = Thread.ofPlatform().daemon().name("stop").unstarted(this::close);
  private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
  private volatile @Nullable Server server;
  private volatile boolean hasBegun;

  /// Thread: engine.
  private boolean isHalted;

  /// Called before the server starts.
  void attachTo(Server created) {
    server = created;
    created.core.scriptRunner().abortWhen(this::haltIfBegun);
  }

  /// Halts the server if it has begun to stop, and returns whether it is halted.
  ///
  /// Thread: engine.
  boolean haltIfBegun() {
    if (hasBegun) {
      halt();
    }
    return isHalted;
  }

  boolean hasBegun() {
    return hasBegun;
  }

  Optional<String> failure() {
    return Optional.ofNullable(failure.get());
  }

  /// SHUTDOWN has saved the data and paused the clients.
  void afterShutdownCommand() {
    begin();
  }

  /// Handles a fatal error.
  void fail(String reason) {
    boolean isFirst = failure.compareAndSet(null, reason);
    try {
      hasBegun = true;
      if (server().loop.netty().inEventLoop()) {
        halt();
      }
      if (isFirst) {
        LOG.error("{}. Stopping the embedded server", reason);
      }
    } finally {
      begin();
    }
  }

  /// Stops the server unless it has stopped, and waits for that even if interrupted.
  void abortAndWait() {
    if (server == null) {
      return;
    }
    begin();
    boolean wasInterrupted = false;
    while (closer.isAlive()) {
      try {
        closer.join();
      } catch (InterruptedException _) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void begin() {
    hasBegun = true;
    if (closer.getState() == Thread.State.NEW) {
      closer.start();
    }
  }

  private void close() {
    server().context.loop().execute(this::halt);
    server().close();
    server().core.persistence().diskThread().close();
  }

  /// Thread: engine.
  private void halt() {
    if (isHalted) {
      return;
    }
    isHalted = true;
    Server halted = server();
    // An aborted script's or command's writes must not be logged as if it had finished.
    halted.context.engine().logTo(WriteLog.NONE);
    halted.lifecycle.halt(failure().orElse("the server was stopped"));
    List.copyOf(halted.core.io().clients().all()).forEach(Client::close);
  }

  private Server server() {
    return Objects.requireNonNull(server);
  }
}
