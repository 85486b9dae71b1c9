package dev.rediscover.server.core;

import dev.rediscover.command.CommandTable;
import dev.rediscover.server.info.Info;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// The entry class of a part of the server, such as replication. Its constructor takes the
/// [ServerCore] and the features that it needs, and it overrides the hooks that it uses.
///
/// Each hook is called on all subsystems, in the order in which `Server` lists them, before the
/// next hook is called on any:
///
/// ```
///   start-up    addCommands, addInfo, addReport ─▶ open ─▶ listen ─▶ (loading) ─▶ start
///   running     beforeSleep ─▶ flush, in each event-loop iteration; cron, `hz` times a second
///   shutdown    beforeClose ─▶ close ─▶ afterClose (in reverse order)
/// ```
///
/// The periodic hooks also run while the data is loading. The shutdown hooks also run after a
/// failed start-up, so they must not assume that [#start] was called.
///
/// Thread: engine, unless a method says otherwise.
@NullMarked
public interface Subsystem {
  /// Registers commands. A row replaces an earlier one with the same name.
  ///
  /// Thread: the one that starts the server.
  default void addCommands(CommandTable table) {}

  /// Registers sections of INFO.
  ///
  /// Thread: the one that starts the server.
  default void addInfo(Info info) {}

  /// Contributes to the admin port.
  ///
  /// Thread: the one that starts the server.
  default void addReport(AdminReport report) {}

  /// Validates settings and reads or locks files, before any port is open.
  ///
  /// @throws IOException to abort the start-up; the message is for the operator
  default void open() throws IOException {}

  /// Binds the ports that must answer while the data is loading.
  default void listen() throws IOException {}

  /// Starts work that needs the data. No client has been served yet.
  ///
  /// @param port the client port
  default void start(EventLoop loop, int port) throws IOException {}

  /// Does periodic work, like Redis' `serverCron`.
  default void cron(long nowMillis) {}

  /// Finishes the work of an event-loop iteration, which may still change the data.
  default void beforeSleep() {}

  /// Persists or replicates the changes of an event-loop iteration, before the replies are sent.
  default void flush() {}

  /// Resets the counters of INFO, for CONFIG RESETSTAT.
  default void resetStatistics() {}

  /// Hands duties over to other nodes on SIGTERM. The shutdown begins when the result completes.
  default CompletableFuture<Void> handOver() {
    return CompletableFuture.completedFuture(null);
  }

  /// Whether [#beforeClose()] waits for sliced tasks, which a halted server must then still run.
  default boolean needsSlicesToClose() {
    return false;
  }

  /// Stops whatever needs the engine thread in order to stop.
  ///
  /// Thread: the one that closes the server.
  default void beforeClose() {}

  /// Closes files and sockets. Clients are paused by now.
  default void close() throws IOException {}

  /// Stops the subsystem's own threads.
  ///
  /// Thread: the one that closes the server.
  default void afterClose() {}
}
