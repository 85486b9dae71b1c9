package dev.rediscover.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.Certificate;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A replica that encrypts the link to its primary: `tls-replication`.
@Timeout(60)
final class EncryptedReplicationTest {
  private static final int LARGE = 3_000_000;

  @TempDir private static Path folder;
  private static Certificate primarys;
  private static Certificate replicas;
  private static Certificate strangers;

  /// The first two.
  private static Path known;

  /// `keytool` is a JVM of its own, and takes its time where much else is to be done.
  @BeforeAll
  @Timeout(120)
  static void makeCertificates() throws Exception {
    primarys = Certificate.make(folder, "primary");
    replicas = Certificate.make(folder, "replica");
    strangers = Certificate.make(folder, "stranger");
    known = folder.resolve("known.crt");
    Files.writeString(
        known, Files.readString(primarys.certificate()) + Files.readString(replicas.certificate()));
  }

  private static RunningServer server(Certificate own, Path trusted, int tlsPort) {
    String[] settings = {
      "port",
      "" + FreePorts.next(),
      "tls-port",
      "" + tlsPort,
      "tls-replication",
      "yes",
      "repl-diskless-sync-delay",
      "0"
    };
    return RunningServer.startedNow(own.settings(trusted, settings).toArray(String[]::new));
  }

  private static String ask(RunningServer server, String... words) {
    return ask(server.port(), words);
  }

  private static String ask(int port, String... words) {
    try (Wire wire = Wire.to(port)) {
      return wire.ask(words);
    }
  }

  private static void follow(RunningServer replica, int port) {
    assertThat(ask(replica, "REPLICAOF", "127.0.0.1", "" + port)).isEqualTo("+OK\r\n");
  }

  @Test
  void replica_getsWhatThereIsAndWhatFollows() {
    int port = FreePorts.next();
    int replicasPort = FreePorts.next();
    try (RunningServer primary = server(primarys, known, port);
        RunningServer replica = server(replicas, known, replicasPort)) {
      String large = "x".repeat(LARGE);
      ask(primary, "MSET", "a", "1", "large", large);
      follow(replica, port);
      awaitLink(replica);
      ClusterFolder.write(primary.port(), "MSET", "b", "2", "large", large + "y");
      assertThat(ask(replica, "DEBUG", "DIGEST")).isEqualTo(ask(primary, "DEBUG", "DIGEST"));
      assertThat(primary.info("slave0"))
          .as("where others can follow the replica: its port for those who encrypt")
          .contains("port=" + replicasPort + ",state=online");
    }
  }

  /// Follows a primary in vain: the second attempt tells that the first one has failed.
  private static void followInVain(RunningServer replica, RunningServer primary, int port) {
    long before = primary.onEngine(() -> primary.node().clients.received());
    follow(replica, port);
    primary.await(
        "the replica tries again, or is served",
        () -> primary.node().clients.received() > before + 1 || hasReplicas(primary));
    assertThat(primary.onEngine(() -> hasReplicas(primary)))
        .as("the primary serves a replica, and one of them can't know who the other is")
        .isFalse();
  }

  private static boolean hasReplicas(RunningServer primary) {
    return !primary.replication().replicas().primary().replicas().isEmpty();
  }

  private static void awaitLink(RunningServer replica) {
    replica.await(
        "the replica follows, encrypted as the primary's port wants it",
        () -> replica.replication().link().isOnline());
  }

  @Test
  void replicaThatThePrimaryDoesNotKnow_isNotServed_untilItHasAnotherCertificate() {
    int port = FreePorts.next();
    try (RunningServer primary = server(primarys, known, port);
        RunningServer replica = server(strangers, known, FreePorts.next())) {
      followInVain(replica, primary, port);
      String certificate = replicas.certificate().toString();
      String key = replicas.key().toString();
      assertThat(
              ask(
                  replica,
                  "CONFIG",
                  "SET",
                  "tls-client-key-file",
                  key,
                  "tls-client-cert-file",
                  certificate))
          .isEqualTo("+OK\r\n");
      awaitLink(replica);
    }
  }

  /// Whoever has taken a primary's address can't give its replicas other data.
  @Test
  void primaryThatTheReplicaDoesNotKnow_isNotFollowed() {
    int port = FreePorts.next();
    try (RunningServer impostor = server(strangers, known, port);
        RunningServer replica = server(replicas, known, FreePorts.next())) {
      ask(replica, "SET", "k", "v");
      followInVain(replica, impostor, port);
      assertThat(ask(replica, "GET", "k")).isEqualTo("$1\r\nv\r\n");
    }
  }

  /// ours <- redis <- ours
  @Test
  void redisBetweenTwoOfOurs_passesAllOn() {
    int port = FreePorts.next();
    int middlePort = FreePorts.next();
    List<String> settings = replicas.settings(known, "tls-port", "" + middlePort);
    settings.addAll(List.of("tls-replication", "yes", "repl-diskless-sync-delay", "0"));
    try (RunningServer first = server(primarys, known, port);
        RealRedis middle = RealRedis.started(ClusterFolder.flags(settings));
        RunningServer last = server(replicas, known, FreePorts.next())) {
      ask(first, "SET", "large", "x".repeat(LARGE));
      ask(middle.port(), "REPLICAOF", "127.0.0.1", "" + port);
      ClusterFolder.write(first.port(), "SET", "k", "v");
      follow(last, middlePort);
      awaitLink(last);
      ask(first, "SET", "k", "w");
      long offset = first.onEngine(() -> first.replication().stream().offset());
      last.await("it has all", () -> last.replication().stream().offset() >= offset);
      assertThat(ask(last, "DEBUG", "DIGEST")).isEqualTo(ask(first, "DEBUG", "DIGEST"));
    }
  }

  @Test
  void settingsThatLackSomething_areRefused() {
    assertThatThrownBy(() ->
            RunningServer.started(
                "tls-replication", "yes", "tls-cert-file", primarys.certificate().toString()))
        .hasStackTraceContaining("'tls-replication' needs 'tls-ca-cert-file'");
    try (RunningServer server = RunningServer.started();
        Wire wire = server.connect()) {
      assertThat(wire.ask("CONFIG", "SET", "tls-replication", "yes"))
          .contains("'tls-replication' needs 'tls-ca-cert-file'");
      assertThat(wire.ask("CONFIG", "GET", "tls-replication")).contains("no");
    }
  }
}
