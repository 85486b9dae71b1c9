package dev.rediscover.server.allocation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.bytes.Slice;
import dev.rediscover.connection.Client;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.server.ServerInternals;
import dev.rediscover.server.allocation.AllocationPoints.Point;
import dev.rediscover.server.allocation.Cases.Case;
import dev.rediscover.server.testing.ActiveLog;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ShakyDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A server with a disk in memory and no periodic tasks, on which cases run one after another.
/// Commands enter at `CommandRunner`, on the engine thread.
final class TrialServer implements AutoCloseable {
  /// @param reached the allocation points of the command
  record Run(String reply, List<Point> reached) {}

  private static final String SHA_OF_RETURN_1 = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";

  private final RunningServer server;
  private final ServerInternals node;
  private final Wire wire;
  private final Client client;
  private final List<String> logged = new ArrayList<>();
  private long ageMillis;

  TrialServer(Path folder, boolean isCluster) {
    String[] settings = {
      "dir", folder.toString(),
      "databases", "2",
      "io-threads", "1",
      "slowlog-log-slower-than", "-1",
      "cluster-enabled", isCluster ? "yes" : "no"
    };
    server = new RunningServer(settings).embedded().on(new ShakyDisk()).begun();
    node = server.node();
    wire = server.connect();
    wire.ask("DEBUG", "PAUSE-CRON", "1");
    client = server.onEngine(() -> node.clients.all().iterator().next());
    ActiveLog log =
        (database, resp) ->
            logged.add(
                database
                    + " "
                    + new String(resp.array(), resp.offset(), resp.length(), ISO_8859_1));
    server.runOnEngine(() -> node.writeLogs.add(log));
  }

  boolean hasStopped() {
    return server.death() != null;
  }

  /// Replaces the data with the case's fixture, and runs all of its commands but the last.
  void prepare(Case test) {
    server.runOnEngine(() -> {
      server.clock().advance(-ageMillis);
      List.of("DISCARD", "UNWATCH", "FUNCTION FLUSH", "SCRIPT FLUSH", "FLUSHALL")
          .forEach(this::ask);
      test.fixture().commands().forEach(this::require);
      ageMillis = test.fixture().ageMillis();
      server.clock().advance(ageMillis);
    });
    for (String command : test.commands().subList(0, test.commands().size() - 1)) {
      server.runOnEngine(() -> require(command));
      awaitSnapshots();
    }
    server.runOnEngine(logged::clear);
  }

  /// Runs the case's last command, and waits for the snapshot if one is running.
  ///
  /// @param failure the allocation that fails, or null
  Run run(Case test, Point failure) {
    Run run =
        server.onEngine(() -> {
          if (test.fixture() == Fixture.SNAPSHOT) {
            require("BGSAVE");
          }
          Words words = parse(test.command());
          // A failure to read the command's name belongs to the request, and closes the connection.
          words.word(0);
          RespWriter reply = new RespWriter();
          // Pooled arrays would hide the allocations behind them.
          node.engine.memory().releaseSpare();
          node.engine.beginBatch();
          List<Point> reached =
              AllocationPoints.watch(failure, () -> node.runner.execute(words, client, reply));
          return new Run(text(reply), reached);
        });
    if (!hasStopped() && (test.needsNewServer() || test.fixture() == Fixture.SNAPSHOT)) {
      awaitSnapshots();
    }
    return run;
  }

  private void awaitSnapshots() {
    server.await("the snapshot ends", () -> !node.snapshots.lock().isHeld());
  }

  /// Checks the invariants, and describes the data, the settings and the writes that were logged.
  /// The script cache is left out, because a failed command may fill or empty it without harm.
  List<String> state(Case test) {
    return server.onEngine(() -> {
      List<String> state = new ArrayList<>(ServerState.describe(node, test.command()));
      state.add(ask("FCALL_RO f 0"));
      state.add(ask("PUBSUB NUMSUB a b c"));
      ask("CLUSTER INFO").lines().filter(line -> line.contains("_assigned:")).forEach(state::add);
      // Expired keys are removed in any order, and in or outside of a transaction.
      logged.stream().filter(entry -> !isTransactionMarker(entry)).sorted().forEach(state::add);
      return state;
    });
  }

  private static boolean isTransactionMarker(String entry) {
    return entry.endsWith("\r\nMULTI\r\n") || entry.endsWith("\r\nEXEC\r\n");
  }

  /// Runs commands that must succeed.
  void requireAll(List<String> commands) {
    server.runOnEngine(() -> commands.forEach(this::require));
  }

  private String require(String command) {
    String reply = ask(command);
    if (reply.startsWith("-")) {
      throw new AssertionError(command + " replies " + reply);
    }
    return reply;
  }

  private String ask(String command) {
    RespWriter reply = new RespWriter();
    node.engine.beginBatch();
    node.runner.execute(parse(command), client, reply);
    return text(reply);
  }

  private Words parse(String command) {
    return Words.of(
        Stream.of(command.split(" "))
            .map(word -> Slice.of(expand(word).getBytes(ISO_8859_1)))
            .toArray(Slice[]::new));
  }

  private String expand(String word) {
    return switch (word) {
      case "$LONG" -> "x".repeat(100);
      case "$SHA" -> SHA_OF_RETURN_1;
      case "$DUMP" -> payload(require("DUMP h"));
      case "$FUNCTIONS" -> payload(require("FUNCTION DUMP"));
      default -> word.replace('~', ' ').replace('^', '\n');
    };
  }

  private static String payload(String bulk) {
    return bulk.substring(bulk.indexOf('\n') + 1, bulk.length() - 2);
  }

  private static String text(RespWriter reply) {
    return new String(reply.array(), 0, reply.size(), ISO_8859_1);
  }

  @Override
  public void close() {
    server.close();
    wire.close();
  }
}
