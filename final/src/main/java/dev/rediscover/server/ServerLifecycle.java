package dev.rediscover.server;

import dev.rediscover.connection.FaultLog;
import dev.rediscover.server.clients.ClientSubsystem;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.transport.EngineEventLoop;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls the hooks of a server's [Subsystem]s, from start-up to shutdown.
///
/// ```
///   NEW ──▶ LOADING ──▶ SERVING ──▶ STOPPED
///              └───────────────────────▲
/// ```
///
/// Thread: any but the engine's; the private methods run on the engine thread.
@NullMarked
final class ServerLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(ServerLifecycle.class);

  /// Fills the engine at start-up.
  interface DataSource {
    /// Starts to load. `done` receives the failure, or null.
    void load(Consumer<@Nullable IOException> done) throws IOException;
  }

  private enum State {
    NEW,
    LOADING,
    SERVING,
    STOPPED
  }

  private final EngineEventLoop loop;
  private final FaultLog faults;
  private final List<Subsystem> subsystems;
  private final ClientSubsystem clients;
  final Cron cron;
  private final DataSource data;
  private final AtomicReference<State> state = new AtomicReference<>(State.NEW);
  private final CompletableFuture<@Nullable IOException> loaded = new CompletableFuture<>();
  private boolean isHalted;
  private boolean finishesSlices;

  ServerLifecycle(
      EngineEventLoop loop,
      FaultLog faults,
      List<Subsystem> subsystems,
      ClientSubsystem clients,
      Cron cron,
      DataSource data) {
    this.loop = loop;
    this.faults = faults;
    this.subsystems = subsystems;
    this.clients = clients;
    this.cron = cron;
    this.data = data;
    loop.setBeforeSleep(this::endIteration);
  }

  /// Listens, loads the data, and returns when clients are being served.
  ///
  /// @throws IOException with a message for the operator; the caller must then [#stop()]
  void start() throws IOException {
    if (!state.compareAndSet(State.NEW, State.LOADING)) {
      throw new IllegalStateException("Cannot start a server that is " + state.get());
    }

    // Runs in the task that finishes the loading, so no client is served in between.
    CompletableFuture<Optional<IOException>> started =
        loaded.thenApply(failure -> failure == null ? serve() : Optional.of(failure));
    loop.runAndWait(() -> listenAndLoad(loaded::complete));
    Optional<IOException> failure = started.join();
    if (failure.isPresent()) {
      throw new IOException(failure.get().getMessage(), failure.get());
    }
  }

  private void listenAndLoad(Consumer<@Nullable IOException> done) throws IOException {
    for (Subsystem subsystem : subsystems) {
      subsystem.open();
    }
    for (Subsystem subsystem : subsystems) {
      subsystem.listen();
    }
    LOG.info("Listening on port {}, PID: {}", clients.port(), ProcessHandle.current().pid());
    data.load(done);
    cron.start(subsystems);
  }

  private Optional<IOException> serve() {
    if (!state.compareAndSet(State.LOADING, State.SERVING)) {
      return Optional.of(new IOException("the server was stopped while it was loading"));
    }
    try {
      for (Subsystem subsystem : subsystems) {
        subsystem.start(loop.netty(), clients.port());
      }
    } catch (IOException cannotStart) {
      return Optional.of(cannotStart);
    }
    clients.serve();
    return Optional.empty();
  }

  /// Ends all work of a server whose process goes on: it runs no more commands or periodic tasks,
  /// and sends nothing. The caller must then [#stop()].
  ///
  /// Thread: engine.
  void halt(String reason) {
    finishesSlices = subsystems.stream().anyMatch(Subsystem::needsSlicesToClose);
    isHalted = true;
    cron.setPaused(true);
    clients.pauseForGood();
    clients.stopListening();
    loaded.complete(new IOException(reason));
  }

  /// Logs the writes and sends the replies of the commands that have run.
  ///
  /// Thread: engine.
  void finishCommands() {
    for (Subsystem subsystem : subsystems) {
      subsystem.beforeSleep();
    }
    for (Subsystem subsystem : subsystems) {
      subsystem.flush();
    }
    clients.sendReplies();
  }

  /// The counterpart of Redis' `beforeSleep`.
  private void endIteration() {
    if (isHalted) {
      if (finishesSlices) {
        loop.runSlices();
      }
      return;
    }
    finishCommands();
    try {
      loop.runSlices();
    } catch (RuntimeException | AssertionError bug) {
      faults.noteOnce("a background task failed", bug);
    }
  }

  /// Closes the subsystems and all connections, and stops the event loop. A second call does
  /// nothing.
  void stop() {
    if (state.getAndSet(State.STOPPED) == State.STOPPED) {
      return;
    }
    subsystems.forEach(Subsystem::beforeClose);
    try {
      loop.runAndWait(this::close);
    } catch (IOException | IllegalStateException failed) {
      LOG.warn("Error closing the data files: {}", failed.getMessage());
    }
    subsystems.reversed().forEach(Subsystem::afterClose);
    loop.shutDown();
  }

  private void close() throws IOException {
    clients.pauseForGood();
    for (Subsystem subsystem : subsystems) {
      subsystem.close();
    }
    clients.disconnectAll();
  }
}
