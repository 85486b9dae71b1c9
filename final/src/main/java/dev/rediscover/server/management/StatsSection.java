package dev.rediscover.server.management;

import dev.rediscover.acl.Denial.Reason;
import dev.rediscover.acl.DenialLog;
import dev.rediscover.connection.ClientMemory;
import dev.rediscover.connection.Clients;
import dev.rediscover.connection.ExceededLimit;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.Housekeeping;
import dev.rediscover.ops.CommandStats;
import dev.rediscover.ops.EventLoopStats;
import dev.rediscover.ops.NetworkStats;
import dev.rediscover.pubsub.Channels;
import dev.rediscover.pubsub.Kind;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.server.replication.Replicas;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/// INFO stats: what has been done since the start or CONFIG RESETSTAT. Of what this server does not have
/// (threads for sockets, for example) nothing is ever counted.
///
/// Thread: engine.
///
/// @param migrationSockets how many connections of MIGRATE are kept for the next time
record StatsSection(
    Engine engine,
    Clients clients,
    ClientMemory clientMemory,
    NetworkStats traffic,
    EventLoopStats loop,
    DenialLog denials,
    Channels channels,
    CommandStats commandStats,
    Replicas replicas,
    IntSupplier migrationSockets,
    LongSupplier evictedScripts,
    LongSupplier validatedPayloads)
    implements InfoSection {
  @Override
  public void write(InfoLines lines) {
    traffic(lines);
    lines
        .line("rejected_connections", clients.rejected())
        .line("sync_full", replicas.fullSyncs())
        .line("sync_partial_ok", replicas.partialSyncs())
        .line("sync_partial_err", replicas.refusedPartialSyncs());
    removals(lines);
    lines
        .line("keyspace_hits", engine.databases().hits())
        .line("keyspace_misses", engine.databases().misses())
        .line("pubsub_channels", channels.count(Kind.CHANNEL))
        .line("pubsub_patterns", channels.count(Kind.PATTERN))
        .line("pubsubshard_channels", channels.count(Kind.SHARD))
        .line("latest_fork_usec", engine.snapshotCosts().longestNanos() / 1000)
        .line("total_forks", engine.snapshotCosts().count())
        .line("migrate_cached_sockets", migrationSockets.getAsInt())
        .line("slave_expires_tracked_keys", engine.housekeeping().ownDeadlines())
        .lines(0, "active_defrag_hits", "active_defrag_misses")
        .lines(0, "active_defrag_key_hits", "active_defrag_key_misses")
        .lines(0, "total_active_defrag_time", "current_active_defrag_time")
        .line("tracking_total_keys", engine.tracking().keys())
        .line("tracking_total_items", engine.tracking().items())
        .line("tracking_total_prefixes", engine.tracking().prefixes())
        .line("unexpected_error_replies", engine.replayErrors())
        .line("total_error_replies", commandStats.errorReplies())
        .line("dump_payload_sanitizations", validatedPayloads.getAsLong())
        .line("total_reads_processed", traffic.reads())
        .line("total_writes_processed", traffic.writes())
        .line("io_threaded_reads_processed", traffic.threadedReads())
        .line("io_threaded_writes_processed", traffic.threadedWrites())
        .line(
            "client_query_buffer_limit_disconnections",
            clients.disconnected(ExceededLimit.QUERY_BUFFER))
        .line(
            "client_output_buffer_limit_disconnections",
            clients.disconnected(ExceededLimit.OUTPUT_BUFFER))
        .lines(0, "reply_buffer_shrinks", "reply_buffer_expands");
    eventLoop(lines);
    aclDenials(lines);
  }

  private void traffic(InfoLines lines) {
    lines
        .line("total_connections_received", clients.received())
        .line("total_commands_processed", traffic.commands())
        .line("instantaneous_ops_per_sec", traffic.commandsPerSecond())
        .line("total_net_input_bytes", traffic.receivedBytes())
        .line("total_net_output_bytes", traffic.sentBytes())
        .line("total_net_repl_input_bytes", traffic.fromPrimaryBytes())
        .line("total_net_repl_output_bytes", traffic.toReplicasBytes())
        .real("instantaneous_input_kbps", traffic.receivedBytesPerSecond() / 1024.0)
        .real("instantaneous_output_kbps", traffic.sentBytesPerSecond() / 1024.0)
        .real("instantaneous_input_repl_kbps", traffic.fromPrimaryBytesPerSecond() / 1024.0)
        .real("instantaneous_output_repl_kbps", traffic.toReplicasBytesPerSecond() / 1024.0);
  }

  private void removals(InfoLines lines) {
    Housekeeping housekeeping = engine.housekeeping();
    lines
        .line("expired_subkeys", engine.expiredFields())
        .line("expired_keys", engine.expiredKeys())
        .real("expired_stale_perc", housekeeping.expiryCycle().stalePercent())
        .line("expired_time_cap_reached_count", housekeeping.expiryOutOfTimeCount())
        .line("expire_cycle_cpu_milliseconds", millis(housekeeping.expiryClock().totalNanos()))
        .line("evicted_keys", engine.evictedKeys())
        .line("evicted_clients", clientMemory.evicted())
        .line("evicted_scripts", evictedScripts.getAsLong())
        .line("total_eviction_exceeded_time", millis(housekeeping.timeOverLimit().totalNanos()))
        .line(
            "current_eviction_exceeded_time", millis(housekeeping.timeOverLimit().currentNanos()));
  }

  private void eventLoop(InfoLines lines) {
    lines
        .line("eventloop_cycles", loop.cycles())
        .line("eventloop_duration_sum", loop.busyMicros())
        .line("eventloop_duration_cmd_sum", traffic.commandNanos() / 1000)
        .line("instantaneous_eventloop_cycles_per_sec", loop.cyclesPerSecond())
        .line("instantaneous_eventloop_duration_usec", loop.microsPerCycle());
  }

  private void aclDenials(InfoLines lines) {
    lines
        .line("acl_access_denied_auth", denials.total(Reason.AUTH))
        .line("acl_access_denied_cmd", denials.total(Reason.COMMAND))
        .line("acl_access_denied_key", denials.total(Reason.KEY))
        .line("acl_access_denied_channel", denials.total(Reason.CHANNEL));
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }
}
