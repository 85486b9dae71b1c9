package dev.rediscover.server.raft;

import static dev.rediscover.server.testing.FreePorts.canBind;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.config.Config;
import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.raft.shards.ShardFolders;
import dev.rediscover.server.raft.shards.ShardSettings;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RaftHosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A member finds itself in raft-members by address and port. 203.0.113.x are documentation
/// addresses that stand for other hosts; no test connects to them.
@Timeout(120)
class RaftAddressesTest {
  @TempDir private Path folder;

  private static Config config(String bind, String members) {
    Config config = new Config();
    config.network.bind.set(bind);
    config.raft.raftMembers.set(members);
    return config;
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.2, 127.0.0.1:7000 127.0.0.2:7000 127.0.0.3:7000, 127.0.0.2:7000",
    "-127.0.0.3 -::1, 127.0.0.1:7000 127.0.0.3:7000, 127.0.0.3:7000",
    "127.0.0.1, 127.0.0.2:7000 localhost:7000, localhost:7000",
    "localhost, 127.0.0.2:7000 127.0.0.1:7000, 127.0.0.1:7000",
    "* -::*, 203.0.113.1:7000 127.0.0.1:7000, 127.0.0.1:7000",
    "0.0.0.0, 203.0.113.1:7000 127.0.0.1:7000, 127.0.0.1:7000",
    "::1, 127.0.0.1:7000 [::1]:7000, [::1]:7000",
    "0:0:0:0:0:0:0:1, 127.0.0.1:7000 ::1:7000, ::1:7000",
    "127.0.0.1, 127.0.0.1:7001 127.0.0.2:7000, 127.0.0.2:7000",
  })
  void findsItself(String bind, String members, String expected) throws IOException {
    assertThat(RaftAddresses.self(config(bind, members), 7000).address()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "*, 127.0.0.1:7000 127.0.0.2:7000, Set 'bind' to the address of exactly one",
    "127.0.0.1 127.0.0.2, 127.0.0.1:7000 127.0.0.2:7000, more than one entry",
    "127.0.0.1, 127.0.0.1:7000 localhost:7000, more than one entry",
    "*, 203.0.113.1:7000 203.0.113.2:7000, is an address of this host",
    "127.0.0.1, 127.0.0.1:7001, none of raft-members has this server's port",
  })
  void refusesToGuess(String bind, String members, String message) {
    assertThatThrownBy(() -> RaftAddresses.self(config(bind, members), 7000))
        .hasMessageContaining(message);
  }

  @Test
  void eachShardFindsItself() throws IOException {
    Config first = config("127.0.0.2", "127.0.0.1:7000 127.0.0.2:7000");
    first.general.dir.set(folder.toString());
    first.raftAuth.raftSecret.set("shared");
    first.raft.raftShards.set("3");
    ShardFolders.prepare(first);
    Config shard = ShardSettings.of(first, 2);
    assertThat(RaftAddresses.self(shard, 7200).address()).isEqualTo("127.0.0.2:7200");
    assertThat(shard.raftAuth.raftSecret.get()).isEqualTo("shared");
  }

  @ParameterizedTest
  @CsvSource({
    "203.0.113.1, requirepass, password, no, true",
    "203.0.113.1, raft-secret, secret, no, true",
    "203.0.113.1, raft-secret, secret, yes, false",
    "203.0.113.1, tls-cluster, yes, yes, false",
    "127.0.0.1, requirepass, password, no, false",
  })
  void warnsOfAnOpenRaftPort(
      String host, String setting, String value, String required, boolean warns) {
    Config config = config(host, host + ":7000");
    config.find(setting).set(value);
    config.raftAuth.raftSecretRequired.set(required);
    assertThat(RaftAddresses.warnings(new Member(host, 7000), config))
        .hasSize(warns ? 1 : 0)
        .allMatch(line -> line.contains(host + ":17000 is reachable from other hosts"));
  }

  @Test
  void warnsOfAddressesThatOthersCannotUse() {
    Config config = config("127.0.0.1", "127.0.1.1:7000 203.0.113.2:7000");
    assertThat(String.join("\n", RaftAddresses.warnings(new Member("127.0.1.1", 7000), config)))
        .contains("127.0.1.1 is a loopback address", "'bind' does not include that address");
  }

  @ParameterizedTest
  @CsvSource({"*, 0", "::*, 1", "::* 0.0.0.0, 0"})
  void warnsOfAWildcardOfTheOtherFamily(String bind, int warnings) {
    assertThat(
            RaftAddresses.warnings(new Member("127.0.0.1", 7000), config(bind, "127.0.0.1:7000")))
        .hasSize(warnings);
  }

  @Test
  void namesARaftPortThatIsTaken() throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(folder, 1);
        var taken =
            new ServerSocket(group.member(0).raftPort(), 1, InetAddress.getLoopbackAddress())) {
      group.start(0);
      assertThat(group.server(0).awaitDeath())
          .contains("Raft port 127.0.0.1:" + taken.getLocalPort());
    }
  }

  @Test
  void threeHostsShareOnePort() throws IOException {
    int port = FreePorts.next();
    assumeTrue(canBind("127.0.0.2"), "this system has only one IPv4 loopback address");
    List<Member> members =
        List.of(
            new Member("localhost", port),
            new Member("127.0.0.2", port),
            new Member(canBind("::1") ? "::1" : "127.0.0.3", port));
    try (RaftHosts group = new RaftHosts(folder, members)) {
      group.startAll();
      int leader = group.set("k", "v");
      group.awaitAllCaughtUp(1);
      assertThat(group.ask(leader, "RAFT", "LEADER")).contains(members.get(leader).address());
    }
  }

  @Test
  void restartOnAnotherPort_namesTheCause_andTheRemedyWorks() throws IOException {
    try (RaftHosts original = RaftHosts.onLoopback(folder, 1);
        RaftHosts moved = RaftHosts.onLoopback(folder, 1);
        var log = new CapturedLog(OpenLog.class)) {
      original.start(0);
      original.set("k", "v");
      original.stop(0);

      moved.start(0);
      Poll.until(
          "an open log",
          () -> moved.ask(0, "RAFT", "NODES").contains(original.member(0).address()));
      assertThat(moved.ask(0, "GET", "k")).startsWith("-CLUSTERDOWN");
      moved.stop(0);

      original.start(0);
      original.set("other", "v");
      assertThat(original.ask(0, "GET", "k")).isEqualTo("$1\r\nv\r\n");
      assertThat(log.warnings())
          .singleElement()
          .asString()
          .contains(moved.member(0).address(), original.member(0).address(), "restart it with");
    }
  }
}
