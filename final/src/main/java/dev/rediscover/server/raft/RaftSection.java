package dev.rediscover.server.raft;

import dev.rediscover.consensus.Member;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.raft.log.LogState;
import dev.rediscover.server.raft.log.LogTerms;
import java.io.IOException;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftConfiguration;

/// INFO raft, of a server that belongs to a group.
///
/// Thread: engine.
record RaftSection(RaftMode group) implements InfoSection {
  @Override
  public void write(InfoLines lines) {
    AgreedLog log = group.log();
    lines.line("raft_role", log == null ? "none" : group.leads() ? "leader" : "follower");
    if (log == null) {
      return;
    }
    try {
      LogState state = log.state();
      // Read after the commit index, so that a configuration at or below it is committed.
      RaftConfiguration config = log.division().getRaftConf();
      long configIndex = config.getLogEntryIndex();
      boolean isConfigCommitted =
          config.getPreviousPeers().isEmpty()
              && configIndex >= 0
              && configIndex <= state.committed();
      lines
          .line("raft_leads", group.leads() ? 1 : 0)
          .line("raft_leader", group.leader() == null ? "" : group.leader().address())
          .line("raft_term", state.term())
          .line("raft_members", log.members().size())
          .line("raft_config_members", addresses(config))
          .line("raft_config_committed", isConfigCommitted ? 1 : 0)
          .line("raft_last_index", Math.max(log.last(), state.committed()))
          .line("raft_log_terms", LogTerms.of(log.division().getRaftLog()))
          .line("raft_commit_index", state.committed())
          .line("raft_applied_index", state.applied())
          .line("raft_lag", Math.max(0, state.committed() - state.applied()))
          .line("raft_snapshot_index", group.snapshotIndex())
          .line("raft_snapshot_in_progress", group.isSnapshotInProgress() ? 1 : 0)
          .line("raft_leader_silent_ms", state.silentMillis());
      writeStats(lines);
      int number = 0;
      for (LogState.Follower follower : state.followers()) {
        lines.line(
            "raft_follower" + number++,
            String.format(
                Locale.ROOT,
                "address=%s,lag=%d,silent_ms=%d",
                follower.member().address(),
                Math.max(0, state.committed() - follower.committed()),
                follower.silentMillis()));
      }
    } catch (IOException gone) {
      lines.line("raft_error", gone.getMessage());
    }
  }

  private static String addresses(RaftConfiguration config) {
    return config.getAllPeers().stream()
        .map(peer -> Member.ofId(peer.getId().toString()).address())
        .sorted()
        .collect(Collectors.joining(","));
  }

  private void writeStats(InfoLines lines) {
    RaftStats stats = group.stats();
    lines
        .line("raft_elections", stats.elections())
        .line("raft_appends", stats.appends())
        .line("raft_append_usec", stats.micros())
        .line("raft_append_usec_p50", stats.micros(50))
        .line("raft_append_usec_p99", stats.micros(99));
  }
}
