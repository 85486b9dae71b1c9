package dev.rediscover.server;

import dev.rediscover.bytes.Slice;
import dev.rediscover.config.Config;
import dev.rediscover.config.DirectoryConfinement;
import dev.rediscover.connection.Client;
import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.server.process.Environment;
import dev.rediscover.storage.Disk;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One run of a server inside another application's JVM. Whatever would end the process stops only
/// this server. Applications use it through the module `embedded`.
///
/// Thread: any but the engine's.
@NullMarked
public final class EmbeddedServer {
  /// The state of the test hooks, which a server has from its first command on.
  ///
  /// @param clock the data set's time, or null for the system's
  /// @param advancedMillis how far the timeouts of blocked and paused clients have been advanced
  /// @param isPartitioned whether replication and the cluster bus are cut off
  /// @param ignoredPorts the client ports of the peers whose messages are dropped
  public record Simulation(
      @Nullable InstantSource clock,
      long advancedMillis,
      boolean isPartitioned,
      List<Integer> ignoredPorts) {
    /// The system's time, and no faults.
    public static final Simulation NONE = new Simulation(null, 0, false, List.of());
  }

  final Server server;
  final EmbeddedStop stop;
  private final TestExpiry expiry;

  private EmbeddedServer(Server server, EmbeddedStop stop) {
    this.server = server;
    this.stop = stop;
    this.expiry = new TestExpiry(server.context.engine());
  }

  /// Starts a server and waits until it has loaded its data.
  ///
  /// @throws IOException if it cannot listen or load; nothing of it is left running
  public static EmbeddedServer start(Config config, Simulation simulation) throws IOException {
    return start(config, simulation, _ -> {});
  }

  /// @param prepare receives the server before its engine thread starts
  static EmbeddedServer start(Config config, Simulation simulation, Consumer<Server> prepare)
      throws IOException {
    DirectoryConfinement.apply(config);
    var stop = new EmbeddedStop();
    var environment =
        new Environment(
            System::currentTimeMillis,
            Environment::uptimeMillis,
            Disk.REAL,
            stop::afterShutdownCommand,
            stop::fail,
            true);
    try {
      Server server =
          Server.start(
              config,
              environment,
              created -> {
                stop.attachTo(created);
                apply(simulation, created);
                prepare.accept(created);
              });
      var started = new EmbeddedServer(server, stop);
      if (simulation.clock() != null) {
        started.run(() -> started.expiry.watchClock(server.loop.netty(), started::isRunning));
      }
      return started;
    } catch (IOException | RuntimeException | Error cannotStart) {
      stop.abortAndWait();
      throw cannotStart;
    }
  }

  /// The client port, or the TLS port if there is no other.
  public int port() {
    return server.port();
  }

  /// False once the server has begun to stop, for whatever reason.
  public boolean isRunning() {
    return !stop.hasBegun();
  }

  /// The fatal error that stopped the server.
  public Optional<String> failure() {
    return stop.failure();
  }

  /// The server's role, unless it has stopped.
  public Optional<NodeStatus> status() {
    return ask(() -> NodeStatus.of(server));
  }

  /// Runs an administrative command without a connection, so no ACL rule or `rename-command`
  /// applies to it. The command must not change the data set.
  ///
  /// @throws IllegalStateException if the command fails or the server has stopped
  public void administer(String... command) {
    String reply =
        ask(
                () -> {
                  RespWriter writer = new RespWriter();
                  server.context.engine().beginBatch();
                  server.context.engine().repeat(Words.of(command), new ReplaySession(), writer);
                  return Slice.of(writer.array(), 0, writer.size()).toString().strip();
                })
            .orElseGet(() -> "-" + failure().orElse("the server has stopped"));
    if (reply.startsWith("-")) {
      throw new IllegalStateException(String.join(" ", command) + ": " + reply.substring(1));
    }
  }

  /// Changes the test hooks. With a test clock, the keys that are due have expired and the blocked
  /// clients have timed out when this method returns.
  public void simulate(Simulation simulation) {
    run(() -> {
      Engine engine = server.context.engine();
      apply(simulation, server);
      if (simulation.clock() != null) {
        engine.beginBatch();
        server.core.gates().pause().tick(engine.timeoutMillis());
        server.core.waits().keys().answerLate();
        engine.housekeeping().expireAllDue();
        expiry.watchClock(server.loop.netty(), this::isRunning);
      }
    });
  }

  /// Subtracts from the TTL of every key and hash field, if this server is a primary.
  ///
  /// @return whether it is a running primary
  public boolean shortenTtls(long millis) {
    return ask(
            () -> {
              boolean isPrimary = NodeStatus.of(server).isPrimary();
              if (isPrimary) {
                expiry.shortenTtls(millis);
              }
              return isPrimary;
            })
        .orElse(false);
  }

  private static void apply(Simulation simulation, Server server) {
    InstantSource clock = simulation.clock();
    if (clock != null) {
      server.context.engine().useTestClock(clock, simulation.advancedMillis());
    }
    server.core.faults().simulate(simulation.ignoredPorts(), simulation.isPartitioned());
  }

  /// Closes the clients' connections, but not those between nodes.
  public void dropConnections() {
    run(() ->
        List.copyOf(server.core.io().clients().all()).stream()
            .filter(client -> client.peer() == Client.Peer.USER)
            .forEach(Client::close));
  }

  /// Stops the server without a final snapshot, and waits until its threads have ended.
  public void stop() {
    stop.abortAndWait();
  }

  /// Saves as SHUTDOWN does, and then stops. A script that is still running after
  /// `shutdown-timeout` is aborted, and nothing is saved.
  ///
  /// @throws IOException if the data could not be saved; the server has stopped all the same
  public void saveAndStop() throws IOException {
    if (!isRunning()) {
      stop();
      return;
    }
    var begun = new CompletableFuture<Boolean>();
    var isSaved = new CompletableFuture<Boolean>();
    server
        .context
        .loop()
        .execute(() -> {
          try {
            if (begun.complete(true) && isRunning()) {
              server.shutdown.writeRest(ShutdownRequests.NOW_FORCE);
            }
            isSaved.complete(!server.shutdownRequests().hasSaveFailed());
          } catch (IOException _) {
            isSaved.complete(false);
          } finally {
            isSaved.complete(false);
          }
        });
    long seconds = Math.max(1, server.context.config().general.shutdownTimeout.get());
    boolean hasBegun = begun.completeOnTimeout(false, seconds, TimeUnit.SECONDS).join();
    boolean succeeded = hasBegun && isSaved.join();
    stop();
    if (!succeeded) {
      throw new IOException(
          hasBegun
              ? "cannot save the data in " + server.context.config().general.dir.get()
              : "the data was not saved, because a command was still running");
    }
  }

  private void run(Runnable work) {
    ask(() -> {
      work.run();
      return true;
    });
  }

  /// Computes a value on the engine thread, unless the server has stopped.
  private <T> Optional<T> ask(Supplier<T> question) {
    try {
      return CompletableFuture.supplyAsync(
              () -> isRunning() ? Optional.of(question.get()) : Optional.<T>empty(),
              server.loop.netty())
          .join();
    } catch (RejectedExecutionException _) {
      return Optional.empty();
    } catch (CompletionException failed) {
      throw new IllegalStateException(failed.getCause());
    }
  }
}
