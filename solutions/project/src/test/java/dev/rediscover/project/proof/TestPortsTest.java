package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.project.harness.TestPorts;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class TestPortsTest {
  /// Another test JVM claims a port by binding the UDP port of the same number.
  @Test
  void portWithoutAServer_cannotBeClaimedAgain() {
    int port = TestPorts.next();

    for (int claimed : new int[] {port, port + 10_000}) {
      assertThatThrownBy(
              () -> new DatagramSocket(claimed, InetAddress.getLoopbackAddress()).close())
          .isInstanceOf(BindException.class);
    }
  }
}
