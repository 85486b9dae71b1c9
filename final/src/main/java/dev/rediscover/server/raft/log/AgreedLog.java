package dev.rediscover.server.raft.log;

import dev.rediscover.consensus.Member;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/// This server's end of a log that a group of servers agrees on. An entry that was appended survives the loss of any
/// minority of them.
///
/// Thread: any.
public final class AgreedLog {
  private static final long HAND_OVER_MILLIS = 3_000;
  private static final long SNAPSHOT_MILLIS = 60_000;

  private final RaftServer server;
  private final RaftGroupId group;
  private final LogSettings settings;
  private final ClientId client = ClientId.randomId();
  private final Function<RaftServer.Division, CompletableFuture<Void>> beforeRead;

  AgreedLog(
      RaftServer server,
      RaftGroupId group,
      LogSettings settings,
      Function<RaftServer.Division, CompletableFuture<Void>> beforeRead) {
    this.beforeRead = beforeRead;
    this.server = server;
    this.group = group;
    this.settings = settings;
  }

  static RaftPeer peer(Member member) {
    return RaftPeer.newBuilder()
        .setId(member.id())
        .setAddress(member.logAddress())
        .setClientAddress(member.address())
        .build();
  }

  /// Asks whether this server still leads, and has all that was committed before.
  ///
  /// @return ends when that's certain; fails if it doesn't
  public CompletableFuture<Void> confirm() {
    try {
      return beforeRead
          .apply(division())
          .thenCompose(_ -> answered(() -> server.submitClientRequestAsync(readRequest())));
    } catch (IOException closed) {
      return CompletableFuture.failedFuture(closed);
    }
  }

  private RaftClientRequest readRequest() {
    return RaftClientRequest.newBuilder()
        .setClientId(client)
        .setServerId(server.getId())
        .setGroupId(group)
        .setCallId(CallIds.next())
        .setMessage(Message.EMPTY)
        .setType(RaftClientRequest.readRequestType())
        .build();
  }

  @FunctionalInterface
  private interface Question {
    CompletableFuture<RaftClientReply> ask() throws IOException;
  }

  private static CompletableFuture<Void> answered(Question question) {
    try {
      return question.ask().thenAccept(AgreedLog::check);
    } catch (IOException failed) {
      return CompletableFuture.failedFuture(failed);
    }
  }

  static void check(RaftClientReply reply) {
    if (!reply.isSuccess()) {
      throw new CompletionException(reply.getException());
    }
  }

  /// Makes another member the leader.
  public CompletableFuture<Void> handOver(Member to) {
    var request =
        new TransferLeadershipRequest(
            client,
            server.getId(),
            group,
            CallIds.next(),
            RaftPeerId.valueOf(to.id()),
            HAND_OVER_MILLIS);
    return answered(() -> server.transferLeadershipAsync(request));
  }

  /// Says who belongs to the group from now on. Whoever is new gets what it lacks first. Only the leader can.
  public CompletableFuture<Void> change(List<Member> members) {
    List<RaftPeer> peers = members.stream().map(AgreedLog::peer).toList();
    var request = new SetConfigurationRequest(client, server.getId(), group, CallIds.next(), peers);
    return answered(() -> server.setConfigurationAsync(request));
  }

  /// Asks for a snapshot now, whatever the log's length is.
  ///
  /// @return ends when one has begun, or is under way
  public CompletableFuture<Void> snapshot() {
    var request =
        SnapshotManagementRequest.newCreate(
            client, server.getId(), group, CallIds.next(), SNAPSHOT_MILLIS, 1);
    return answered(() -> server.snapshotManagementAsync(request));
  }

  /// Ratis' own view of this member, for what this class doesn't offer.
  public RaftServer.Division division() throws IOException {
    return server.getDivision(group);
  }

  /// Who belongs to the group.
  public List<Member> members() throws IOException {
    return division().getGroup().getPeers().stream()
        .map(peer -> Member.ofId(peer.getId().toString()))
        .toList();
  }

  /// The members that this server has heard of lately, itself included. Only a leader hears of all.
  public List<Member> alive() throws IOException {
    RoleInfoProto role = division().getInfo().getRoleInfoProto();
    long limit = 2L * settings.patienceMillis();
    List<Member> silent =
        role.getLeaderInfo().getFollowerInfoList().stream()
            .filter(other -> other.getLastRpcElapsedTimeMs() > limit)
            .map(other -> Member.ofId(other.getId().getId().toStringUtf8()))
            .toList();
    return members().stream().filter(member -> !silent.contains(member)).toList();
  }

  /// The last entry that this server's log has, committed or not; -1 if it has none.
  public long last() throws IOException {
    TermIndex last = division().getRaftLog().getLastEntryTermIndex();
    return last == null ? -1 : last.getIndex();
  }

  /// How the log and the group are now.
  public LogState state() throws IOException {
    return LogState.of(division());
  }
}
