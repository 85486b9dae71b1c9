package dev.rediscover.lessons;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ReservedPortsTest {
  /// Prints whether it can reserve each port among its arguments.
  static final class OtherProcess {
    private OtherProcess() {}

    public static void main(String[] ports) {
      for (String port : ports) {
        System.out.println(ReservedPorts.reserve(Integer.parseInt(port)));
      }
    }
  }

  @Test
  void anotherProcess_cannotReserveThePortOrItsOffsets() throws Exception {
    int port = ReservedPorts.next(10_000);
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                OtherProcess.class.getName(),
                String.valueOf(port),
                String.valueOf(port + 10_000))
            .start();
    assertThat(other.inputReader(UTF_8).readAllLines()).containsExactly("false", "false");
    assertThat(other.waitFor()).isZero();
  }

  @Test
  void port_staysReservedAfterItsServerStops() throws IOException {
    int port = ReservedPorts.next();
    new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    assertThat(ReservedPorts.reserve(port)).isFalse();
  }

  @Test
  void portWithAListener_isNotReserved() throws IOException {
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(ReservedPorts.reserve(listener.getLocalPort())).isFalse();
    }
  }
}
