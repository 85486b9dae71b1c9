package dev.rediscover.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The server can be reached by a file.
@Timeout(60)
final class SocketFileTest {
  private static String ask(Path file, String command, String end) throws IOException {
    try (SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(file))) {
      socket.write(ByteBuffer.wrap((command + "\r\n").getBytes(StandardCharsets.UTF_8)));
      StringBuilder reply = new StringBuilder();
      ByteBuffer bytes = ByteBuffer.allocate(10_000);
      while (!reply.toString().endsWith(end) && socket.read(bytes) >= 0) {
        reply.append(StandardCharsets.UTF_8.decode(bytes.flip()));
        bytes.clear();
      }
      return reply.toString();
    }
  }

  @Test
  void clientsThatComeByTheFile_areServed(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("redis.sock");
    Files.writeString(file, "one that a killed process has left");
    try (RunningServer server = RunningServer.started("unixsocket", file.toString())) {
      assertThat(ask(file, "PING", "\n")).isEqualTo("+PONG\r\n");
      assertThat(ask(file, "CLIENT LIST", "\n\r\n")).contains("addr=" + file + ":0 ");
      assertThat(server.port()).isPositive();
    }
    assertThat(file).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void clientInfo_hasTheFlagU_onlyOnTheFile(String ioThreads, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("redis.sock");
    try (var server =
            RunningServer.started("unixsocket", file.toString(), "io-threads", ioThreads);
        Wire tcp = server.connect()) {
      assertThat(ask(file, "CLIENT INFO", "\n\r\n")).contains(" flags=U ");
      assertThat(tcp.ask("CLIENT", "INFO")).contains(" flags=N ");
    }
  }

  @Test
  void connection_logsNoWarning(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("redis.sock");
    try (var warnings = new CapturedLog("io.netty");
        var _ = RunningServer.started("unixsocket", file.toString())) {
      assertThat(ask(file, "PING", "\n")).isEqualTo("+PONG\r\n");
      assertThat(warnings.events()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void halfClosedClient_getsAllItsReplies(String ioThreads, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("redis.sock");
    int length = 1 << 22;
    try (var server =
            RunningServer.started("unixsocket", file.toString(), "io-threads", ioThreads);
        var socket = SocketChannel.open(UnixDomainSocketAddress.of(file))) {
      String commands = "SETRANGE k " + (length - 1) + " x\r\nGET k\r\n";
      socket.write(StandardCharsets.UTF_8.encode(commands));
      server.await("the reply fills the socket", () -> hasUnreadReply(server));
      socket.shutdownOutput();
      server.await(
          "the end of the input arrives",
          () -> server.node().clients.all().stream().allMatch(c -> c.state().isEnding()));

      byte[] replies = Channels.newInputStream(socket).readAllBytes();

      String framing = ":" + length + "\r\n$" + length + "\r\n\r\n";
      assertThat(replies.length).isEqualTo(framing.length() + length);
    }
  }

  private static boolean hasUnreadReply(RunningServer server) {
    return server.node().clients.all().stream().anyMatch(client -> client.unreadBytes() > 0);
  }

  @Test
  void permissionsAreAppliedOrRefused(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("redis.sock");
    String[] settings = {"unixsocket", file.toString(), "unixsocketperm", "700"};
    if (OS.WINDOWS.isCurrentOs()) {
      assertThatThrownBy(() -> RunningServer.started(settings).close())
          .hasMessageContaining("'unixsocketperm' needs POSIX permissions");
      return;
    }
    try (RunningServer _ = RunningServer.started(settings)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rwx------");
    }
  }
}
