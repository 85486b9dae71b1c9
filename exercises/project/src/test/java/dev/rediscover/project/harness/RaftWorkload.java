package dev.rediscover.project.harness;

import dev.rediscover.history.Anomaly;
import dev.rediscover.history.History;
import dev.rediscover.history.Register;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/// Clients that run commands in the background while a check injects faults, and their history.
public final class RaftWorkload implements AutoCloseable {
  /// What a client sends.
  public enum Role {
    /// Only GET, so no write holds it up on a node that has been cut off.
    READER,
    /// GET, SET, INCR and DEL on keys that all clients share.
    WRITER,
    /// INCR on a key of its own, back to back, so that a fault meets a write in flight.
    COUNTER
  }

  /// A server may never answer a command whose outcome is unknown, so a client continues on a new
  /// connection when a reply is overdue. A late reply is still recorded. The wait starts at this
  /// value and follows the server's latency, so it is not a limit.
  private static final Duration SHORTEST_WAIT = Duration.ofSeconds(1);

  private static final int WRITES_PER_NODE = 15;
  private static final int SHARED_KEYS = 3;
  private static final Expected VALUE =
      Expected.matching("a bulk string or nil", reply -> reply.type() == '$');

  private final RaftCluster cluster;
  private final StageRun run;
  private final RandomData random;
  private final List<Role> roles;
  private final String prefix;
  private final History history = new History();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<String> keys = new ConcurrentSkipListSet<>();
  private final Map<StageServer, NodeProgress> progress = new ConcurrentHashMap<>();
  private final AtomicInteger counters = new AtomicInteger();
  private final AtomicReference<StageFailure> failure = new AtomicReference<>();

  /// The shared keys move on with each phase, because the checker's search grows quickly with the
  /// number of unanswered writes to one key.
  private final AtomicInteger phase = new AtomicInteger();

  /// @param roles the clients of each node
  public RaftWorkload(RaftCluster cluster, RandomData random, List<Role> roles) {
    this.cluster = cluster;
    this.random = random;
    this.roles = roles;
    run = cluster.run();
    prefix = random.letters(3);
    run.own(this);
  }

  /// Starts the clients of a node. They reconnect when it restarts.
  public void attach(StageServer node) {
    progress.put(node, new NodeProgress(cluster.limit()));
    for (Role role : roles) {
      var client = new Client(node, role, new Random(random.between(0, 1_000_000)));
      threads.submit(client::run);
    }
  }

  /// Stops the clients of a node that is about to be removed.
  public void detach(StageServer node) {
    progress.remove(node);
  }

  /// Waits until each of the nodes has acknowledged more writes, and checks the history so far.
  public void awaitProgress(List<StageServer> nodes) {
    run.setRule("every node that can reach a majority keeps answering");
    // After the second round, all clients are at full speed for the next fault.
    awaitWrites(nodes, 1);
    awaitWrites(nodes, WRITES_PER_NODE);
    phase.incrementAndGet();
  }

  private void awaitWrites(List<StageServer> nodes, int count) {
    nodes.forEach(node -> progress.get(node).reset());
    List<StageServer> waiting = nodes;
    List<StageServer> stalled = List.of();
    while (failure.get() == null && !waiting.isEmpty() && stalled.isEmpty()) {
      StageRun.pause(10);
      waiting = select(waiting, node -> node.acknowledgedWrites() < count);
      stalled = select(waiting, node -> node.isStalled());
    }
    // An anomaly says more about the cause than a stall does.
    checkHistory();
    if (!stalled.isEmpty()) {
      var got = new StringJoiner("\n");
      got.add(
          "none on " + RaftCluster.names(stalled) + " for " + cluster.limit().toSeconds() + " s");
      nodes.forEach(node -> got.add(progress.get(node).report(node.name())));
      throw run.stall(
          "more acknowledged writes on each of " + RaftCluster.names(nodes),
          got.toString(),
          progress.get(stalled.getFirst()).failedRequest());
    }
  }

  private List<StageServer> select(List<StageServer> nodes, Predicate<NodeProgress> condition) {
    return nodes.stream().filter(node -> condition.test(progress.get(node))).toList();
  }

  /// Stops the clients, reads every key once more and checks the whole history.
  public void finish(List<StageServer> nodes) {
    close();
    int turn = 0;
    for (String key : keys) {
      History.Call call = history.ask(0, "GET", key);
      call.answered(text(cluster.expect(nodes.get(turn++ % nodes.size()), VALUE, "GET", key)));
    }
    checkHistory();
    run.setRule("every node applies the same entries");
    cluster.awaitSameSize(nodes);
  }

  private void checkHistory() {
    if (failure.get() != null) {
      throw failure.get();
    }
    Anomaly anomaly = history.check(new Register());
    if (anomaly != null) {
      run.setRule("the history is linearizable: no stale read, no lost write, none applied twice");
      throw run.failure(anomaly);
    }
  }

  private static String text(ServerReply reply) {
    return Objects.requireNonNullElse(reply.text(), Register.NIL);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }

  private final class Client {
    private final StageServer node;
    private final Role role;
    private final Random choices;
    private final NodeProgress requests;
    private String counter = nextCounter();

    /// Reads and writes each have their own wait. Otherwise a fast read would make the client give
    /// up on every slow write, and send writes faster than the server completes them.
    private final Map<Boolean, Duration> waits = new HashMap<>();

    /// After an unknown outcome, a client only reads until it gets an answer.
    private boolean isUnsure;

    Client(StageServer node, Role role, Random choices) {
      this.node = node;
      this.role = role;
      this.choices = choices;
      requests = progress.get(node);
    }

    private String nextCounter() {
      return prefix + ":count" + counters.incrementAndGet();
    }

    Void run() throws InterruptedException, ExecutionException {
      while (progress.containsKey(node)) {
        try {
          var client = new StageClient(run, node.open(), run.nextClientName() + "/" + node.name());
          converse(client.withLimit(cluster.limit()));
        } catch (IOException e) {
          // The node is down.
        }
        Thread.sleep(50);
      }
      return null;
    }

    /// Sends commands until the connection breaks or a reply is overdue.
    private void converse(StageClient connection) throws InterruptedException, ExecutionException {
      while (progress.containsKey(node)) {
        String[] argv = nextCommand();
        boolean isRead = argv[0].equals("GET");
        Duration wait = waits.getOrDefault(isRead, SHORTEST_WAIT);
        long sent = System.nanoTime();
        Future<ServerReply> pending = threads.submit(() -> exchange(connection, argv));
        ServerReply reply;
        try {
          reply = pending.get(wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          reply = null;
        }
        Duration elapsed = Duration.ofNanos(System.nanoTime() - sent);
        waits.put(isRead, Collections.max(List.of(SHORTEST_WAIT, cluster.doubled(elapsed))));
        isUnsure = reply == null || reply.isError();
        if (isUnsure && argv[0].equals("INCR") && argv[1].equals(counter)) {
          // An INCR with an unknown outcome could explain a later one that is applied twice.
          counter = nextCounter();
        }
        if (reply == null) {
          return;
        }
        int pause = role == Role.COUNTER ? 0 : choices.nextInt(10);
        Thread.sleep(isUnsure || isFarAhead() ? 200 : pause);
      }
    }

    /// Clients slow down while the check waits for another node, which needs the processor.
    private boolean isFarAhead() {
      return requests.acknowledgedWrites() > 3 * WRITES_PER_NODE;
    }

    private String[] nextCommand() {
      String key = prefix + ":" + (phase.get() + choices.nextInt(SHARED_KEYS));
      if (isUnsure || role == Role.READER) {
        return new String[] {"GET", key};
      } else if (role == Role.COUNTER) {
        return new String[] {"INCR", counter};
      }
      return switch (choices.nextInt(10)) {
        case 0, 1 -> new String[] {"SET", key, "" + 1000L * choices.nextInt(1_000_000)};
        case 2, 3 -> new String[] {"INCR", key};
        case 4 -> new String[] {"DEL", key};
        case 5, 6 -> new String[] {"INCR", counter};
        default -> new String[] {"GET", key};
      };
    }

    /// Records one command, and returns its reply or null.
    private ServerReply exchange(StageClient connection, String[] argv) {
      boolean isRead = argv[0].equals("GET");
      keys.add(argv[1]);
      History.Call call = history.ask(connection.number(), argv);
      connection.send((Object[]) argv);
      NodeProgress.Request request = requests.sent(connection.pendingRequest(), !isRead);
      try {
        ServerReply reply = connection.tryReceive(cluster.limit()).orElse(null);
        if (reply != null && !reply.isError()) {
          ReplyTypes.check(run, argv[0], reply);
          call.answered(text(reply));
        } else if (reply != null && progress.containsKey(node) && !isUnknownOutcome(reply)) {
          throw run.violation(
              "a command whose outcome is unknown gets no reply or -TRYAGAIN",
              "a result or " + RaftCluster.TRYAGAIN.description(),
              reply.toString());
        } else if (isRead) {
          call.refused();
        }
        requests.ended(request, reply);
        return reply;
      } catch (StageFailure e) {
        failure.compareAndSet(null, e);
        throw e;
      }
    }

    /// Like Redis, a restarted node may reply LOADING until it is ready.
    private static boolean isUnknownOutcome(ServerReply reply) {
      return RaftCluster.TRYAGAIN.or(Expected.error("LOADING")).accepts().test(reply);
    }
  }
}
