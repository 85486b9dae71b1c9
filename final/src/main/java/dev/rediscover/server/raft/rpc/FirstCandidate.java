package dev.rediscover.server.raft.rpc;

import dev.rediscover.server.raft.rpc.FirstElection.Answer;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.NullMarked;

/// Runs a [FirstElection] on a Ratis node. Its question is an ordinary PreVote request, which
/// changes no term and passes through all guards.
///
/// Thread: any.
@NullMarked
record FirstCandidate(Division division, VoteGuard votes) {
  /// Only one member starts the election, so that the vote is not split. Shards take turns.
  void startIfChosen(FirstElection election, int shard) {
    List<RaftPeerId> members =
        division.getRaftConf().getCurrentPeers().stream()
            .map(RaftPeer::getId)
            .sorted(Comparator.comparing(RaftPeerId::toString))
            .toList();
    if (isNew() && !members.isEmpty() && isSelf(members.get(shard % members.size()))) {
      election.start(
          members.stream().<Supplier<Answer>>map(id -> () -> ask(id)).toList(), this::campaign);
    }
  }

  private boolean isSelf(RaftPeerId member) {
    return member.equals(division.getId());
  }

  private boolean isNew() {
    try {
      return division.getInfo().isAlive()
          && division.getInfo().getCurrentTerm() == 0
          && division.getRaftLog().getNextIndex() == 0;
    } catch (IllegalStateException closed) {
      return false;
    }
  }

  Answer ask(RaftPeerId member) {
    if (!isNew()) {
      return Answer.NO;
    }
    try {
      return isSelf(member) ? ownAnswer() : preVote(member);
    } catch (StatusRuntimeException failed) {
      Status.Code code = failed.getStatus().getCode();
      boolean isStarting =
          code == Status.Code.UNAVAILABLE || code == Status.Code.FAILED_PRECONDITION;
      return isStarting ? Answer.NOT_YET : Answer.NO;
    } catch (IOException | IllegalStateException closed) {
      return Answer.NO;
    }
  }

  /// A candidate votes for itself, so it waits for the end of a possible lease like any voter.
  private Answer ownAnswer() {
    return votes.isHolding() ? Answer.NOT_YET : Answer.YES;
  }

  /// The request names no last entry, so only a member with an empty log grants it.
  private Answer preVote(RaftPeerId member) throws IOException {
    var rpc = (GrpcServicesImpl) division.getRaftServer().getServerRpc();
    reconnect(rpc.getProxies(), member);
    var header =
        RaftRpcRequestProto.newBuilder()
            .setRaftGroupId(
                ProtoUtils.toRaftGroupIdProtoBuilder(division.getMemberId().getGroupId()))
            .setRequestorId(division.getId().toByteString())
            .setReplyId(member.toByteString());
    RequestVoteReplyProto reply =
        rpc.requestVote(
            RequestVoteRequestProto.newBuilder().setServerRequest(header).setPreVote(true).build());
    return reply.getServerReply().getSuccess() && reply.getTerm() == 0 ? Answer.YES : Answer.NO;
  }

  /// After a refused connection, gRPC would fail all calls for a second.
  private static void reconnect(PeerProxyMap<?> proxies, RaftPeerId member) throws IOException {
    Object client = proxies.getProxy(member);
    try {
      var channel = (ManagedChannel) PrivateFields.get(client.getClass(), "channel", client);
      channel.resetConnectBackoff();
    } catch (ReflectiveOperationException changed) {
      throw new IOException("unsupported version of Ratis", changed);
    }
  }

  /// Does what the election timer does. Ratis' public way to start an election skips PreVote.
  private void campaign() {
    try {
      Method change = division.getClass().getDeclaredMethod("changeToCandidate", boolean.class);
      change.setAccessible(true);
      synchronized (division) {
        if (isNew() && division.getInfo().isFollower()) {
          change.invoke(division, false);
        }
      }
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("unsupported version of Ratis", changed);
    }
  }
}
