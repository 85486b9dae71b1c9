package dev.rediscover.workshop.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.tools.serve.LearnerClasses;
import dev.rediscover.tools.serve.OwnRaftCluster;
import dev.rediscover.tools.serve.OwnRaftOptions;
import dev.rediscover.tools.serve.ServedProgram;
import dev.rediscover.workshop.handout.TestShell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class OwnRaftClusterTest {
  private static final int PORT = 23_100;

  private final BlockingQueue<String> output = new LinkedBlockingQueue<>();
  private List<String> extensions = List.of();

  @TempDir Path root;

  private OwnRaftCluster cluster(int port) throws IOException {
    return new OwnRaftCluster(
        new OwnRaftOptions(port, root.resolve("data")), this::java, output::add);
  }

  private ProcessBuilder java(List<String> arguments) {
    String main = ServedProgram.OWN_RAFT.mainClass();
    var builder = TestShell.java(root.resolve("mine.jar"), "-Xmx32m", "-XX:+UseSerialGC", main);
    builder.command().addAll(arguments);
    builder.command().addAll(extensions);

    return builder;
  }

  /// The output up to the first line that contains the text.
  private List<String> await(String text) throws InterruptedException {
    var lines = new ArrayList<String>();
    do {
      lines.add(output.take());
    } while (!lines.getLast().contains(text));
    return lines;
  }

  private static String ask(int port, String command) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }

  /// Repeats a command that times out on a busy machine.
  private static String commit(int port, String command) throws IOException {
    String reply = ask(port, command);
    return reply.startsWith("-TIMEOUT") ? commit(port, command) : reply;
  }

  @Test
  void data_survivesTheLeaderASnapshotAndARestartOnOtherPorts() throws Exception {
    // The learner has every other exercise, so the reference is grafted into both classes.
    install(new LearnerCopy(root, LearnerCopy.WEEKS.size(), id -> id.matches("7\\.[024]")));
    try (var cluster = cluster(PORT)) {
      cluster.start();
      int leader = Integer.parseInt(await("leads term").getLast().substring(0, 5));
      List<Integer> others = cluster.clientPorts().stream().filter(port -> port != leader).toList();
      assertThat(commit(leader, "SET grape 414")).isEqualTo("+OK");
      assertThat(cluster.execute("kill " + leader)).endsWith("is down");
      for (int i = 0; i < 120; i++) {
        assertThat(commit(others.get(0), "SET key" + i + " v")).isEqualTo("+OK");
      }
      cluster.execute("kill " + others.get(1));
      assertThat(ask(others.get(0), "GET grape")).startsWith("-TIMEOUT");
      assertThat(cluster.execute("start " + leader)).endsWith("is up");
      assertThat(commit(leader, "GET grape")).isEqualTo("$3\r\n414");
    }
    try (var cluster = cluster(PORT + 10)) {
      cluster.start();
      int port = cluster.clientPorts().getFirst();
      assertThat(commit(port, "DBSIZE")).isEqualTo(":121");
      assertThat(ask(port, "LPUSH a b")).startsWith("-ERR unknown command 'LPUSH'");
      assertThat(ask(port, "SESSION 1 1 DEL grape")).endsWith("solution of exercise 7.7");
      assertThat(ask(port, "*x")).startsWith("-ERR Protocol error");
      assertThat(cluster.execute("kill 1")).startsWith("Type kill or start");
      cluster.execute("kill " + port);
      try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(cluster.execute("start " + port)).startsWith(port + " cannot start: ");
      }
    }
  }

  private LearnerClasses install(LearnerCopy copy) throws IOException {
    LearnerClasses mine = copy.build(ServedProgram.OWN_RAFT);
    mine.classes().writeJar(root.resolve("mine.jar"));
    extensions = mine.extensions();
    return mine;
  }

  @Test
  void optionalExercises_runOnceTheyAreSolved() throws Exception {
    var copy = new LearnerCopy(root, LearnerCopy.WEEKS.size(), id -> id.startsWith("7."));
    copy.edit("raftnode/PreVoteRaft", "void onPreVoteReply\\(.*", "$0 IO.println(\"my 7.6\");");
    copy.edit("raftnode/ReadIndexRaft", "reads.serve\\(", "IO.println(\"my 7.8\"); $0");
    assertThat(install(copy).banner()).anyMatch(row -> row.matches(" +7.6 7.7 7.8 +- .*"));
    try (var cluster = cluster(PORT)) {
      cluster.start();
      List<Integer> ports = cluster.clientPorts();
      assertThat(commit(ports.get(0), "SET grape 414")).isEqualTo("+OK");
      assertThat(commit(ports.get(0), "SESSION 7 2 DEL grape")).isEqualTo(":1");
      for (int i = 0; i < 120; i++) {
        assertThat(commit(ports.get(0), "SET key " + i)).isEqualTo("+OK");
        assertThat(commit(ports.get(i % 3), "GET key")).endsWith("\n" + i);
      }
      int leader = Integer.parseInt(await("leads term").getLast().substring(0, 5));
      for (int follower : ports.stream().filter(port -> port != leader).toList()) {
        cluster.execute("kill " + follower);
      }
      assertThat(ask(leader, "GET key")).startsWith("-TIMEOUT");
      assertThat(ask(leader, "INFO")).contains("is_leader:0");
    }
    var prints = new StringBuilder();
    for (int id = 0; id < 3; id++) {
      prints.append(Files.readString(root.resolve("data/node" + id + "/output.txt")));
    }
    assertThat(prints).contains("my 7.6", "my 7.8");
    try (var cluster = cluster(PORT + 10)) {
      cluster.start();
      int port = cluster.clientPorts().getLast();
      assertThat(commit(port, "SESSION 7 2 DEL grape")).as("from the snapshot").isEqualTo(":1");
      assertThat(commit(port, "SESSION 7 1 DEL key")).isEqualTo("-ERR stale sequence number");
      assertThat(ask(port, "SESSION 7 x DEL key")).startsWith("-ERR use SESSION client sequence");
      assertThat(commit(port, "DBSIZE")).isEqualTo(":1");
    }
  }

  @ParameterizedTest
  @CsvSource({"7\\.[0-5], ''", "7\\.[0-6], 7.6", "7\\.[0-578], 7.7"})
  void unsolvedOptionalExercises_doNotRun(String solved, String running) throws Exception {
    var copy = new LearnerCopy(root, LearnerCopy.WEEKS.size(), id -> id.matches(solved));
    assertThat(install(copy).banner()).noneMatch(row -> row.matches(".*7\\.8.*--own-raft"));
    assertThat(String.join(" ", extensions)).isEqualTo(running);
    try (var cluster = cluster(PORT)) {
      cluster.start();
      assertThat(commit(cluster.clientPorts().getFirst(), "DBSIZE")).isEqualTo(":0");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'java.util.concurrent.locks.LockSupport.park()', 10 seconds in one step",
    "'log.append(new LogEntry(1, \"x\".repeat(1 << 20)))', ran out of memory"
  })
  void endlessLoop_stopsTheNodeAndNamesTheHandler(String body, String report) throws Exception {
    var copy = new LearnerCopy(root, LearnerCopy.WEEKS.size(), id -> id.startsWith("7."));
    copy.edit(
        "raftnode/BasicRaft",
        "void onTick\\(\\) \\{",
        "$0 while (id == 0 && now > 500) { " + body + "; }");
    copy.build(ServedProgram.OWN_RAFT).classes().writeJar(root.resolve("mine.jar"));
    try (var cluster = cluster(PORT)) {
      cluster.start();
      assertThat(String.join("\n", await("has crashed"))).contains(report, "BasicRaft.onTick(");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--raft 3, takes only --port and --dir",
    "--port, Missing required parameter for option '--port'",
    "--port=x, is not an int",
    "--port=0, from 1 to 65535",
    "--port=70000, from 1 to 65535",
    "--dir=, --dir needs a value",
    "--dir --raft, Unknown option: '--raft'",
    "--dir --port 1, Expected parameter for option '--dir'"
  })
  void badFlags_areRefused(String flags, String message) {
    assertThatThrownBy(() -> OwnRaftOptions.parse(root, List.of(flags.split(" ", -1))))
        .hasMessageContaining(message);
  }

  @Test
  void flags_haveDefaults_andTakeBothSpellings() {
    assertThat(OwnRaftOptions.parse(root, List.of("--own-raft")))
        .isEqualTo(new OwnRaftOptions(7001, root.resolve("data/mine/own-raft")));
    assertThat(OwnRaftOptions.parse(root, List.of("--port=7100", "--own-raft", "--dir", "@a=b")))
        .isEqualTo(new OwnRaftOptions(7100, Path.of("@a=b")));
  }
}
