package dev.rediscover.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.server.testing.NetworkNamespace;
import dev.rediscover.server.testing.ServerBuild;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each `bind` address serves its own family only. [BindProbe] listens on wildcard addresses, so it
/// runs in a new network namespace, which has only a loopback interface.
final class BindFamiliesTest {
  private static final String ALL = "127.0.0.1 127.0.0.2 ::1";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"EPOLL, false, refused", "NIO, true, closed"})
  void eachAddressServesItsOwnFamily(String transport, boolean noNative, String otherFamily)
      throws Exception {
    assumeTrue(
        NetworkNamespace.canRun("grep", "-q", "lo", "/proc/net/if_inet6"),
        "needs root on Linux, and IPv6");
    List<String> java =
        ServerBuild.current()
            .with("-Dio.netty.transport.noNative=" + noNative)
            .command(BindProbe.class);
    assertThat(NetworkNamespace.run(java, folder))
        .contains(
            "transport " + transport,
            "start 0.0.0.0 :: | client " + ALL + " | bus " + ALL + " | admin " + ALL,
            "start * | client 127.0.0.1 127.0.0.2 | bus 127.0.0.1 127.0.0.2"
                + " | admin 127.0.0.1 127.0.0.2",
            "start ::* | client ::1 | bus ::1 | admin ::1",
            "set 0.0.0.0 | +OK | 127.0.0.1 127.0.0.2",
            "set * -::* | +OK | " + ALL,
            "set :: | +OK | ::1",
            "IPv4 on an IPv6 wildcard: " + otherFamily,
            "set 127.0.0.2 ::* | +OK | 127.0.0.2 ::1",
            "set :: 0.0.0.0 | +OK | " + ALL,
            "set 127.0.0.1 -::1 | +OK | 127.0.0.1 ::1",
            "set 127.0.0.1 :: -192.0.2.1 | +OK | 127.0.0.1 ::1",
            "set :: 192.0.2.1 | -ERR | 127.0.0.1 ::1",
            "set -* ::1 | +OK | " + ALL);
  }
}
