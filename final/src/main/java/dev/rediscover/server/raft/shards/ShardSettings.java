package dev.rediscover.server.raft.shards;

import dev.rediscover.config.Config;
import dev.rediscover.config.Setting;
import dev.rediscover.consensus.Member;
import java.util.List;

/// Settings of a process that has a share in several groups: it has a server for each, with a thread, data, a port and a
/// folder of its own.
public final class ShardSettings {
  /// From a server's port to that of the next group's in the same process.
  public static final int PORT_DISTANCE = 100;

  private ShardSettings() {}

  /// The settings of the first server, but for what only one can have.
  public static Config of(Config first, int shard) {
    Config config = new Config();
    for (Setting<?> setting : first.all()) {
      if (!setting.isDefault()) {
        config.find(setting.name()).set(setting.text());
      }
    }
    first.users().forEach(config::addUser);
    config.renamedCommands().addAll(first.renamedCommands());
    config.modules().addAll(first.modules());
    if (!first.security.aclfile.get().isEmpty()) {
      config.security.aclfile.set(
          first.general.dir.get().resolve(first.security.aclfile.get()).toString());
    }
    for (Setting<Long> port : List.of(config.network.port, config.tls.tlsPort)) {
      // 0 means that there's no such port, and so no shard has one.
      port.set("" + (port.get() == 0 ? 0 : port.get() + shard * PORT_DISTANCE));
    }
    config.raft.raftMembers.set(
        String.join(
            " ",
            members(first.raft.raftMembers.get(), shard).stream().map(Member::address).toList()));
    // A relative TLS path may refer to the first server's directory.
    for (Setting<String> file : config.tls.files()) {
      if (!file.get().isEmpty()) {
        file.set(first.locate(file.get()).toString());
      }
    }
    config.network.adminPort.set("0");
    config.network.unixsocket.set("");
    config.general.dir.set(ShardFolders.of(first.general.dir.get(), shard).toString());
    return config;
  }

  /// Where the same servers are as members of another group.
  public static List<Member> members(List<Member> ofFirst, int shard) {
    return ofFirst.stream()
        .map(member -> new Member(member.host(), member.port() + shard * PORT_DISTANCE))
        .toList();
  }
}
