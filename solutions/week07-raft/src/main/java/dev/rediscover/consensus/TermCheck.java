package dev.rediscover.consensus;

import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.jspecify.annotations.NullMarked;

/// Confirms before a read that no newer leader exists, by asking a majority for their terms.
///
/// ReadIndex does this with heartbeats, but Ratis 3.3.0 skips them while the commit index is
/// unchanged, as it is on a partitioned leader. The question is a PreVote for an empty log: it
/// changes nothing, and the refusal carries the member's term.
///
/// Thread: any.
@NullMarked
final class TermCheck {
  private final Division division;
  private final long term;
  private final RaftConfiguration members;
  private final Set<RaftPeerId> confirmed = ConcurrentHashMap.newKeySet();
  private final AtomicInteger unanswered;
  private final CompletableFuture<Void> result = new CompletableFuture<>();

  private TermCheck(Division division) {
    this.division = division;
    term = division.getInfo().getCurrentTerm();
    members = division.getRaftConf();
    unanswered = new AtomicInteger(members.getAllPeers().size());
  }

  /// Completes once a majority has reported no higher term than this member's, or else fails.
  static CompletableFuture<Void> confirm(Division division) {
    var check = new TermCheck(division);
    if (check.members.getAllPeers().isEmpty()) {
      return CompletableFuture.failedFuture(new IOException("the members are not known yet"));
    }
    for (RaftPeer peer : check.members.getAllPeers()) {
      Thread.ofVirtual().start(() -> check.ask(peer.getId()));
    }
    return check.result;
  }

  private void ask(RaftPeerId peer) {
    try {
      if (peer.equals(division.getId()) || termOf(peer) <= term) {
        confirmed.add(peer);
      }
      // During a membership change, both configurations must confirm.
      if (hasMajority(members.getCurrentPeers()) && hasMajority(members.getPreviousPeers())) {
        result.complete(null);
      }
    } catch (IOException | StatusRuntimeException unreachable) {
      // The other members may still form a majority.
    } finally {
      if (unanswered.decrementAndGet() == 0 && !result.isDone()) {
        result.completeExceptionally(new IOException("no majority confirms term " + term));
      }
    }
  }

  private long termOf(RaftPeerId peer) throws IOException {
    var header = ClientProtoUtils.toRaftRpcRequestProtoBuilder(division.getMemberId(), peer);
    var request = RequestVoteRequestProto.newBuilder().setServerRequest(header).setPreVote(true);
    return division.getRaftServer().getServerRpc().requestVote(request.build()).getTerm();
  }

  private boolean hasMajority(Collection<RaftPeer> peers) {
    long count = peers.stream().map(RaftPeer::getId).filter(confirmed::contains).count();
    return peers.isEmpty() || count > peers.size() / 2;
  }
}
