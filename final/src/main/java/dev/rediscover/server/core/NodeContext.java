package dev.rediscover.server.core;

import dev.rediscover.command.CommandTable;
import dev.rediscover.config.Config;
import dev.rediscover.connection.FaultLog;
import dev.rediscover.engine.CallObserver;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.WriteLogs;
import dev.rediscover.notification.Notifications;
import dev.rediscover.scripting.Propagation;
import dev.rediscover.server.process.Environment;
import dev.rediscover.storage.EngineLoop;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// What nearly every subsystem needs: the settings, the clock, the engine and its thread.
///
/// Thread: engine.
///
/// @param clock Unix time in milliseconds, for timeouts between nodes and of connections. The data
///     set uses the engine's clock, which a test clock may have moved ahead
/// @param writeLogs the consumers of the engine's writes, such as the AOF and the backlog
/// @param faults logs a bug once, without stopping the server
/// @param fatal halts the process without saving
/// @param isEmbedded whether the JVM belongs to another application
@NullMarked
public record NodeContext(
    Config config,
    LongSupplier clock,
    EngineLoop loop,
    Engine engine,
    WriteLogs writeLogs,
    FaultLog faults,
    Consumer<String> fatal,
    boolean isEmbedded) {
  /// Creates an engine behind these gates. The subsystems fill its command table later.
  public static NodeContext create(
      Config config,
      Environment environment,
      EngineLoop loop,
      CommandGates gates,
      Subscribers subscribers,
      CallObserver observer) {
    Notifications notifications = new Notifications(subscribers.channels());
    config.monitoring.notifyKeyspaceEvents.whenSet(notifications::tell);
    boolean isSharded = config.isSharded();
    Engine engine =
        new Engine(
            isSharded ? 1 : config.general.databases.get().intValue(),
            isSharded,
            new CommandTable(),
            List.of(gates.inOrder()),
            environment.clock(),
            notifications,
            subscribers.tracking(),
            observer);
    WriteLogs writeLogs = new WriteLogs();
    engine.logTo(writeLogs);
    engine.askAboutQueued(gates.permissions()::passQueued);
    engine.askAboutUnblocked(gates.permissions());
    config.general.strictCompatibility.whenSet(engine.waiters()::setRerunsAsNew);
    config.general.strictCompatibility.whenSet(subscribers.tracking()::setIgnoresDeclaredKeys);
    gates.pause().plugIn(engine);
    return new NodeContext(
        config,
        environment.clock(),
        loop,
        engine,
        writeLogs,
        new FaultLog(),
        environment.death(),
        environment.isEmbedded());
  }

  /// Implements `redis.set_repl`, which selects the logs that receive the script's next writes.
  void setPropagation(int targets) {
    engine.settleEffects();
    writeLogs.tell((targets & Propagation.FILE) != 0, (targets & Propagation.REPLICAS) != 0);
  }

  /// The current Unix time in milliseconds.
  public long nowMillis() {
    return clock.getAsLong();
  }
}
