package dev.rediscover.consensus;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.NetUtils;
import org.jspecify.annotations.NullMarked;

/// Sets up the Ratis servers that run a [StoreStateMachine].
@NullMarked
final class StoreServer {
  private StoreServer() {}

  /// Exercise 8.1, step 2: describes a group to its servers and clients.
  ///
  /// @param addresses each member's `host:port`, by its name
  static RaftGroup group(UUID groupId, Map<String, String> addresses) {
    // exercise 8.1 begin: describe the group and its members
    var peers = new ArrayList<RaftPeer>();
    addresses.forEach((name, address) ->
        peers.add(RaftPeer.newBuilder().setId(name).setAddress(address).build()));
    return RaftGroup.valueOf(RaftGroupId.valueOf(groupId), peers);
    // exercise 8.1 end
  }

  /// Exercise 8.1, step 2: returns the settings of the member `self`.
  static RaftProperties properties(RaftPeer self, Path directory) {
    // exercise 8.1 begin: set the directory and the address, and add the given tuning
    var properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    InetSocketAddress address = NetUtils.createSocketAddr(self.getAddress());
    GrpcConfigKeys.Server.setHost(properties, address.getHostString());
    GrpcConfigKeys.Server.setPort(properties, address.getPort());
    StoreTuning.apply(properties);
    return properties;
    // exercise 8.1 end
  }

  /// Exercise 8.1, step 2: builds the server of the member `id`, without starting it.
  static RaftServer build(RaftGroup group, RaftPeerId id, Path directory, StateMachine machine)
      throws IOException {
    RaftServer.Builder builder =
        RaftServer.newBuilder().setParameters(new CommitGuard().parameters());
    // exercise 8.1 begin: build a server for a new or an existing directory
    return builder
        .setServerId(id)
        .setGroup(group)
        .setProperties(properties(group.getPeer(id), directory))
        .setStateMachine(machine)
        .setOption(RaftStorage.StartupOption.RECOVER)
        .build();
    // exercise 8.1 end
  }
}
