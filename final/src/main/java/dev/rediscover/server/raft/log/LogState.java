package dev.rediscover.server.raft.log;

import dev.rediscover.consensus.Member;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.RaftServer;

/// How this server sees the log and its group, at one moment.
///
/// @param leads whether this server leads, and its copy has all that was safe before
/// @param committed the last entry that is known to be safe
/// @param applied the last one that this server's copy has taken
/// @param silentMillis since this server has heard from the leader; 0 if it leads
/// @param followers what the leader knows of the others; nothing on any other server
public record LogState(
    boolean leads,
    long term,
    long committed,
    long applied,
    long silentMillis,
    List<Follower> followers) {

  /// @param committed the last entry that this member knows to be safe
  /// @param silentMillis since it has answered
  public record Follower(Member member, long committed, long silentMillis) {}

  static LogState of(RaftServer.Division division) {
    var info = division.getInfo();
    RoleInfoProto role = info.getRoleInfoProto();
    long committed = division.getRaftLog().getLastCommittedIndex();
    return new LogState(
        info.isLeaderReady(),
        info.getCurrentTerm(),
        committed,
        info.getLastAppliedIndex(),
        silence(role),
        role.getLeaderInfo().getFollowerInfoList().stream()
            .map(follower -> follower(follower, division))
            .toList());
  }

  private static long silence(RoleInfoProto role) {
    return switch (role.getRole()) {
      case LEADER -> 0;
      case FOLLOWER -> role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
      case CANDIDATE -> role.getCandidateInfo().getLastLeaderElapsedTimeMs();
      default -> Long.MAX_VALUE;
    };
  }

  private static Follower follower(ServerRpcProto follower, RaftServer.Division division) {
    var id = follower.getId().getId();
    long committed =
        division.getCommitInfos().stream()
            .filter(info -> info.getServer().getId().equals(id))
            .mapToLong(CommitInfoProto::getCommitIndex)
            .findFirst()
            .orElse(-1);
    return new Follower(
        Member.ofId(id.toStringUtf8()), committed, follower.getLastRpcElapsedTimeMs());
  }
}
