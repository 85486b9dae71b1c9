package dev.rediscover.server.scripting;

import static dev.rediscover.server.testing.WireText.array;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.Certificate;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RunningServer;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Several users send random pipelines, split at random, across busy scripts, pauses and blocking
/// commands. Each command runs exactly once, as its sender, unless it gets `BUSY`, and each reply
/// reaches its sender. `-Dseed` chooses other pipelines.
@Timeout(120)
final class ConnectionIsolationTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int USERS = 4;
  private static final String OK = "+OK\r\n";

  @TempDir private static Path folder;
  private static Certificate certificate;

  private final Random random = new Random(SEED);
  private final List<Socket> sockets = new ArrayList<>();
  private final List<PipelineUser> users = new ArrayList<>();
  private final List<Future<?>> tasks = new ArrayList<>();
  private final int[] jobs = new int[USERS];
  private boolean isPaused;
  private int killed;

  @BeforeAll
  static void makeCertificate() throws Exception {
    certificate = Certificate.make(folder, "server");
  }

  @ParameterizedTest(name = "io-threads {0}, TLS {1}")
  @CsvSource({"1, false", "3, false", "1, true", "3, true"})
  void randomPipelines_runOnceAsTheirSender(String ioThreads, boolean tls) throws Exception {
    int tlsPort = FreePorts.next();
    List<String> settings = certificate.settings(certificate.certificate());
    settings.addAll(List.of("port", "" + FreePorts.next(), "tls-port", "" + tlsPort));
    settings.addAll(List.of("tls-auth-clients", "no", "io-threads", ioThreads));
    settings.addAll(List.of("busy-reply-threshold", "1"));
    SocketFactory factory =
        tls ? certificate.trustedBy(null).getSocketFactory() : SocketFactory.getDefault();
    ExecutorService threads = Executors.newCachedThreadPool();
    RunningServer server = RunningServer.startedNow(settings.toArray(String[]::new));
    try (Wire admin = server.connect()) {
      for (int i = 0; i < USERS; i++) {
        addUser(admin, factory, tls ? tlsPort : server.port());
      }
      users.forEach(user -> start(threads, user));
      while (isRunning()) {
        interfere(server, admin);
      }

      assertThat(killed).as("busy scripts").isPositive();
      assertThat(admin.ask("ACL", "LOG")).isEqualTo("*0\r\n");
      for (PipelineUser user : users) {
        assertThat(admin.ask("LRANGE", user.name + ":log", "0", "-1"))
            .isEqualTo(array(user.pushed.toArray(String[]::new)));
      }
    } finally {
      server.node().abortScripts();
      server.close();
      threads.shutdownNow();
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private void addUser(Wire admin, SocketFactory factory, int port) throws Exception {
    String name = "user" + users.size();
    assertThat(admin.ask("ACL", "SETUSER", name, "on", ">secret", "~" + name + ":*", "+@all"))
        .isEqualTo(OK);
    Socket socket = factory.createSocket(InetAddress.getLoopbackAddress(), port);
    sockets.add(socket);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(WaitLimit.seconds()));
    users.add(new PipelineUser(name, socket, random.nextLong(), users.size() % 2 == 0));
  }

  private void start(ExecutorService threads, PipelineUser user) {
    for (RunningServer.Work work : List.<RunningServer.Work>of(user::send, user::receive)) {
      Callable<Boolean> task =
          () -> {
            work.run();
            return true;
          };
      tasks.add(threads.submit(task));
    }
  }

  /// Whether a user is still at work. It throws as soon as one has failed.
  private boolean isRunning() throws Exception {
    boolean isRunning = false;
    for (Future<?> task : tasks) {
      if (task.isDone()) {
        task.get();
      } else {
        isRunning = true;
      }
    }
    return isRunning;
  }

  /// Any of these commands may get `BUSY`, and then has no effect.
  private void interfere(RunningServer server, Wire admin) {
    int dice = random.nextInt(20);
    if (dice < 4) {
      killed += admin.ask("SCRIPT", "KILL").equals(OK) ? 1 : 0;
    } else if (dice < 5) {
      Wire leaving = server.connect();
      leaving.ask("PING");
      leaving.send("ECHO unread\r\n").reset();
    } else if (isPaused) {
      isPaused = !admin.ask("CLIENT", "UNPAUSE").equals(OK);
    } else if (dice < 8) {
      isPaused = admin.ask("CLIENT", "PAUSE", "1000000", "WRITE").equals(OK);
    } else {
      int user = random.nextInt(USERS);
      String list = users.get(user).name + ":jobs";
      if (admin.ask("LLEN", list).equals(":0\r\n")
          && admin.ask("RPUSH", list, "" + jobs[user]).startsWith(":")) {
        jobs[user]++;
      }
    }
  }
}
