package dev.rediscover.project.consensus;

import module java.base;

import dev.rediscover.consensus.CommitGuard;
import dev.rediscover.project.command.CommandError;
import dev.rediscover.project.config.ServerFlags;
import dev.rediscover.project.protocol.RespFrame;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.retry.ClientRetryEvent;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.proto.RaftProtos.ReplicationLevel;
import org.apache.ratis.protocol.*;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.*;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.*;
import org.jspecify.annotations.NullMarked;

/// The Ratis engine: runs a Ratis server, and submits each request to the group through a Ratis
/// client, which finds the leader.
@NullMarked
final class RaftService implements RaftEngine {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));
  private static final RetryPolicy RETRIES =
      RetryPolicies.retryUpToMaximumCountWithFixedSleep(100, millis(100));

  /// A command that changes nothing, and may therefore be retried.
  private record Read(ByteString getContent) implements Message {}

  private final RaftServer.Division node;
  private final RaftClient client;

  RaftService(ServerFlags flags, ReplicatedDatabase database) throws IOException {
    RatisRoutes.install(flags);
    RaftPeerId id = RaftPeerId.valueOf(flags.get("raft-id", ""));
    List<RaftPeer> peers = flags.list("raft-peers").stream().map(RaftService::parsePeer).toList();
    RaftGroup group = RaftGroup.valueOf(GROUP, peers);
    boolean isRestart = Files.exists(flags.directory().resolve(GROUP.getUuid().toString()));
    var guard = new CommitGuard();
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(id)
            // A node that is not listed starts with no configuration, and waits to be added.
            .setGroup(group.getPeer(id) != null ? group : RaftGroup.valueOf(GROUP))
            .setOption(
                isRestart ? RaftStorage.StartupOption.RECOVER : RaftStorage.StartupOption.FORMAT)
            .setProperties(properties(flags))
            .setParameters(guard.parameters())
            .setStateMachine(new DatabaseStateMachine(database))
            .build();
    server.start();
    var _ = guard.watch(server).thenAcceptAsync(RaftService::exit);
    node = server.getDivision(GROUP);
    client =
        RaftClient.newBuilder()
            .setRaftGroup(group)
            .setProperties(new RaftProperties())
            .setRetryPolicy(RaftService::retryUnlessWrite)
            .build();
  }

  private static void exit(String reason) {
    System.err.println(reason);
    System.exit(1);
  }

  /// A leader recognizes a repeated write by its retry cache, which is not part of a snapshot. One
  /// that has loaded a snapshot could therefore apply the write twice.
  private static RetryPolicy.Action retryUnlessWrite(RetryPolicy.Event event) {
    RaftClientRequest request = ((ClientRetryEvent) event).getRequest();
    return request.is(TypeCase.WRITE) && !(request.getMessage() instanceof Read)
        ? RetryPolicy.NO_RETRY_ACTION
        : RETRIES.handleAttemptFailure(event);
  }

  static RaftProperties properties(ServerFlags flags) {
    var properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(flags.directory().toFile()));
    GrpcConfigKeys.Server.setHost(properties, flags.address().getHostString());
    GrpcConfigKeys.Server.setPort(properties, (int) flags.number("raft-port", 16379));
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(500));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(1000));
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(1000));
    // With this option, which is on by default, a follower may acknowledge a repeated AppendEntries
    // request without storing its additional entries, and then never catches up.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);

    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
        properties, flags.number("raft-snapshot-every", 10_000));
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
    // Ratis deletes whole segments only, so small segments make compaction prompt.
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("64KB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("64KB"));
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    return properties;
  }

  @Override
  public CompletableFuture<String> write(String command) {
    return submit(() -> {
      if (!client.getLeaderId().equals(node.getInfo().getLeaderId())) {
        // The write gets one attempt, so a request that may be repeated finds the leader first.
        client.io().watch(0, ReplicationLevel.MAJORITY);
      }
      return client.io().send(DatabaseStateMachine.toMessage(command));
    });
  }

  /// A read goes through the log, because `sendReadOnly` can be stale in Ratis 3.3.0: its ReadIndex
  /// skips the heartbeats while the commit index is unchanged, as it is on a partitioned leader.
  @Override
  public CompletableFuture<String> read(String command) {
    var read = new Read(DatabaseStateMachine.toMessage(command).getContent());
    return submit(() -> client.io().send(read));
  }

  /// Ratis 3.3.0 sees that a new member has caught up only when it stores an entry. After an
  /// attempt that timed out, it may already have them all, so each attempt appends one.
  @Override
  public CompletableFuture<?> addMember(String id, String address) {
    var _ = read(RespFrame.encodeCommand(List.of("GET", id)));
    return reconfigure(id, List.of(parsePeer(id + "=" + address)));
  }

  @Override
  public CompletableFuture<?> removeMember(String id) {
    return reconfigure(id, List.of());
  }

  @Override
  public boolean isLeader() {
    return node.getInfo().isLeader();
  }

  @Override
  public long term() {
    return node.getInfo().getCurrentTerm();
  }

  private CompletableFuture<?> reconfigure(String id, List<RaftPeer> replacement) {
    List<RaftPeer> current = List.copyOf(node.getRaftConf().getCurrentPeers());
    var next = new ArrayList<>(current);
    next.removeIf(peer -> peer.getId().toString().equals(id));
    next.addAll(replacement);
    if (next.isEmpty()) {
      throw new CommandError("ERR the group needs at least one member");
    }
    // This node's view may be stale, so the leader compares it with its own before the change.
    var change =
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(current)
            .setServersInNewConf(next)
            .build();
    return submit(() -> client.admin().setConfiguration(change));
  }

  /// The client blocks, so each request gets a virtual thread.
  private static CompletableFuture<String> submit(Callable<RaftClientReply> request) {
    return CompletableFuture.supplyAsync(() -> send(request), Thread::startVirtualThread);
  }

  private static String send(Callable<RaftClientReply> request) {
    try {
      RaftClientReply reply = request.call();
      if (!reply.isSuccess()) {
        throw reply.getException();
      }
      Message result = Objects.requireNonNullElse(reply.getMessage(), Message.EMPTY);
      return result.getContent().toString(StandardCharsets.ISO_8859_1);
    } catch (Exception e) {
      throw new CompletionException(e);
    }
  }

  /// Parses `id=host:port`.
  private static RaftPeer parsePeer(String text) {
    if (!text.matches("[^=]+=[^=:]+:\\d{1,5}")) {
      throw new CommandError("ERR expected an ID and host:port, but got " + text);
    }
    return RaftPeer.newBuilder().setId(text.split("=")[0]).setAddress(text.split("=")[1]).build();
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }
}
