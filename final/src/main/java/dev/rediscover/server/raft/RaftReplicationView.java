package dev.rediscover.server.raft;

import dev.rediscover.consensus.Member;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.raft.log.LogState;
import dev.rediscover.server.replication.ReportedRole;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// A Raft member in the terms of Redis replication, for ROLE and INFO: the leader is the primary,
/// every other member is a replica, and offsets are log indexes.
///
/// Thread: engine.
@NullMarked
record RaftReplicationView(RaftMode raft, long electionTimeoutMillis) implements ReportedRole {
  private static final LogState CLOSED = new LogState(false, 0, 0, 0, 0, List.of());

  /// Stands for the leader while there is none.
  private static final Member UNKNOWN = new Member("?", 0);

  @Override
  public boolean isReplica() {
    return !raft.leads();
  }

  @Override
  public int primaryPort() {
    return isReplica() ? leader().port() : 0;
  }

  @Override
  public boolean isOnline() {
    return raft.leader() != null;
  }

  @Override
  public long offset() {
    return state().committed();
  }

  /// The state of the log; all zero while the log is closed.
  private LogState state() {
    AgreedLog log = raft.log();
    try {
      return log == null ? CLOSED : log.state();
    } catch (IOException closed) {
      return CLOSED;
    }
  }

  private Member leader() {
    return Objects.requireNonNullElse(raft.leader(), UNKNOWN);
  }

  private List<LogState.Follower> connected(LogState state) {
    return state.followers().stream()
        .filter(follower -> follower.silentMillis() <= 2 * electionTimeoutMillis)
        .toList();
  }

  void writeRole(RespWriter reply) {
    LogState state = state();
    if (isReplica()) {
      reply.array(5);
      reply.bulk("slave");
      reply.bulk(leader().host());
      reply.integer(leader().port());
      reply.bulk(raft.leader() == null ? "connect" : "connected");
      reply.integer(state.applied());
      return;
    }
    List<LogState.Follower> followers = connected(state);
    reply.array(3);
    reply.bulk("master");
    reply.integer(state.committed());
    reply.array(followers.size());
    for (LogState.Follower follower : followers) {
      reply.array(3);
      reply.bulk(follower.member().host());
      reply.bulk(Integer.toString(follower.member().port()));
      reply.bulk(Long.toString(Math.max(0, follower.committed())));
    }
  }

  /// Writes the lines of INFO replication that describe the role.
  ///
  /// @return the value of `master_repl_offset`
  long writeInfo(InfoLines lines) {
    LogState state = state();
    lines.line("role", isReplica() ? "slave" : "master");
    if (isReplica()) {
      boolean isUp = raft.leader() != null;
      lines
          .line("master_host", leader().host())
          .line("master_port", leader().port())
          .line("master_link_status", isUp ? "up" : "down")
          .line("master_last_io_seconds_ago", isUp ? state.silentMillis() / 1000 : -1)
          .line("master_sync_in_progress", 0)
          .line("slave_read_repl_offset", state.committed())
          .line("slave_repl_offset", state.applied())
          .line("slave_read_only", 1);
    }
    List<LogState.Follower> followers = connected(state);
    lines.line("connected_slaves", followers.size());
    int number = 0;
    for (LogState.Follower follower : followers) {
      lines.line(
          "slave" + number++,
          String.format(
              Locale.ROOT,
              "ip=%s,port=%d,state=online,offset=%d,lag=%d",
              follower.member().host(),
              follower.member().port(),
              Math.max(0, follower.committed()),
              follower.silentMillis() / 1000));
    }
    return state.committed();
  }
}
