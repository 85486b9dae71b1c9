package dev.rediscover.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.Server;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The server as a service: `daemonize`, `supervised systemd`, and a Unix socket without TCP.
@Timeout(180)
final class SupervisionTest {
  @TempDir private Path folder;

  /// Starts a server JVM that reads its configuration from standard input.
  private Process launch(String configuration) throws IOException {
    List<String> command = ServerBuild.cached().with("-Xmx128m").command();
    command.addAll(List.of("-", "--dir", folder.toString()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream input = process.getOutputStream()) {
      input.write(("save ''\ndaemonize yes\npidfile pid\n" + configuration).getBytes(UTF_8));
    }
    return process;
  }

  @Test
  void daemonizeReturnsOnceTheServerIsReady() throws Exception {
    int port = FreePorts.next();
    Process launcher = launch("requirepass secret\nport " + port);
    try {
      // Reading to the end also proves that the daemon does not hold the caller's pipe open.
      String output = new String(launcher.getInputStream().readAllBytes(), UTF_8);
      assertThat(launcher.waitFor()).as(output).isZero();
      try (Wire client = Wire.to(port)) {
        assertThat(client.ask("GET", "k")).startsWith("-NOAUTH");
        client.ask("AUTH", "secret");
        assertThat(client.ask("INFO", "server")).contains("process_id:" + pid() + "\r");
      }
    } finally {
      launcher.destroyForcibly();
      if (Files.exists(folder.resolve("pid"))) {
        ProcessHandle.of(pid()).ifPresent(ProcessHandle::destroyForcibly);
      }
    }
  }

  private long pid() throws IOException {
    return Long.parseLong(Files.readString(folder.resolve("pid")).strip());
  }

  @Test
  void daemonizeReportsAFailedStart() throws Exception {
    Process launcher = launch("port 0\nlogfile log\naclfile missing.acl");
    assertThat(new String(launcher.getInputStream().readAllBytes(), UTF_8)).contains("missing.acl");
    assertThat(launcher.waitFor()).isEqualTo(1);
  }

  private static Socket listen(String name) throws IOException {
    assumeTrue(Epoll.isAvailable(), "systemd runs on Linux only");
    Socket socket = Socket.newSocketDomainDgram();
    socket.bind(new DomainSocketAddress(name));
    return socket;
  }

  private static String receive(Socket socket) {
    ByteBuffer datagram = ByteBuffer.allocateDirect(256);
    Poll.until(
        "a datagram arrives",
        () -> Unchecked.get(() -> datagram.position(socket.read(datagram, 0, 256)).position() > 0));
    return UTF_8.decode(datagram.flip()).toString();
  }

  @Test
  void systemdIsNotifiedAndTheServerStaysInTheForeground() throws IOException {
    String name = folder.resolve("notify").toString();
    Socket systemd = listen(name);
    String[] flags = {"--port", "0", "--supervised", "systemd", "--daemonize", "yes"};
    try (ServerProcess server =
        ServerProcess.startBy(List.of("env", "NOTIFY_SOCKET=" + name), flags)) {
      try (Wire client = Wire.to(server.port())) {
        assertThat(receive(systemd)).contains("READY=1\n");
        assertThat(client.ask("INFO", "server"))
            .contains("process_id:" + server.pid() + "\r", "process_supervised:systemd\r");
      }
      server.signal("TERM");
      assertThat(receive(systemd)).isEqualTo("STOPPING=1\n");
      assertThat(server.exitCode()).isZero();
    } finally {
      systemd.close();
    }
  }

  @Test
  void notifySocketMayBeAbstract() throws IOException {
    Socket systemd = listen("\0" + folder.getFileName());
    try {
      SystemdNotifier.send("@" + folder.getFileName(), "READY=1\n");
      assertThat(receive(systemd)).isEqualTo("READY=1\n");
    } finally {
      systemd.close();
    }
  }

  @Test
  void portZeroWithAUnixSocketOpensNoTcpPort() throws IOException {
    try (Server server =
        Server.start(ConfiguredServer.parse(folder, "--port", "0", "--unixsocket", "s"))) {
      assertThat(folder.resolve("s")).exists();
      assertThat(server.port()).isZero();
    }
  }
}
