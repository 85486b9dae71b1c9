package dev.rediscover.server.raft.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Applies the [RaftCallPolicy] to every call that this member makes to one peer.
///
/// Log entries and snapshots travel in streams, which are held back until the peer has proved that
/// it has the secret. Unary requests hold no data and leave at once. No reply of any kind reaches
/// Ratis before that proof.
///
/// Thread: any.
@NullMarked
record OutboundRaftCalls(RaftCallPolicy policy, RaftPeer peer, AppendExecutors executors)
    implements ClientInterceptor {
  /// An AppendEntries request, with the follower's match index at the time.
  private record Sent(
      long term,
      long nanos,
      long previousIndex,
      long matchIndex,
      @Nullable RewindingLogAppender appender) {}

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    boolean holdsBack = policy.secret().isRequired() && !method.getType().clientSendsOneMessage();
    boolean onlyReports =
        method.equals(RaftServerProtocolServiceGrpc.getRequestVoteMethod()) && !policy.mayLead();
    return new CheckedCall<>(
        next.newCall(method, executors.forCall(method, options)), holdsBack, onlyReports);
  }

  private Sent sent(AppendEntriesRequestProto request) {
    var appender = (RewindingLogAppender) policy.confirmation().appender(peer.getId());
    return new Sent(
        request.getLeaderTerm(),
        System.nanoTime(),
        request.hasPreviousLog() ? request.getPreviousLog().getIndex() : -1,
        appender == null ? -1 : appender.getFollower().getMatchIndex(),
        appender);
  }

  private final class CheckedCall<Q, A> extends SimpleForwardingClientCall<Q, A> {
    private final Map<Long, Sent> appends = new ConcurrentHashMap<>();
    private final List<Runnable> held = new ArrayList<>();
    private final boolean onlyReports;
    private volatile boolean holdsBack;
    private volatile @Nullable RequestVoteRequestProto voteRequest;

    CheckedCall(ClientCall<Q, A> call, boolean holdsBack, boolean onlyReports) {
      super(call);
      this.onlyReports = onlyReports;
      this.holdsBack = holdsBack;
    }

    @Override
    public void start(Listener<A> ratis, Metadata request) {
      byte[] expected = policy.secret().sign(request, peer.getId().toString());
      policy.votes().describe(request);
      if (onlyReports) {
        request.put(CatchUpGuard.REPORT_ONLY, "yes");
      }
      super.start(new ReplyListener(ratis, expected), request);
    }

    @Override
    public boolean isReady() {
      return !holdsBack && super.isReady();
    }

    @Override
    @SuppressWarnings("unchecked") // A request is replaced by another of its type.
    public void sendMessage(Q message) {
      switch (message) {
        case InstallSnapshotRequestProto _ -> {
          SnapshotChunks.sendWith(complete -> send((Q) complete));
          return;
        }
        case AppendEntriesRequestProto append -> {
          if (policy.catchUp().isCatchingUp()) {
            policy.catchUp().finish();
          }
          appends.put(append.getServerRequest().getCallId(), sent(append));
        }
        case StartLeaderElectionRequestProto transfer ->
            policy.confirmation().transferBegins(transfer.getLeaderLastEntry().getTerm());
        case RequestVoteRequestProto vote -> voteRequest = vote;
        default -> {}
      }
      send(message);
    }

    private void send(Q message) {
      whenAuthenticated(() -> super.sendMessage(message));
    }

    @Override
    public void halfClose() {
      whenAuthenticated(super::halfClose);
    }

    @Override
    public synchronized void cancel(@Nullable String message, @Nullable Throwable cause) {
      held.clear();
      super.cancel(message, cause);
    }

    private synchronized void whenAuthenticated(Runnable step) {
      if (holdsBack) {
        held.add(step);
      } else {
        step.run();
      }
    }

    private synchronized void release() {
      held.forEach(Runnable::run);
      held.clear();
      holdsBack = false;
    }

    private final class ReplyListener extends SimpleForwardingClientCallListener<A> {
      private final byte[] expectedProof;

      /// Null until the peer is accepted.
      private @Nullable Metadata response;

      ReplyListener(Listener<A> ratis, byte[] expectedProof) {
        super(ratis);
        this.expectedProof = expectedProof;
      }

      @Override
      public void onHeaders(Metadata headers) {
        if (!policy.secret().accept(headers, expectedProof, peer.getAddress())) {
          cancel("wrong raft-secret", null);
          return;
        }
        response = headers;
        release();
        super.onHeaders(headers);
      }

      @Override
      public void onClose(Status status, Metadata trailers) {
        if (status.getCode() == Status.Code.UNAUTHENTICATED) {
          policy.secret().refusedBy(peer.getAddress());
        }
        super.onClose(status, trailers);
      }

      @Override
      @SuppressWarnings("unchecked") // A reply is replaced by another of its type.
      public void onMessage(A message) {
        Metadata headers = response;
        RequestVoteRequestProto vote = voteRequest;
        if (headers == null) {
          return;
        }
        if (message instanceof AppendEntriesReplyProto reply) {
          Sent sent = appends.remove(reply.getServerReply().getCallId());
          if (sent != null && reply.getResult() != AppendResult.NOT_LEADER) {
            policy.confirmation().acknowledged(peer, sent.term(), sent.nanos(), headers);
            RewindingLogAppender appender = sent.appender();
            if (appender != null && reply.getResult() == AppendResult.INCONSISTENCY) {
              super.onMessage(
                  (A) appender.onRejected(reply, sent.previousIndex(), sent.matchIndex()));
              return;
            }
          }
        }
        super.onMessage(
            vote != null && message instanceof RequestVoteReplyProto reply
                ? (A) policy.count(peer, vote, reply)
                : message);
      }
    }
  }
}
