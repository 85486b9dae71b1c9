package dev.rediscover.consensus;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;

/// A complete Ratis application: three servers in one process, each with a [FirstSum], and a
/// client. To run it:
///
/// ```
/// ./course lab first-group
/// ```
public final class FirstGroup {
  private static final List<Long> NUMBERS = List.of(5L, 7L, 30L);

  private static final long HEARTBEAT_WAIT_MILLIS = 500;

  private FirstGroup() {}

  /// Sends three numbers, stops the leader, and sends one more.
  public static void main(String... arguments) throws IOException, InterruptedException {
    Quiet.please();
    Path folder = Files.createTempDirectory("first-group");
    List<RaftPeer> peers = List.of(peer("a"), peer("b"), peer("c"));
    RaftGroup group = RaftGroup.valueOf(RaftGroupId.valueOf(UUID.randomUUID()), peers);
    var sums = new ArrayList<FirstSum>();
    var servers = new ArrayList<RaftServer>();
    for (RaftPeer peer : peers) {
      var sum = new FirstSum();
      sums.add(sum);
      servers.add(server(peer, group, sum, folder.resolve(peer.getId().toString())));
    }
    try (RaftClient client =
        RaftClient.newBuilder().setRaftGroup(group).setProperties(new RaftProperties()).build()) {
      RaftPeerId leader = null;
      for (long number : NUMBERS) {
        leader = print(number, client.io().send(Message.valueOf("" + number)));
      }
      System.out.println("  " + leader + " is stopped");
      servers.get(peers.indexOf(group.getPeer(leader))).close();
      print(100, client.io().send(Message.valueOf("100")));
    }
    // A follower learns the new commit index from the next heartbeat.
    Thread.sleep(HEARTBEAT_WAIT_MILLIS);
    for (int i = 0; i < sums.size(); i++) {
      System.out.println(peers.get(i).getId() + " has " + sums.get(i).sum());
      servers.get(i).close();
    }
    System.exit(0);
  }

  private static RaftPeerId print(long number, RaftClientReply reply) {
    String answer = reply.getMessage().getContent().toStringUtf8();
    RaftPeerId leader = reply.getServerId();
    System.out.println("add " + number + "   " + leader + " is the leader and replies " + answer);
    return leader;
  }

  private static RaftPeer peer(String name) throws IOException {
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return RaftPeer.newBuilder()
          .setId(name)
          .setAddress("127.0.0.1:" + free.getLocalPort())
          .build();
    }
  }

  private static RaftServer server(RaftPeer peer, RaftGroup group, FirstSum sum, Path folder)
      throws IOException {
    var properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    String address = peer.getAddress();
    GrpcConfigKeys.Server.setPort(
        properties, Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(peer.getId())
            .setGroup(group)
            .setOption(RaftStorage.StartupOption.FORMAT)
            .setProperties(properties)
            .setParameters(new CommitGuard().parameters())
            .setStateMachine(sum)
            .build();
    server.start();
    return server;
  }
}
