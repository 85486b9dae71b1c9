package dev.rediscover.project.harness;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.error;

import dev.rediscover.lessons.fixture.WaitLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Servers under test in Raft mode: the members n1 to n3, and others that wait to be added.
/// Elections take time, so its clients wait six times as long.
public record RaftCluster(StageRun run, List<StageServer> nodes) {
  public static final Expected TRYAGAIN = error("TRYAGAIN");

  static final int POLL_MILLIS = 10;

  private static final Expected SIZE =
      Expected.matching("an integer", reply -> reply.type() == ':');

  /// How long a check watches for a reply that must not come.
  private static final Duration SILENCE = Duration.ofSeconds(1);

  /// How long a check watches for an election that need not come.
  private static final Duration SEVERAL_TIMEOUTS = Duration.ofSeconds(2);

  /// The nodes that the checks of one stage share, as the previous check left them. At first none
  /// is started.
  public static RaftCluster ofStage(StageRun run, String stage, String... flags) {
    return observed(run, run.shared(stage, () -> servers(run, ports(6), false, flags)));
  }

  /// The same with `--raft-routes`. The check must call [#openNetwork].
  public static RaftCluster ofStageWithRoutes(StageRun run, String stage, String... flags) {
    return observed(run, run.shared(stage, () -> servers(run, ports(4), true, flags)));
  }

  private static RaftCluster observed(StageRun run, List<StageServer> nodes) {
    run.own(new LeaderObserver(run, nodes));
    return new RaftCluster(run, nodes);
  }

  /// Three running members that the checks of one stage share. Earlier checks may have killed some.
  public static RaftCluster shared(StageRun run, String stage) {
    return new RaftCluster(run, run.shared(stage, () -> start(create(run, ports(3)).nodes())));
  }

  /// One node for each port, of which the first three are members. None is started.
  public static RaftCluster create(StageRun run, List<Integer> raftPorts, String... moreFlags) {
    return new RaftCluster(run, servers(run, raftPorts, false, moreFlags));
  }

  public static List<Integer> ports(int count) {
    return Stream.generate(TestPorts::next).limit(count).toList();
  }

  private static List<StageServer> servers(
      StageRun run, List<Integer> ports, boolean hasRoutes, String... moreFlags) {
    String peers =
        IntStream.range(0, 3)
            .mapToObj(i -> "n" + (i + 1) + "=127.0.0.1:" + ports.get(i))
            .collect(Collectors.joining(","));
    var nodes = new ArrayList<StageServer>();
    for (int port : ports) {
      String id = "n" + (nodes.size() + 1);
      var flags = new ArrayList<>(List.of("--raft-id", id, "--raft-port", "" + port));
      flags.addAll(List.of("--raft-peers", peers));
      flags.addAll(List.of(moreFlags));
      if (hasRoutes) {
        flags.add("--raft-routes");
        flags.add(
            ports.stream()
                .filter(other -> other != port)
                .map(other -> "127.0.0.1:" + other + "=127.0.0.1:" + TestPorts.next())
                .collect(Collectors.joining(",")));
      }
      nodes.add(run.server(id, flags.toArray(String[]::new)));
    }
    return nodes;
  }

  public RaftNetwork openNetwork() {
    return new RaftNetwork(run, nodes);
  }

  /// The node with the ID `n<number>`.
  public StageServer node(int number) {
    return nodes.get(number - 1);
  }

  /// The nodes in `--raft-peers`.
  public List<StageServer> founders() {
    return nodes.subList(0, 3);
  }

  /// The node's Raft address.
  public static String address(StageServer node) {
    return "127.0.0.1:" + node.flag("--raft-port");
  }

  public static List<StageServer> without(List<StageServer> servers, StageServer node) {
    return servers.stream().filter(other -> other != node).toList();
  }

  /// Starts or resumes those of the servers that are not running.
  public static List<StageServer> start(List<StageServer> servers) {
    servers.stream().filter(StageServer::isPaused).forEach(StageServer::resume);
    List<StageServer> dead = servers.stream().filter(node -> !node.isStarted()).toList();
    dead.forEach(StageServer::launch);
    dead.forEach(StageServer::awaitReady);
    return servers;
  }

  /// Pauses a node, so that it falls silent while its connections stay open. Where processes cannot
  /// be paused, it is killed instead. [#start] undoes either.
  public static void silence(StageServer node) {
    if (StageServer.canPause()) {
      node.pause();
    } else {
      node.kill();
    }
  }

  /// Deletes everything in the directory of a node that is not running.
  public void emptyDirectory(StageServer node) {
    run.event(node.name(), "empty the directory of " + node.name());
    try (Stream<Path> paths = Files.walk(node.directory())) {
      for (Path path : paths.skip(1).toList().reversed()) {
        Files.delete(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Duration limit() {
    return run.raftLimit();
  }

  public StageClient connect(StageServer node) {
    return node.connect().withLimit(limit());
  }

  public List<StageServer> running() {
    return nodes.stream().filter(node -> node.isStarted() && !node.isPaused()).toList();
  }

  public StageServer awaitLeader() {
    return awaitLeader(running());
  }

  public StageServer awaitLeader(List<StageServer> candidates) {
    var leaders = new ArrayList<StageServer>();
    List<StageClient> clients = candidates.stream().map(this::connect).toList();
    run.await(
        "raft_role:leader in the INFO of exactly one of " + names(candidates),
        limit(),
        () -> {
          leaders.clear();
          for (int i = 0; i < clients.size(); i++) {
            if (isLeader(clients.get(i))) {
              leaders.add(candidates.get(i));
            }
          }
          return leaders.size() == 1 ? null : leaders.size() + " leaders";
        });
    clients.forEach(StageClient::close);
    return leaders.getFirst();
  }

  /// The node's `raft_term`, or 0 if it reports none.
  public static long term(StageClient client) {
    String term = client.info("raft_term");
    return term.matches("\\d{1,18}") ? Long.parseLong(term) : 0;
  }

  public static boolean isLeader(StageClient client) {
    return client.info("raft_role").equals("leader");
  }

  /// Whether the condition comes true within several of the usual election timeouts.
  public static boolean happens(BooleanSupplier condition) {
    return pollsUntil(SEVERAL_TIMEOUTS, condition).isPresent();
  }

  /// The number of polls that found the condition false before it came true, or nothing if it did
  /// not within the limit.
  static OptionalInt pollsUntil(Duration limit, BooleanSupplier condition) {
    WaitLimit wait = WaitLimit.of(limit);
    for (int polls = 0; ; polls++) {
      boolean isLast = wait.isOver();
      if (condition.getAsBoolean()) {
        return OptionalInt.of(polls);
      } else if (isLast) {
        return OptionalInt.empty();
      }
      StageRun.pause(POLL_MILLIS);
    }
  }

  static String names(List<StageServer> servers) {
    return servers.stream().map(StageServer::name).collect(Collectors.joining(", "));
  }

  /// Sends a command that is safe to repeat, until its outcome is known, and checks the reply.
  public void expect(StageClient client, Expected expected, Object... argv) {
    repeatUntilKnown(client, expected, argv);
  }

  private ServerReply repeatUntilKnown(StageClient client, Expected expected, Object... argv) {
    var replies = new ArrayList<ServerReply>();
    run.await(
        expected.description(),
        limit(),
        () -> {
          replies.add(client.expect(expected.or(TRYAGAIN), argv));
          return expected.accepts().test(replies.getLast()) ? null : replies.getLast().toString();
        });
    return replies.getLast();
  }

  /// The same on a node that may have lost its leader. A server may keep a client waiting forever
  /// if it forwarded the command to that leader, so each attempt has its own connection and waits
  /// twice as long as the previous one, up to the full limit.
  public ServerReply expect(StageServer node, Expected expected, Object... argv) {
    WaitLimit total = WaitLimit.of(limit());
    for (Duration wait = Duration.ofSeconds(2); ; ) {
      ServerReply reply;
      try (StageClient client = connect(node)) {
        client.send(argv);
        reply = client.tryReceive(wait).orElse(null);
      }
      if (reply != null && expected.accepts().test(reply)) {
        return reply;
      } else if (reply != null && !TRYAGAIN.accepts().test(reply)) {
        ReplyTypes.check(run, argv[0].toString(), reply);
        throw run.failure(
            expected.description() + " from " + node.name(), expected.contrast(reply));
      } else if (reply == null ? wait.equals(limit()) : total.isOver()) {
        throw run.failure(
            expected.description() + " from " + node.name(),
            (reply == null ? "no reply" : reply) + ", still after " + limit().toSeconds() + " s");
      }
      wait = reply == null ? doubled(wait) : wait;
      StageRun.pause(50);
    }
  }

  /// How long to wait for the next reply, after one that did not come in this time.
  Duration doubled(Duration wait) {
    return Collections.min(List.of(wait.multipliedBy(2), limit()));
  }

  /// Waits until each of the nodes has had a write committed, and returns their leader.
  public StageServer awaitWritable(List<StageServer> servers) {
    awaitLeader(servers);
    servers.forEach(node -> expect(node, Expected.integer(0), "DEL", "no-such-key"));
    return awaitLeader(servers);
  }

  /// Cuts the leader off from the other members, and returns it. An election just before the cut
  /// would leave the check with a follower, so the cut is then undone and repeated. The last
  /// attempt stands, because a correct leader may step down at once.
  public StageServer cutOffLeader(
      List<StageServer> members, Consumer<StageServer> cut, Runnable undo) {
    for (int attempt = 1; ; attempt++) {
      StageServer leader = awaitLeader(members);
      cut.accept(leader);
      if (attempt == 3 || isLeader(connect(leader))) {
        return leader;
      }
      undo.run();
      awaitWritable(members);
    }
  }

  /// Sends a command that the node must not complete.
  public void expectNoResult(StageClient client, Object... argv) {
    client.send(argv);
    receiveIfAny(client, TRYAGAIN);
  }

  /// Checks a reply that the node may also withhold.
  public Optional<ServerReply> receiveIfAny(StageClient client, Expected expected) {
    return receiveIfAny(client, expected, SILENCE);
  }

  public Optional<ServerReply> receiveIfAny(StageClient client, Expected expected, Duration wait) {
    Optional<ServerReply> reply = client.tryReceive(wait);
    if (reply.isPresent() && !expected.accepts().test(reply.get())) {
      throw run.failure("no reply or " + expected.description(), reply.get().toString());
    }
    return reply;
  }

  /// Waits until the node stops answering GET, which a leader may do until its lease ends.
  public void awaitNoReads(StageServer node, String key) {
    StageClient client = connect(node);
    run.await(
        "no reply from " + node.name() + ", or " + TRYAGAIN.description(),
        run.limit(),
        () -> {
          client.send("GET", key);
          return client
              .tryReceive(SILENCE)
              .filter(TRYAGAIN.accepts().negate())
              .map(ServerReply::toString)
              .orElse(null);
        });
  }

  /// Waits until the state machines of the nodes have the same number of keys, and returns it.
  public long awaitSameSize(List<StageServer> servers) {
    List<StageClient> clients = servers.stream().map(this::connect).toList();
    var sizes = new ArrayList<Long>();
    run.await(
        "the same DBSIZE on " + names(servers),
        limit(),
        () -> {
          sizes.clear();
          clients.forEach(client -> sizes.add(client.expect(SIZE, "DBSIZE").number()));
          return sizes.stream().distinct().count() == 1 ? null : sizes.toString();
        });
    return sizes.getFirst();
  }

  public void add(StageServer through, StageServer node) {
    expect(through, OK, "RAFT.ADD", node.name(), address(node));
  }

  public void remove(StageServer through, StageServer node) {
    expect(through, OK, "RAFT.REMOVE", node.name());
  }
}
