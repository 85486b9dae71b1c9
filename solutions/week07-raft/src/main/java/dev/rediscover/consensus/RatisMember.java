package dev.rediscover.consensus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.jspecify.annotations.NullMarked;

/// The Ratis server that runs a state machine.
///
/// Ratis has no request for a member's term, so this sends a PreVote for an empty log. That changes
/// nothing, and the refusal carries the term.
///
/// Thread: any.
@NullMarked
final class RatisMember implements RaftMember {
  private final Division division;

  /// @param machine one that its server has initialized
  RatisMember(BaseStateMachine machine) {
    try {
      division = machine.getServer().resultNow().getDivision(machine.getGroupId());
    } catch (IOException removed) {
      throw new IllegalStateException("the server has left the group", removed);
    }
  }

  @Override
  public Status status() {
    // The term is read first. If it changes before the other two are read, its check fails.
    long term = division.getInfo().getCurrentTerm();
    boolean isReadyLeader = division.getInfo().isLeaderReady();
    return new Status(term, isReadyLeader, division.getRaftLog().getLastCommittedIndex());
  }

  @Override
  public CompletableFuture<Void> confirm(long term) {
    RaftConfiguration configuration = division.getRaftConf();
    CompletableFuture<Void> current = confirm(term, configuration.getCurrentPeers());
    // During a membership change, both configurations must confirm.
    Collection<RaftPeer> previous = configuration.getPreviousPeers();
    return previous.isEmpty() ? current : current.thenCompose(_ -> confirm(term, previous));
  }

  private CompletableFuture<Void> confirm(long term, Collection<RaftPeer> peers) {
    var check = new TermCheck(term, peers.stream().map(it -> "" + it.getId()).collect(toSet()));
    for (RaftPeer peer : peers) {
      Thread.ofVirtual()
          .uncaughtExceptionHandler((_, thrown) -> check.result().completeExceptionally(thrown))
          .start(() -> ask(peer.getId(), check));
    }
    return check.result();
  }

  private void ask(RaftPeerId peer, TermCheck check) {
    try {
      check.onReply(peer.toString(), termOf(peer));
    } catch (IOException | StatusRuntimeException _) {
      check.onFailure(peer.toString());
    }
  }

  private long termOf(RaftPeerId peer) throws IOException {
    if (peer.equals(division.getId())) {
      return division.getInfo().getCurrentTerm();
    }
    var header = ClientProtoUtils.toRaftRpcRequestProtoBuilder(division.getMemberId(), peer);
    var request = RequestVoteRequestProto.newBuilder().setServerRequest(header).setPreVote(true);
    return division.getRaftServer().getServerRpc().requestVote(request.build()).getTerm();
  }

  @Override
  public CompletableFuture<Void> awaitApplied(long index) {
    if (division.getInfo().getLastAppliedIndex() >= index) {
      return CompletableFuture.completedFuture(null);
    }
    if (!division.getInfo().isAlive()) {
      return CompletableFuture.failedFuture(new IOException("the server has stopped"));
    }
    return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(1, MILLISECONDS))
        .thenCompose(_ -> awaitApplied(index));
  }
}
