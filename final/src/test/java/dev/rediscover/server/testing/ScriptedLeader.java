package dev.rediscover.server.testing;

import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;

/// Lets a test play the leader of one real follower. Each request travels on a new stream, as it
/// does after a broken connection.
///
/// Thread: any.
public final class ScriptedLeader implements AutoCloseable {
  /// The ID of group 0 in `AgreedLogs`.
  public static final RaftGroupId GROUP =
      RaftGroupId.valueOf(UUID.nameUUIDFromBytes("rediscover".getBytes(StandardCharsets.UTF_8)));

  private final Member self;
  private final Member follower;
  private final ManagedChannel channel;
  private final RaftServerProtocolServiceStub stub;

  public ScriptedLeader(Member self, Member follower) {
    this.self = self;
    this.follower = follower;
    channel =
        NettyChannelBuilder.forAddress(follower.host(), follower.raftPort()).usePlaintext().build();
    stub = RaftServerProtocolServiceGrpc.newStub(channel);
  }

  /// A member's Raft ID.
  public static String id(Member member) {
    return member.host() + "_" + member.port();
  }

  /// The entry with which a leader begins its term.
  public static LogEntryProto configuration(long term, long index, List<Member> members) {
    var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
    for (Member member : members) {
      entry
          .getConfigurationEntryBuilder()
          .addPeersBuilder()
          .setId(ByteString.copyFromUtf8(id(member)))
          .setAddress(member.host() + ":" + member.raftPort())
          .setClientAddress(member.address())
          .setStartupRole(RaftPeerRole.FOLLOWER);
    }
    return entry.build();
  }

  /// A heartbeat that names no previous entry and commits nothing.
  public AppendEntriesRequestProto.Builder request(long term) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(header())
        .setLeaderTerm(term)
        .setLeaderCommit(-1);
  }

  /// Waits until a starting follower accepts calls, and moves it to this term.
  public void awaitFollower(long term) {
    Poll.until(
        follower.address() + " answers a heartbeat",
        () -> {
          channel.resetConnectBackoff();
          // Ratis never answers a heartbeat that arrives before it has added the group.
          return send(request(term))
              .orTimeout(1, TimeUnit.SECONDS)
              .handle((reply, _) -> reply != null)
              .join();
        });
  }

  public CompletableFuture<AppendEntriesReplyProto> send(
      AppendEntriesRequestProto.Builder request) {
    return call(stub::appendEntries, request.build());
  }

  public CompletableFuture<InstallSnapshotReplyProto> send(
      InstallSnapshotRequestProto.Builder request) {
    return call(stub::installSnapshot, request.setServerRequest(header()).build());
  }

  private RaftRpcRequestProto.Builder header() {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFromUtf8(id(self)))
        .setReplyId(ByteString.copyFromUtf8(id(follower)))
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP));
  }

  private static <Q, A> CompletableFuture<A> call(
      Function<StreamObserver<A>, StreamObserver<Q>> method, Q request) {
    var reply = new CompletableFuture<A>();
    method.apply(Streams.observer(reply::complete, reply::completeExceptionally)).onNext(request);
    return reply;
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
