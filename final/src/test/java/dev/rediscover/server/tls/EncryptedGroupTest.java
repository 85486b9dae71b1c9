package dev.rediscover.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.Certificate;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Servers that agree on every write, and encrypt what they tell each other.
@Timeout(120)
class EncryptedGroupTest {
  private static final int LOG_DISTANCE = 10_000;

  @TempDir private Path folder;

  /// Whether a client that goes where it's sent gets this answer. It may not, while the servers choose a leader.
  private static boolean says(String answer, Certificate known, int port, String... words) {
    String[] options = {"-c", "-p", "" + port};
    return known.cli(ConfiguredServer.concat(options, words)).strip().equals(answer);
  }

  @Test
  void servers_agree_andSendClientsToTheLeader() throws Exception {
    Certificate known = Certificate.make(folder, "known");
    List<String> settings = known.settings(known.certificate(), "tls-cluster", "yes");
    settings.addAll(List.of("tls-auth-clients", "no"));
    try (RaftGroup group = new RaftGroup(folder, 3, settings.toArray(String[]::new))) {
      Poll.until("they agree on a write", () -> says("OK", known, group.port(0), "SET", "k", "v"));
      for (int i = 0; i < group.size(); i++) {
        int port = group.port(i);
        Poll.until("it's read", () -> says("v", known, port, "GET", "k"));
      }
      try (SSLSocket member =
          (SSLSocket)
              known
                  .trustedBy(known)
                  .getSocketFactory()
                  .createSocket(InetAddress.getLoopbackAddress(), group.port(0) + LOG_DISTANCE)) {
        assertThatCode(member::startHandshake)
            .as("the members of the group talk to each other on a port that encrypts")
            .doesNotThrowAnyException();
        X509Certificate shown = (X509Certificate) member.getSession().getPeerCertificates()[0];
        assertThat(shown.getSubjectX500Principal().getName()).isEqualTo("CN=known");
      }
    }
  }

  @Test
  void settingsThatWouldEncryptOnlyAPart_areRefused() throws Exception {
    Certificate known = Certificate.make(folder, "known");
    String[] group = {"raft-members", "127.0.0.1:7001", "tls-replication", "yes"};
    String[] settings = known.settings(known.certificate(), group).toArray(String[]::new);
    assertThatThrownBy(() -> RunningServer.started(settings))
        .hasStackTraceContaining("TLS on all ports or none");
  }
}
