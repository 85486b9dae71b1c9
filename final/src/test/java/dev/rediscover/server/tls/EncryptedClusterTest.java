package dev.rediscover.server.tls;

import static dev.rediscover.server.testing.ClusterFolder.ask;
import static dev.rediscover.server.testing.ClusterFolder.awaitOk;
import static dev.rediscover.server.testing.ClusterFolder.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.Certificate;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that encrypt what they tell each other: `tls-cluster`.
@Timeout(120)
class EncryptedClusterTest {
  private static final int KEYS = 100;

  @TempDir private static Path files;
  private static Certificate known;

  @TempDir private Path folder;
  @AutoClose private ClusterFolder cluster;

  /// `keytool` is a JVM of its own, and takes its time where much else is to be done.
  @BeforeAll
  @Timeout(120)
  static void makeCertificate() throws Exception {
    known = Certificate.make(files, "known");
  }

  @BeforeEach
  void begin() {
    cluster = new ClusterFolder(folder, 5000, shown(known));
  }

  /// Nodes that show a certificate, and trust the known one. Clients need none.
  private static List<String> shown(Certificate certificate) {
    return certificate.settings(known.certificate(), "tls-auth-clients", "no");
  }

  /// The other port of a node: that for those who encrypt.
  private static int tlsPort(int port) {
    return Integer.parseInt(ask(port, "CONFIG", "GET", "tls-port").lines().toList().getLast());
  }

  private static String at(int port) {
    return ClusterFolder.at(tlsPort(port));
  }

  private void create(int... ports) throws Exception {
    List<String> words = new ArrayList<>(List.of("--cluster", "create"));
    for (int port : ports) {
      words.add(at(port));
    }
    words.add("--cluster-yes");
    assertThat(known.cli(words.toArray(String[]::new))).contains("All 16384 slots covered");
    awaitOk(ports);
  }

  /// Runs a command on a key as a client that doesn't encrypt: it goes where it's sent.
  private static String follow(int port, String... words) {
    String reply = ask(port, words);
    int at = reply.lastIndexOf(':') + 1;
    return reply.startsWith("MOVED") ? ask(Integer.parseInt(reply.substring(at)), words) : reply;
  }

  /// Where the nodes are, as `id address`.
  private static List<String> addresses(String nodes) {
    return nodes
        .lines()
        .filter(line -> line.contains("@"))
        .map(line -> line.substring(0, line.indexOf('@')))
        .sorted()
        .toList();
  }

  private static String reshard(int from, int to) throws Exception {
    return known.cli(
        "--cluster",
        "reshard",
        at(from),
        "--cluster-from",
        id(from),
        "--cluster-to",
        id(to),
        "--cluster-slots",
        "30",
        "--cluster-yes");
  }

  @Test
  void clients_areToldThePortThatSuitsThem_byOursAsByRedis() throws Exception {
    int[] ports = {cluster.ours().port(), cluster.theirs().port(), cluster.ours().port()};
    create(ports);
    List<String> plain = new ArrayList<>();
    List<String> encrypted = new ArrayList<>();
    for (int port : ports) {
      plain.add(id(port) + " " + ClusterFolder.at(port));
      encrypted.add(id(port) + " " + at(port));
    }
    for (int port : ports) {
      Poll.until(
          "a node tells clients that don't encrypt where the others are",
          () -> addresses(ask(port, "CLUSTER", "NODES")).equals(plain.stream().sorted().toList()));
      String tls = "" + tlsPort(port);
      assertThat(addresses(known.cli("-p", tls, "CLUSTER", "NODES")))
          .containsExactlyInAnyOrderElementsOf(encrypted);
      String slots = ask(port, "CLUSTER", "SLOTS");
      String shards = ask(port, "CLUSTER", "SHARDS");
      for (int other : ports) {
        // Behind a port comes an id. A slot may have the same number.
        assertThat(slots)
            .contains(":" + other + "\r\n")
            .doesNotContain(":" + tlsPort(other) + "\r\n$40");
        assertThat(shards).contains("port\r\n:" + other, "tls-port\r\n:" + tlsPort(other));
      }
      // The slot of "a" is 15495: the third's.
      if (port != ports[2]) {
        assertThat(ask(port, "GET", "a")).isEqualTo("MOVED 15495 " + ClusterFolder.at(ports[2]));
        assertThat(known.cli("-p", tls, "GET", "a")).contains("MOVED 15495 " + at(ports[2]));
      }
    }
  }

  @Test
  void slots_moveWithTheirKeys() throws Exception {
    int first = cluster.ours().port();
    int theirs = cluster.theirs().port();
    int second = cluster.ours().port();
    create(first, theirs, second);
    for (int i = 0; i < KEYS; i++) {
      assertThat(follow(first, "SET", "k" + i, "v" + i)).isEqualTo("OK");
    }
    assertThat(reshard(first, theirs)).doesNotContain("ERR", "failed");
    assertThat(reshard(theirs, second)).doesNotContain("ERR", "failed");
    // All at once: the slot of "a".
    assertThat(follow(first, "SET", "a", "v")).isEqualTo("OK");
    String[] move = {"CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "15495", "15495", "NODE", id(first)};
    assertThat(ask(second, move)).isEqualTo("OK");
    Poll.until("the slot is there", () -> ask(first, "GET", "a").equals("v"));
    for (int i = 0; i < KEYS; i++) {
      assertThat(follow(first, "GET", "k" + i)).isEqualTo("v" + i);
    }
  }

  @Test
  void replica_takesOverFromARealRedis() throws Exception {
    RealRedis primary = cluster.theirs();
    int first = cluster.ours().port();
    int second = cluster.ours().port();
    create(primary.port(), first, second);
    int replica = cluster.ours().port();
    String id = id(primary.port());
    assertThat(known.cli("--cluster", "add-node", at(replica), at(first)))
        .contains("added correctly");
    ClusterFolder.replicate(replica, primary.port());
    String own = id(replica);
    Poll.until("others know it", () -> ask(first, "CLUSTER", "REPLICAS", id).contains(own));
    ClusterFolder.awaitElectable(replica, first, second);
    // The slot of "b" is 3300: the first node's.
    ClusterFolder.write(primary.port(), "SET", "b", "v");
    primary.close();
    Poll.until("the replica takes over", () -> ask(replica, "ROLE").contains("master"));
    Poll.until("it serves", () -> ask(replica, "GET", "b").equals("v"));
    Poll.until("others know it", () -> follow(second, "GET", "b").equals("v"));
  }

  @Test
  void nodeThatNobodyKnows_doesNotGetIn() throws Exception {
    int node = cluster.ours().port();
    Certificate other = Certificate.make(files, "stranger");
    try (ClusterFolder strangers = new ClusterFolder(folder, 2000, shown(other))) {
      int stranger = strangers.ours("stranger").port();
      String busPort = ask(node, "CONFIG", "GET", "cluster-port").lines().toList().getLast();
      assertThat(ask(stranger, "CLUSTER", "MEET", "127.0.0.1", "" + tlsPort(node), busPort))
          .isEqualTo("OK");
      assertThat(ask(stranger, "CLUSTER", "NODES")).contains("handshake");
      Poll.until(
          "the stranger tries again, or is let in",
          () ->
              ask(stranger, "CLUSTER", "INFO").matches("(?s).*meet_sent:([2-9]|[1-9][0-9]).*")
                  || !ask(stranger, "CLUSTER", "NODES").contains("handshake"));
      assertThat(ask(node, "CLUSTER", "INFO"))
          .as("a node is let in whose certificate nobody has signed that the others know")
          .contains("cluster_known_nodes:1\r\n");
    }
  }

  @Test
  void settingsThatLackSomething_areRefused() {
    assertThatThrownBy(() -> startWith("tls-cluster"))
        .hasStackTraceContaining("'tls-cluster' needs 'tls-port'");
    assertThatThrownBy(() -> startWith("tls-replication"))
        .hasStackTraceContaining("in cluster mode 'tls-replication' needs 'tls-cluster'");
    int port = cluster.ours().port();
    assertThat(ask(port, "CONFIG", "SET", "tls-cluster", "yes")).isEqualTo("OK");
    assertThat(ask(port, "CONFIG", "SET", "tls-cluster", "no")).contains("needs a restart");
  }

  private void startWith(String setting) {
    List<String> settings = known.settings(known.certificate(), setting, "yes");
    settings.addAll(List.of("cluster-enabled", "yes", "dir", folder.toString()));
    RunningServer.started(settings.toArray(String[]::new)).close();
  }
}
