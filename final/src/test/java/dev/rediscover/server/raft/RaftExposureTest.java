package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.consensus.Member;
import dev.rediscover.server.raft.rpc.LoopbackRule;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.NetworkNamespace;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.transport.HostNames;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A member without authentication stays on loopback addresses. Each scenario runs in a network
/// namespace of its own, in which 192.0.2.x stand for other hosts.
@Timeout(180)
final class RaftExposureTest {
  private static final String[] REMEDIES = {
    "the same raft-secret", "tls-cluster yes", "raft-secret-required no"
  };
  private static final String[] OPEN = {"protected-mode", "no", "raft-secret-required", "no"};
  private static final Path HOSTS = Path.of("hosts");

  enum Scenario {
    START,
    ADD,
    OWN_NAME_MOVES,
    ROLLING_UPGRADE
  }

  @ParameterizedTest
  @EnumSource(Scenario.class)
  void scenarioHolds(Scenario scenario, @TempDir Path folder) throws Exception {
    assumeTrue(NetworkNamespace.canRun("true"), "needs root on Linux");
    Files.writeString(folder.resolve(HOSTS), "127.0.0.1 near\n192.0.2.2 far\n");
    var command = new ArrayList<>(List.of("sh", "-ec"));
    command.add("for n in 1 2 3; do ip address add 192.0.2.$n/24 dev lo; done; exec \"$@\"");
    command.add("sh");
    command.addAll(
        ServerBuild.current()
            .with("-Djdk.net.hosts.file=" + folder.resolve(HOSTS))
            .command(RaftExposureTest.class));
    command.add(scenario.name());
    assertThat(NetworkNamespace.run(command, folder)).contains("passed");
  }

  /// Runs inside the namespace.
  public static void main(String[] arguments) {
    HostNames.disableCaches();
    try {
      switch (Scenario.valueOf(arguments[0])) {
        case START -> refusesToStart();
        case ADD -> sendsNothingToAnAddedMember();
        case OWN_NAME_MOVES -> doesNotFollowItsNameOffLoopback();
        case ROLLING_UPGRADE -> getsItsSecretOneMemberAtATime();
      }
      System.out.println("passed");
    } catch (IOException | RuntimeException | AssertionError failed) {
      failed.printStackTrace(System.out);
    }
    System.exit(0);
  }

  private static RaftHosts group(String... hosts) throws IOException {
    return new RaftHosts(
        Files.createTempDirectory(Path.of("").toAbsolutePath(), "group"),
        Stream.of(hosts).map(host -> new Member(host, FreePorts.next())).toList());
  }

  private static void refusesToStart() throws IOException {
    for (String hosts : List.of("192.0.2.1", "0.0.0.0", "127.0.0.1 192.0.2.2", "near far")) {
      try (RaftHosts group = group(hosts.split(" ", -1))) {
        assertThatThrownBy(() -> group.start(0, "requirepass", "password"), hosts)
            .hasMessageContainingAll(REMEDIES);
        assertThat(group.raftFolder(0)).doesNotExist();
      }
    }
  }

  private static void sendsNothingToAnAddedMember() throws IOException {
    try (RaftHosts local = group("127.0.0.1");
        RaftHosts remote = group("far");
        var log = new CapturedLog(LoopbackRule.class)) {
      local.start(0);
      local.set("k", "confidential");
      remote.start(0, "raft-join", "yes", "raft-secret-required", "no");

      assertThat(local.ask(0, "CONFIG", "SET", "raft-secret-required", "no")).startsWith("-ERR");
      assertThat(local.ask(0, "CONFIG", "SET", "raft-members", "far:7000")).startsWith("-ERR");
      assertThat(local.ask(0, "RAFT", "ADD", "192.0.2.2:" + remote.member(0).port()))
          .startsWith("-ERR")
          .contains(REMEDIES);

      local.ask(0, "RAFT", "ADD", remote.member(0).address());
      log.await("The Raft member far is not on a loopback address");
      local.set("later", "confidential");
      assertThat(remote.localKeys(0)).isZero();
    }
  }

  private static void doesNotFollowItsNameOffLoopback() throws IOException {
    try (RaftHosts group = group("near");
        var log = new CapturedLog(RaftMode.class)) {
      group.start(0);
      group.set("k", "v");
      Files.writeString(HOSTS, "192.0.2.1 near\n");
      log.await("The Raft member near is not on a loopback address");
      assertThatThrownBy(() ->
              new Socket(InetAddress.ofLiteral("192.0.2.1"), group.member(0).raftPort()).close())
          .isInstanceOf(ConnectException.class);
    }
  }

  /// A member with `raft-secret-required no` and no secret sends and accepts the same calls as one
  /// of release 1.8.0 without a secret.
  private static void getsItsSecretOneMemberAtATime() throws IOException {
    String[] required = {"protected-mode", "no", "raft-secret", "s3cret"};
    String[] optional = {
      "protected-mode", "no", "raft-secret", "s3cret", "raft-secret-required", "no"
    };
    try (RaftHosts group = group("192.0.2.1", "192.0.2.2", "192.0.2.3")) {
      group.startAll(OPEN);
      int keys = 0;
      for (String[] round : List.of(optional, required)) {
        for (int member = 0; member < 3; member++) {
          group.set("before" + keys++, "v");
          group.awaitAllCaughtUp(keys);
          group.stop(member);
          group.set("during" + keys++, "v");
          group.start(member, round);
        }
      }
      group.awaitCaughtUp(2, keys);
    }
  }
}
