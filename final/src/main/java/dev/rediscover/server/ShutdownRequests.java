package dev.rediscover.server;

import dev.rediscover.config.ShutdownMode;
import dev.rediscover.server.cluster.ClusterSubsystem;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.management.Shutdown;
import dev.rediscover.server.transport.EngineEventLoop;
import dev.rediscover.storage.FinalSave;
import dev.rediscover.storage.RdbSaver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts a [Shutdown] from outside the engine thread: on a signal, for the playground, or from
/// the JVM's shutdown hook.
///
/// Thread: any but the engine's.
@NullMarked
final class ShutdownRequests {
  private static final Logger LOG = LoggerFactory.getLogger(ShutdownRequests.class);
  static final ShutdownMode NOW_FORCE = new ShutdownMode(false, false, true, true);
  private static final int SECOND_INTERRUPT_STATUS = 1;

  private final NodeContext context;
  private final EngineEventLoop loop;
  private final Shutdown shutdown;
  private final RdbSaver snapshots;
  private final FinalSave finalSave;
  private final ClusterSubsystem cluster;
  private final List<Subsystem> subsystems;

  ShutdownRequests(
      ServerCore core,
      Shutdown shutdown,
      FinalSave finalSave,
      ClusterSubsystem cluster,
      List<Subsystem> subsystems) {
    this.context = core.context();
    this.loop = core.loop();
    this.shutdown = shutdown;
    this.snapshots = core.persistence().snapshots();
    this.finalSave = finalSave;
    this.cluster = cluster;
    this.subsystems = subsystems;
  }

  /// Handles SIGTERM. The subsystems hand over first, and a cluster primary fails over.
  void terminate() {
    LOG.warn("Received SIGTERM scheduling shutdown...");
    context
        .loop()
        .execute(() -> {
          ShutdownMode mode = context.config().general.shutdownOnSigterm.get();
          Runnable stop = () -> shutdown.schedule(mode, cluster.newShutdownFailover());
          CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
          for (Subsystem subsystem : subsystems) {
            all = mode.now() ? all : CompletableFuture.allOf(all, subsystem.handOver());
          }
          if (all.isDone()) {
            stop.run();
          } else {
            var _ = all.whenCompleteAsync((_, _) -> stop.run(), context.loop()::execute);
          }
        });
  }

  /// Handles SIGINT. A second one halts the process at once.
  void interrupt() {
    if (shutdown.isInterrupted()) {
      LOG.warn("You insist... exiting now.");
      snapshots.target().deleteTemporary();
      Runtime.getRuntime().halt(SECOND_INTERRUPT_STATUS);
    }
    LOG.warn("Received SIGINT scheduling shutdown...");
    context
        .loop()
        .execute(() -> shutdown.schedule(context.config().general.shutdownOnSigint.get(), null));
  }

  /// Shuts down without a failover and without waiting for replicas.
  void shutDownNow() {
    context.loop().execute(() -> shutdown.schedule(NOW_FORCE, null));
  }

  /// Saves whatever the shutdown has not saved yet. The process exits even if that fails.
  void saveAtExit() {
    if (shutdown.isStuck()) {
      return;
    }
    try {
      loop.runAndWait(() -> shutdown.writeRest(NOW_FORCE));
    } catch (IOException failed) {
      LOG.warn("Unsaved changes are lost: {}", failed.getMessage());
    }
  }

  /// Whether data that had to be saved at the shutdown was lost.
  boolean hasSaveFailed() {
    return finalSave.hasFailed();
  }
}
