package dev.rediscover.server.core;

import dev.rediscover.connection.Clients;
import dev.rediscover.connection.CommandRunner;
import dev.rediscover.connection.Commits;
import dev.rediscover.connection.Outbox;
import dev.rediscover.connection.OutputPage;
import dev.rediscover.connection.handler.BusyScriptHandler;
import dev.rediscover.ops.NetworkStats;
import dev.rediscover.scripting.ScriptRunner;
import dev.rediscover.storage.Durability;
import org.jspecify.annotations.NullMarked;

/// The connected clients, and the path from their commands to their replies.
///
/// Thread: engine.
///
/// @param commits defers replies until the writes before them are durable
/// @param outbox the clients that have output to send at the end of the event-loop iteration
/// @param busyScripts answers clients while a script exceeds `busy-reply-threshold`
@NullMarked
public record ClientIo(
    Clients clients,
    ClientFactory factory,
    ClientLimits limits,
    CommandRunner runner,
    Commits commits,
    Outbox outbox,
    BusyScriptHandler busyScripts,
    NetworkStats traffic) {
  /// Creates the path.
  ///
  /// @param log what replies wait for, unless Raft mode replaces it
  public static ClientIo create(
      NodeContext context,
      Clients clients,
      Durability log,
      ScriptRunner scripts,
      ServerStats stats) {
    ClientLimits limits = ClientLimits.create(context, clients);
    Commits commits = new Commits(log);
    Outbox outbox = new Outbox(limits.output(), commits);
    return new ClientIo(
        clients,
        new ClientFactory(context, clients, new OutputPage(), outbox, stats.traffic()),
        limits,
        new CommandRunner(context.engine(), outbox, commits, stats.calls(), context.faults()),
        commits,
        outbox,
        new BusyScriptHandler(scripts, context.engine(), outbox),
        stats.traffic());
  }
}
