package dev.rediscover.project.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.platform.commons.support.ReflectionSupport.tryToReadFieldValue;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.project.config.ServerFlags;
import dev.rediscover.project.harness.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The cases in which the reference must work around Ratis.
@Timeout(120)
class RatisServiceTest {
  private static final String GET = "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n";

  @TempDir private Path directory;
  private final int firstPort = TestPorts.next();
  private final int secondPort = TestPorts.next();
  private final List<RaftService> services = new ArrayList<>();

  /// The reference runs until its process ends, so it has no method for this.
  @AfterEach
  void stopServices() throws Exception {
    for (RaftService service : services) {
      ((RaftClient) field(service, "client")).close();
      node(service).getRaftServer().close();
    }
  }

  /// The stages allow a lease, but the reference has none, so each of its reads needs a majority.
  @Test
  void idleLeaderWithoutAMajority_answersNoRead() throws Exception {
    String peers = "n1=127.0.0.1:" + firstPort + ",n2=127.0.0.1:" + secondPort;
    RaftService first = start("n1", firstPort, peers);
    RaftService second = start("n2", secondPort, peers);
    Poll.eventually("a node leads", () -> first.isLeader() || second.isLeader());
    RaftService leader = first.isLeader() ? first : second;
    RaftService follower = leader.equals(first) ? second : first;
    assertThat(leader.read(GET).get()).isEqualTo("$-1\r\n");
    assertThat(leader.read(GET).get()).isEqualTo("$-1\r\n");

    node(follower).close();
    CompletableFuture<String> read = leader.read(GET);
    Poll.eventually("the leader steps down", () -> !leader.isLeader());
    assertThat(read.state()).isNotEqualTo(Future.State.SUCCESS);
  }

  @Test
  void nodeThatHasTheLogFromAFailedChange_isAddedToAnIdleGroup() throws Exception {
    String peers = "n1=127.0.0.1:" + firstPort;
    RaftService leader = start("n1", firstPort, peers);
    RaftService added = start("n2", secondPort, peers);
    Poll.eventually("n1 leads", leader::isLeader);
    leader.read(GET).get();
    var client = (RaftClient) field(leader, "client");
    var members = List.of(peer("n1", firstPort), peer("n2", secondPort));
    var deadListener = List.of(peer("n3", TestPorts.next()));
    RaftLog log = node(added).getRaftLog();
    long last = node(leader).getRaftLog().getNextIndex() - 1;
    Poll.eventually(
        "n2 has the log from a change that fails",
        () -> {
          assertThatIOException()
              .isThrownBy(() -> client.admin().setConfiguration(members, deadListener));
          return log.getLastCommittedIndex() >= last;
        });

    // Like the stage, this repeats a request whose outcome is unknown.
    String address = "127.0.0.1:" + secondPort;
    Poll.eventually(
        "n2 is added", () -> leader.addMember("n2", address).handle((_, e) -> e == null).join());

    assertThat(node(leader).getRaftConf().getCurrentPeers()).hasSize(2);
  }

  /// The test plays n2, as the leader of term 1 and then of term 2.
  @Test
  void heartbeatThatNamesNoEntry_commitsNone() throws Exception {
    String peers = "n1=127.0.0.1:" + firstPort + ",n2=127.0.0.1:" + secondPort;
    RaftService follower = start("n1", firstPort, peers);
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", firstPort).usePlaintext().build();
    try {
      var request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(1).setLeaderCommit(-1);
      RaftGroupId group = node(follower).getMemberId().getGroupId();
      request
          .getServerRequestBuilder()
          .setRequestorId(RaftPeerId.valueOf("n2").toByteString())
          .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group));
      request.addEntriesBuilder().setTerm(1).setIndex(0).getMetadataEntryBuilder();
      var stream = RaftServerProtocolServiceGrpc.newBlockingV2Stub(channel).appendEntries();
      stream.write(request.build());
      assertThat(stream.read().getMatchIndex()).isZero();

      stream.write(request.clearEntries().setLeaderTerm(2).setLeaderCommit(5).build());
      assertThat(stream.read().getFollowerCommit()).isEqualTo(-1);
    } finally {
      channel.shutdownNow();
    }
  }

  private static RaftPeer peer(String id, int port) {
    return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + port).build();
  }

  private RaftService start(String id, int port, String peers) throws IOException {
    String dir = directory.resolve(id).toString();
    String[] flags = {
      "--dir", dir, "--raft-id", id, "--raft-port", "" + port, "--raft-peers", peers
    };
    services.add(new RaftService(new ServerFlags(flags), new ReplicatedDatabase()));
    return services.getLast();
  }

  private static RaftServer.Division node(RaftService service) throws Exception {
    return (RaftServer.Division) field(service, "node");
  }

  private static Object field(RaftService service, String name) throws Exception {
    return tryToReadFieldValue(RaftService.class.getDeclaredField(name), service).get();
  }
}
