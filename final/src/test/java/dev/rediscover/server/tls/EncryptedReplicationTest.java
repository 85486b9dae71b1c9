package dev.rediscover.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.Certificate;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.Replies;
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

  @Test
  void replica_getsWhatThereIsAndWhatFollows() {
    int port = FreePorts.next();
    int replicasPort = FreePorts.next();
    try (RunningServer primary = server(primarys, known, port);
        RunningServer replica = server(replicas, known, replicasPort)) {
      String large = "x".repeat(LARGE);
      primary.ask("MSET", "a", "1", "large", large);
      replica.replicate(port);
      replica.awaitLink();
      ClusterFolder.write(primary.port(), "MSET", "b", "2", "large", large + "y");
      assertThat(replica.ask("DEBUG", "DIGEST")).isEqualTo(primary.ask("DEBUG", "DIGEST"));
      assertThat(primary.info("slave0"))
          .as("where others can follow the replica: its port for those who encrypt")
          .contains("port=" + replicasPort + ",state=online");
    }
  }

  /// Follows a primary in vain: the second attempt tells that the first one has failed.
  private static void followInVain(RunningServer replica, RunningServer primary, int port) {
    long before = primary.onEngine(() -> primary.node().clients.received());
    replica.replicate(port);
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

  @Test
  void replicaThatThePrimaryDoesNotKnow_isNotServed_untilItHasAnotherCertificate() {
    int port = FreePorts.next();
    try (RunningServer primary = server(primarys, known, port);
        RunningServer replica = server(strangers, known, FreePorts.next())) {
      followInVain(replica, primary, port);
      String certificate = replicas.certificate().toString();
      String key = replicas.key().toString();
      assertThat(
              replica.ask(
                  "CONFIG", "SET", "tls-client-key-file", key, "tls-client-cert-file", certificate))
          .isEqualTo("+OK\r\n");
      replica.awaitLink();
    }
  }

  /// Whoever has taken a primary's address can't give its replicas other data.
  @Test
  void primaryThatTheReplicaDoesNotKnow_isNotFollowed() {
    int port = FreePorts.next();
    try (RunningServer impostor = server(strangers, known, port);
        RunningServer replica = server(replicas, known, FreePorts.next())) {
      replica.ask("SET", "k", "v");
      followInVain(replica, impostor, port);
      assertThat(replica.ask("GET", "k")).isEqualTo("$1\r\nv\r\n");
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
      first.ask("SET", "large", "x".repeat(LARGE));
      Replies.ask(middle.port(), "REPLICAOF", "127.0.0.1", "" + port);
      ClusterFolder.write(first.port(), "SET", "k", "v");
      last.replicate(middlePort);
      last.awaitLink();
      first.ask("SET", "k", "w");
      last.assertInSyncWith(first);
    }
  }

  @Test
  void settingsThatLackSomething_areRefused() {
    assertThatThrownBy(() ->
            RunningServer.started(
                "tls-replication", "yes", "tls-cert-file", primarys.certificate().toString()))
        .hasStackTraceContaining("'tls-replication' needs 'tls-ca-cert-file'");
    try (RunningServer server = RunningServer.started()) {
      assertThat(server.ask("CONFIG", "SET", "tls-replication", "yes"))
          .contains("'tls-replication' needs 'tls-ca-cert-file'");
      assertThat(server.ask("CONFIG", "GET", "tls-replication")).contains("no");
    }
  }
}
