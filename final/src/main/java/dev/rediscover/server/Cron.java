package dev.rediscover.server;

import dev.rediscover.connection.blocked.BlockedClients;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.ops.NetworkStats;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.process.GarbageLimit;
import dev.rediscover.server.process.IdleCollector;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs the subsystems' periodic work `hz` times a second, like Redis' `serverCron`.
///
/// Thread: engine.
@NullMarked
final class Cron {
  private final NodeContext context;
  private final EventLoop loop;
  private final Pause pause;
  private final BlockedClients blocked;
  private final NetworkStats traffic;
  private IdleCollector collector;
  private @Nullable List<Subsystem> subsystems;
  private boolean isPaused;

  Cron(ServerCore core) {
    this.context = core.context();
    this.loop = core.loop().netty();
    this.pause = core.gates().pause();
    this.blocked = core.waits().keys();
    this.traffic = core.stats().traffic();
    // A server that shares its heap would mistake the others' data for garbage.
    this.collector =
        context.isEmbedded() || context.config().hasSeveralEngines()
            ? IdleCollector.none()
            : IdleCollector.ofThisJvm(context.engine());
  }

  /// Runs the first tick now, and schedules the others.
  void start(List<Subsystem> all) {
    if (subsystems != null) {
      throw new IllegalStateException("Cron is already running");
    }
    subsystems = all;
    run();
  }

  /// Implements DEBUG PAUSE-CRON.
  void setPaused(boolean paused) {
    isPaused = paused;
  }

  /// For a server that shares its JVM with tests. Call this before [#start].
  void disableIdleCollection() {
    collector = IdleCollector.none();
  }

  private void run() {
    // Scheduled first, so that a failure does not end the series.
    loop.schedule(this::run, 1000 / context.config().general.hz.get(), TimeUnit.MILLISECONDS);
    isolate(this::tick);
  }

  /// A bug in one task must not starve the later ones, which include the shutdown after a signal.
  private void isolate(Runnable task) {
    try {
      // Netty would swallow an OutOfMemoryError, and leave a snapshot or a failover half begun.
      context.engine().failStop().guardAllocations(task);
    } catch (RuntimeException | AssertionError | StackOverflowError bug) {
      context.faults().noteOnce("a periodic server task failed", bug);
    }
  }

  void tick() {
    if (isPaused) {
      return;
    }
    context.engine().beginBatch();
    long nowMillis = context.engine().systemMillis();
    // A pause that has ended must not hold up this tick's expiration cycle.
    isolate(() -> pause.tick(context.engine().timeoutMillis()));
    isolate(blocked::answerLate);
    for (Subsystem subsystem : Objects.requireNonNull(subsystems)) {
      isolate(() -> subsystem.cron(nowMillis));
    }
    collector.tick(traffic.commands(), nowMillis);
    if (!context.isEmbedded()) {
      GarbageLimit.ofThisJvm().check(context.engine().budget().ceiling().usedBytes());
    }
  }
}
