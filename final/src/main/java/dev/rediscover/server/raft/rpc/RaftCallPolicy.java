package dev.rediscover.server.raft.rpc;

import dev.rediscover.config.WholeFile;
import java.io.IOException;
import java.util.List;
import java.util.NoSuchElementException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The checks that inbound and outbound Raft calls share, and the view of Ratis' log they need.
///
/// Thread: any.
@NullMarked
record RaftCallPolicy(
    RaftServer server,
    RaftSecret secret,
    LeaderConfirmation confirmation,
    VoteGuard votes,
    CatchUpGuard catchUp) {

  /// This member's part in the group that a request addresses.
  Division division(RaftRpcRequestProto request) throws IOException {
    return server.getDivision(RaftGroupId.valueOf(request.getRaftGroupId().getId()));
  }

  /// Whether a request has reached this member at another member's former address. Ratis would
  /// answer it, and the sender would count one member's vote or acknowledgement twice.
  boolean isForAnotherMember(Object message) {
    RaftRpcRequestProto request =
        switch (message) {
          case AppendEntriesRequestProto append -> append.getServerRequest();
          case RequestVoteRequestProto vote -> vote.getServerRequest();
          case InstallSnapshotRequestProto snapshot -> snapshot.getServerRequest();
          case StartLeaderElectionRequestProto transfer -> transfer.getServerRequest();
          case ReadIndexRequestProto read -> read.getServerRequest();
          default -> null;
        };
    return request != null && !request.getReplyId().equals(server.getId().toByteString());
  }

  /// Runs before Ratis handles an AppendEntries request.
  void beforeAppend(AppendEntriesRequestProto request) throws IOException {
    Division division = division(request.getServerRequest());
    if (request.getLeaderTerm() < division.getInfo().getCurrentTerm()) {
      return;
    }
    votes.heardFromLeader();
    if (catchUp.isCatchingUp()) {
      catchUp.heardFromLeader(request.getLeaderCommit());
      TermIndex previous = TermIndex.valueOf(request.getPreviousLog());
      boolean fits =
          request.hasPreviousLog()
              ? previous.equals(entryAt(division, previous.getIndex()))
              : request.getEntriesCount() > 0;
      if (fits) {
        catchUp.matched(request.getLeaderTerm(), request.getLeaderCommit());
      }
      checkProgress(division);
    }
  }

  /// Whether this member's vote may count for the candidate of a request, which may be itself.
  boolean maySupport(RequestVoteRequestProto request) throws IOException {
    if (!catchUp.isCatchingUp()) {
      return true;
    }
    Division division = division(request.getServerRequest());
    checkProgress(division);
    TermIndex own = lastEntry(division);
    TermIndex candidate = TermIndex.valueOf(request.getCandidateLastEntry());
    boolean maySupport = catchUp.maySupport(candidate, own, others(division));
    if (maySupport && !request.getPreVote() && candidate.getTerm() == 0) {
      // A majority of empty logs has passed the pre-vote, so this is the group's first election.
      catchUp.finish();
    }
    return maySupport;
  }

  /// Whether this member may vote for itself.
  boolean mayLead() {
    if (!catchUp.isCatchingUp()) {
      return true;
    }
    try {
      Division division = server.getDivision(server.getGroupIds().iterator().next());
      checkProgress(division);
      TermIndex own = lastEntry(division);
      return catchUp.maySupport(own, own, others(division));
    } catch (IOException | IllegalStateException | NoSuchElementException closed) {
      return false;
    }
  }

  /// The reply to this member's vote request as Ratis should count it. A candidate always votes
  /// for itself, so if it may not, the votes of the others are discarded instead.
  RequestVoteReplyProto count(
      RaftPeer voter, RequestVoteRequestProto request, RequestVoteReplyProto reply) {
    if (reply.hasLastEntry()) {
      catchUp.reported(voter.getId(), TermIndex.valueOf(reply.getLastEntry()));
    }
    boolean mayLead;
    try {
      if (request.getPreVote() && reply.getServerReply().getSuccess()) {
        catchUp.awaitReports(others(division(request.getServerRequest())));
      } else if (reply.getServerReply().getSuccess()) {
        // The candidate must not win a term that a power loss could make it forget.
        syncVote(division(request.getServerRequest()));
      }
      mayLead = maySupport(request);
    } catch (IOException | IllegalStateException closed) {
      mayLead = false;
    }
    if (mayLead) {
      return reply;
    }
    var refusal = reply.getServerReply().toBuilder().setSuccess(false);
    return reply.toBuilder().setServerReply(refusal).build();
  }

  private List<RaftPeerId> others(Division division) {
    return division.getRaftConf().getAllPeers().stream()
        .map(RaftPeer::getId)
        .filter(id -> !id.equals(server.getId()))
        .toList();
  }

  /// Makes the last vote durable. Ratis syncs the file, but not its directory.
  static void syncVote(Division division) throws IOException {
    WholeFile.sync(division.getRaftStorage().getStorageDir().getCurrentDir().toPath());
  }

  private void checkProgress(Division division) {
    TermIndex committed = entryAt(division, division.getRaftLog().getLastCommittedIndex());
    if (committed != null) {
      catchUp.committed(committed);
    }
  }

  private static TermIndex lastEntry(Division division) {
    RaftLog log = division.getRaftLog();
    TermIndex last = entryAt(division, log.getNextIndex() - 1);
    return last == null ? CatchUpGuard.EMPTY : last;
  }

  private static @Nullable TermIndex entryAt(Division division, long index) {
    SnapshotInfo snapshot = division.getStateMachine().getLatestSnapshot();
    if (snapshot != null && snapshot.getIndex() == index) {
      return snapshot.getTermIndex();
    }
    return index < 0 ? null : division.getRaftLog().getTermIndex(index);
  }
}
