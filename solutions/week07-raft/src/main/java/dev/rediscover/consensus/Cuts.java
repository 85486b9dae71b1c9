package dev.rediscover.consensus;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.NullMarked;

/// Simulates a network partition by rejecting the Raft RPCs that arrive from some members. It cuts
/// one direction, so a full partition needs a cut on both sides.
///
/// Thread: any.
@NullMarked
public final class Cuts implements GrpcServices.Customizer, ServerInterceptor {
  private volatile Set<String> blocked = Set.of();

  /// Rejects the RPCs of exactly these members from now on.
  public void set(List<Member> members) {
    setIds(members.stream().map(Member::id).collect(Collectors.toSet()));
  }

  /// As [#set], by Ratis peer ID.
  public void setIds(Set<String> ids) {
    blocked = Set.copyOf(ids);
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> services) {
    return builder.intercept(this);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean isCut;

      @Override
      public void onMessage(Q message) {
        if (!isCut && isBlocked(message)) {
          isCut = true;
          call.close(Status.UNAVAILABLE, new Metadata());
          super.onCancel();
        }
        if (!isCut) {
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (!isCut) {
          super.onHalfClose();
        }
      }
    };
  }

  private boolean isBlocked(Object message) {
    if (blocked.isEmpty()) {
      return false;
    }
    RaftRpcRequestProto request =
        switch (message) {
          case AppendEntriesRequestProto append -> append.getServerRequest();
          case RequestVoteRequestProto vote -> vote.getServerRequest();
          case InstallSnapshotRequestProto snapshot -> snapshot.getServerRequest();
          case ReadIndexRequestProto read -> read.getServerRequest();
          case StartLeaderElectionRequestProto start -> start.getServerRequest();
          default -> RaftRpcRequestProto.getDefaultInstance();
        };
    return blocked.contains(request.getRequestorId().toStringUtf8());
  }
}
