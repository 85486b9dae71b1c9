package dev.rediscover.server.raft.rpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Applies the [RaftCallPolicy] to every call that arrives on the Raft port.
///
/// Thread: gRPC's, one at a time for each call.
@NullMarked
record InboundRaftCalls(RaftCallPolicy policy, BooleanSupplier isAccepting)
    implements ServerInterceptor {
  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata request, ServerCallHandler<Q, A> next) {
    Metadata response = new Metadata();
    String self = policy.server().getId().toString();
    if (!policy.secret().admit(request, response, self, callerHost(call))) {
      call.close(Status.UNAUTHENTICATED.withDescription("wrong raft-secret"), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    if (!isAccepting.getAsBoolean()) {
      call.close(Status.FAILED_PRECONDITION.withDescription("the log is not open"), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    policy.confirmation().describe(response);
    // A leader sends no data before it has seen these headers, so they can't wait for a reply.
    call.sendHeaders(response);
    return new CheckedListener<>(next.startCall(new Replies<>(call), request), call, request);
  }

  private static final class Replies<Q, A> extends SimpleForwardingServerCall<Q, A> {
    Replies(ServerCall<Q, A> call) {
      super(call);
    }

    @Override
    public void sendHeaders(Metadata alreadySent) {}

    /// A candidate ignores a vote that names an empty log. [CatchUpGuard] has made sure that this
    /// one is safe, and a group with only one intact log needs it.
    @Override
    @SuppressWarnings("unchecked") // A vote reply is replaced by another vote reply.
    public void sendMessage(A message) {
      super.sendMessage(
          message instanceof RequestVoteReplyProto vote && vote.getLastEntry().getTerm() == 0
              ? (A) vote.toBuilder().setLastEntry(CatchUpGuard.EMPTY.toProto()).build()
              : message);
    }
  }

  private static String callerHost(ServerCall<?, ?> call) {
    return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress at
        ? at.getHostString()
        : "an unknown host";
  }

  /// gRPC runs a unary method when the caller half-closes, so that is where votes and reads wait.
  private final class CheckedListener<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final Metadata headers;
    private @Nullable Object unary;
    private boolean isRefused;

    CheckedListener(ServerCall.Listener<Q> ratis, ServerCall<Q, ?> call, Metadata headers) {
      super(ratis);
      this.call = call;
      this.headers = headers;
    }

    @Override
    public void onMessage(Q message) {
      if (!isRefused && policy.isForAnotherMember(message)) {
        refuse("this address now belongs to " + policy.server().getId());
      } else if (message instanceof AppendEntriesRequestProto append && !isRefused) {
        try {
          policy.beforeAppend(append);
        } catch (IOException | IllegalStateException notReady) {
          refuse(notReady.toString());
        }
      } else if (call.getMethodDescriptor().getType().clientSendsOneMessage()) {
        unary = message;
      }
      if (!isRefused) {
        super.onMessage(message);
      }
    }

    @Override
    public void onHalfClose() {
      if (isRefused) {
        return;
      }
      try {
        switch (unary) {
          case RequestVoteRequestProto vote -> vote(vote);
          case ReadIndexRequestProto read -> read(read);
          case StartLeaderElectionRequestProto transfer -> {
            policy.votes().askedToLead(transfer.getLeaderLastEntry().getTerm());
            super.onHalfClose();
          }
          case null, default -> super.onHalfClose();
        }
      } catch (IOException | IllegalStateException notReady) {
        refuse(notReady.toString());
      }
    }

    private void vote(RequestVoteRequestProto request) throws IOException {
      RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
      policy.catchUp().reported(candidate, TermIndex.valueOf(request.getCandidateLastEntry()));
      if (headers.containsKey(CatchUpGuard.REPORT_ONLY)) {
        refuse("the candidate is catching up");
      } else if (!policy.maySupport(request)) {
        refuse("this member is catching up");
      } else if (!policy.votes().tryVote(request.getCandidateTerm(), headers, super::onHalfClose)) {
        refuse("the leader may hold a lease");
      }
    }

    private void read(ReadIndexRequestProto request) throws IOException {
      var _ =
          policy
              .confirmation()
              .confirm(policy.division(request.getServerRequest()))
              .whenComplete((_, failure) -> {
                if (failure == null) {
                  super.onHalfClose();
                } else {
                  refuse(failure.toString());
                }
              });
    }

    private void refuse(String reason) {
      isRefused = true;
      call.close(Status.FAILED_PRECONDITION.withDescription(reason), new Metadata());
    }
  }
}
