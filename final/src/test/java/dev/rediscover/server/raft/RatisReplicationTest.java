package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.server.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A follower with the server's Ratis settings acknowledges only entries that it has stored.
@Timeout(120)
class RatisReplicationTest {
  private final RaftPeer leader = peer("leader");
  private final RaftPeer follower = peer("follower");
  private final RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), leader, follower);

  @TempDir Path folder;

  @Test
  void retransmissionWithMoreEntries_isStoredInFull() throws IOException {
    try (RaftServer server = newFollower()) {
      server.start();
      CompletableFuture<AppendEntriesReplyProto> first = server.appendEntriesAsync(request(5));
      CompletableFuture<AppendEntriesReplyProto> second = server.appendEntriesAsync(request(15));

      assertThat(first.join().getMatchIndex()).isEqualTo(4);
      assertThat(second.join().getMatchIndex()).isEqualTo(14);
      assertThat(server.getDivision(group.getGroupId()).getRaftLog().getFlushIndex()).isEqualTo(14);
    }
  }

  private static RaftPeer peer(String id) {
    return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + FreePorts.next()).build();
  }

  private RaftServer newFollower() throws IOException {
    var properties = new RaftProperties();
    RatisNode.settings(MemoryCeiling.ofThisJvm()).configure(properties, new Parameters());
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    // The test plays the leader, so the follower must not start an election.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_MINUTE.multiply(5));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_MINUTE.multiply(10));
    return RaftServer.newBuilder()
        .setServerId(follower.getId())
        .setGroup(group)
        .setProperties(properties)
        .setStateMachine(new BaseStateMachine())
        .build();
  }

  /// An AppendEntries request with the first `count` entries of the log.
  private AppendEntriesRequestProto request(int count) {
    var header =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(leader.getId().toByteString())
            .setReplyId(follower.getId().toByteString())
            .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.getGroupId().toByteString()));
    var entry =
        LogEntryProto.newBuilder()
            .setTerm(1)
            .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance());
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(header)
        .setLeaderTerm(1)
        .setLeaderCommit(-1)
        .addAllEntries(IntStream.range(0, count).mapToObj(i -> entry.setIndex(i).build()).toList())
        .build();
  }
}
