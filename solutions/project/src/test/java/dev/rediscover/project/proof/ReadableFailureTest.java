package dev.rediscover.project.proof;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.RaftWorkload.Role.COUNTER;
import static dev.rediscover.project.harness.RaftWorkload.Role.READER;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rediscover.history.History;
import dev.rediscover.history.Register;
import dev.rediscover.project.harness.ProcessTree;
import dev.rediscover.project.harness.RaftCluster;
import dev.rediscover.project.harness.RaftWorkload;
import dev.rediscover.project.harness.RandomData;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageFailure;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.StageServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A failure shows its cause, however long the check ran, and saves what it does not show.
class ReadableFailureTest {
  @AutoClose
  private final StageRun run =
      Checks.newRun(ServerCommand.selected(ServerCommand.QUICK_JVM), Checks.LIMIT);

  private static StageFailure failureOf(Runnable steps) {
    return Objects.requireNonNull(catchThrowableOfType(StageFailure.class, steps::run));
  }

  private static String file(StageFailure failure, String row, String name) throws IOException {
    String path = failure.row(row).lines().filter(line -> line.endsWith(name)).findFirst().get();
    return Files.readString(ServerCommand.repository().resolve(path));
  }

  @Test
  void pollingCycle_isCollapsed() {
    run.note("the cause");
    for (int i = 0; i < 500; i++) {
      for (String node : List.of("n1", "n2", "n3")) {
        run.sent("c" + i + "/" + node, "INFO");
        run.received("c" + i + "/" + node, "offset:" + i);
      }
    }
    assertThat(run.failure("a leader", "none").row("did"))
        .contains("c0/n1 > INFO", "… the last 6 steps, 497 more times with other numbers")
        .startsWith("the cause")
        .endsWith("c499/n3 < offset:499");
  }

  @Test
  void eventsAndEarlierWritesOfTheKey_survivePollingAndNoise() throws IOException {
    StageServer server = run.server("server").start();
    server.connect().expect(OK, "SET", "grape", "purple");
    StageClient client = server.restart().connect();
    for (char letter = 'a'; letter <= 'z'; letter++) {
      client.expect(NIL, "GET", "noise-" + letter);
    }
    IntStream.range(0, 300).forEach(_ -> client.call("GET", "grape"));
    StageFailure failure = failureOf(() -> client.expect(bulk("purple"), "GET", "grape"));

    assertThat(failure.row("did"))
        .containsSubsequence("start server", "SET grape purple", "kill -9 server", "restart")
        .contains("… the last 2 steps of c4, 299 more times")
        .doesNotContain("noise-b");
    assertThat(file(failure, "saved", "transcript.txt"))
        .contains("GET noise-b", "! c4 > GET grape");
    assertThat(file(failure, "saved", "server.log")).contains("the test restarts server");
    assertThat(failure.row("timeline")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MIGRATE 127.0.0.1 7001 k 0 5000           | INCR k         | true
          MIGRATE 127.0.0.1 7001 other 0 5000       | INCR k         | false
          SET k 1                                   | MIGRATE 127.0.0.1 7001 k 0 5000 | true
          DEL other k                               | GET k          | true
          RPUSH k a                                 | BLPOP other k 0 | true
          BLPOP other 0                             | GET 0          | false
          SET other k                               | GET k          | false
          ECHO k                                    | GET k          | false
          SUBSCRIBE other k                         | PUBLISH k news | true
          SET "a b" 1                               | GET "a b"      | true
          SET "a c" 1                               | GET "a b"      | false
          "watch other k\\r\\n"                     | "GET k\\r\\n"  | true
          "*2\\r\\n$4\\r\\nINCR\\r\\n$1\\r\\nk\\r\\n" | GET k          | true
          """)
  void earlierRequest_isKeptIfItSharesAKey(String earlier, String failing, boolean isKept) {
    run.sent("c1", earlier);
    run.received("c1", "OK");
    "abcdefghijklmnopqrst".chars().forEach(letter -> run.note("noise " + (char) letter));
    run.sent("c2", failing);
    run.received("c2", "wrong");
    String steps = run.failure("right", "wrong").row("did");
    assertThat(steps.contains("c1 > " + earlier)).as(steps).isEqualTo(isKept);
  }

  @Test
  void savedFiles_areInADirectoryOfThisTestJvm() {
    assertThat(run.failure("a reply", "none").row("saved"))
        .matches("solutions/project/target/failures/jvm\\d+-\\d+/transcript\\.txt");
  }

  @Test
  void savedTranscript_namesItsCheckAndItsVerdict() throws Exception {
    try (StageRun refused = Checks.newRun(ServerCommand.of("./no-such-server"), Checks.LIMIT)) {
      StageFailure failure = Checks.all().getFirst().run(refused).orElseThrow();
      assertThat(file(failure, "saved", "transcript.txt"))
          .startsWith("  check     p1.1 ping_repliesPong\n  expected  ")
          .containsSubsequence(
              "  got  ", "  rule      the server starts", "--seed", "start server");
    }
  }

  @Test
  void serverThatHasAnswered_getsNoStartupHint() {
    StageServer server = run.server("server").start();
    StageClient client = server.connect().inline();
    server.kill();
    assertThat(failureOf(() -> client.expect(PONG, "PING")).row("note")).isEmpty();
  }

  @Test
  void longReply_isShownAroundItsFirstDifference_alsoAmongAlternatives() {
    StageClient client = run.server("server").start().connect();
    String half = "a".repeat(500);
    StageFailure failure =
        failureOf(() -> client.expect(NIL.or(bulk(half + "x" + half)), "ECHO", half + "y" + half));
    assertThat(failure.row("got")).containsSubsequence("offset 500", "aaxaa", "aayaa");
  }

  @Test
  void pipelineFailure_namesItsRequest() {
    StageServer server = run.server("server").start();
    List<String> words = IntStream.range(0, 100).mapToObj(i -> "w" + i).toList();
    StageFailure failure =
        failureOf(() ->
            server
                .connect()
                .pipeline(words, w -> List.of("ECHO", w), w -> w.equals("w41") ? NIL : bulk(w)));
    assertThat(failure.row("expected")).endsWith("for request 42 of 100 (ECHO w41)");
    assertThat(failure.row("did")).contains("c2 > ECHO w41").endsWith("w41\\r\\n\"");

    StageClient raw = server.connect();
    raw.sendRaw("PING\r\n" + ServerReply.command("GET", "k").substring(0, 9));
    raw.sendRaw(ServerReply.command("GET", "k").substring(9));
    raw.receive(PONG);
    assertThat(failureOf(() -> raw.receive(OK)).row("expected"))
        .endsWith("for request 2 of 2 (GET k)");
  }

  @Test
  void staleRead_isMarkedOnTheTimeline() throws IOException {
    // Two unrelated servers are a store whose second node never sees a write.
    StageServer first = run.server("n1").start();
    List<StageClient> clients = List.of(first.connect(), run.server("n2").start().connect());
    var history = new History();
    for (int i = 0; i < 200; i++) {
      int client = i == 60 ? 1 : 0;
      String[] argv = i % 3 == 1 ? new String[] {"SET", "k", "<b>" + i} : new String[] {"GET", "k"};
      History.Call call = history.ask(client, argv);
      String reply = clients.get(client).call((Object[]) argv).text();
      call.answered(Objects.requireNonNullElse(reply, Register.NIL));
    }
    first.kill();
    StageFailure failure = run.failure(history.check(new Register()));

    assertThat(failure.row("did")).contains("SET k <b>58", "c4/n2 > GET k", "kill -9 n1");
    assertThat(failure.getMessage().lines().filter(line -> line.contains("├")))
        .isNotEmpty()
        .allMatch(line -> line.contains("ET k"));
    String page = file(failure, "timeline", "timeline.html");
    assertThat(page).contains("class=\"outage\"", ">n1</span>", ">c4</span>").doesNotContain("<b>");
    assertThat(page.lines().filter(line -> line.contains("row marked")))
        .hasSize(4)
        .anyMatch(line -> line.contains("SET k &lt;b&gt;58"))
        .anyMatch(line -> line.contains("c4/n2 &gt; GET k"));
  }

  @Test
  void stall_reportsTheRequestsOfEachNode_andMarksAWrite() throws IOException {
    try (StageRun brief = Checks.newRun(ServerCommand.of(), Duration.ofMillis(500))) {
      List<StageServer> nodes = List.of(brief.server("n1"));
      var workload =
          new RaftWorkload(new RaftCluster(brief, nodes), new RandomData(1), List.of(COUNTER));
      // This node lets clients connect, and never replies.
      try (var _ =
          new ServerSocket(nodes.getFirst().port(), 50, InetAddress.ofLiteral("127.0.0.1"))) {
        brief.sent("c0/n1", "INFO");
        nodes.forEach(workload::attach);
        StageFailure failure = failureOf(() -> workload.awaitProgress(nodes));

        assertThat(failure.row("got"))
            .startsWith("none on n1 for 3 s")
            .contains("n1 writes: 1 sent, 0 succeeded, 0 failed, 1 unanswered", "n1 reads: ");
        assertThat(file(failure, "saved", "transcript.txt"))
            .containsOnlyOnce(" ! ")
            .contains(" ! c1/n1 > INCR");
      }
    }
  }

  @Test
  void resultOfAnotherEntry_isNotReportedAsAStaleRead() throws IOException {
    StageServer node = run.server("n1");
    var cluster = new RaftCluster(run, List.of(node));
    var workload = new RaftWorkload(cluster, new RandomData(1), List.of(READER));
    try (var listener = new ServerSocket(node.port(), 50, InetAddress.ofLiteral("127.0.0.1"))) {
      workload.attach(node);
      try (var socket = listener.accept()) {
        socket.getOutputStream().write(":7\r\n".getBytes(ISO_8859_1));
        StageFailure failure = failureOf(() -> workload.awaitProgress(List.of(node)));
        assertThat(failure.row("rule")).contains("the result of another entry");
        assertThat(failure.row("did")).containsSubsequence("> GET", ":7");
      }
    }
  }

  @Test
  void leadersAndTerms_areOnTheTimeline() throws IOException {
    RaftCluster cluster = RaftCluster.ofStage(run, "terms", "--raft-engine", "own");
    cluster.awaitLeader(RaftCluster.start(cluster.founders().subList(0, 2)));
    run.await(
        "a leader among the events",
        Checks.LIMIT,
        () -> run.failure("", "").row("did").contains("is the leader") ? null : "none");
    assertThat(file(run.failure("", ""), "timeline", "timeline.html"))
        .containsPattern("row event.*n[12] is the leader in term [1-9]");
  }

  @Test
  void pausedServer_answersOnlyAfterItResumes_andCanBeKilled() {
    StageServer server = run.server("server").start();
    StageClient client = server.connect();
    server.pause();
    client.send("PING");
    assertThat(client.tryReceive(Duration.ofMillis(100))).isEmpty();
    assertThat(server.process().isAlive()).isTrue();
    server.resume();
    client.receive(PONG);

    server.pause();
    List<ProcessHandle> members = server.process().members();
    server.kill();
    assertThat(members).noneMatch(ProcessTree::isRunning);
  }
}
