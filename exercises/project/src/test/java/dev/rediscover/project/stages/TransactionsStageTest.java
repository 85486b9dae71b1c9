package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.NIL_ARRAY;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.bulks;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.Expected.matching;
import static dev.rediscover.project.harness.Expected.status;
import static dev.rediscover.project.harness.ExpectedArrays.array;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.Expected;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Optional stage p9.1. MULTI and EXEC isolate a group of commands, and WATCH makes it conditional.
@Exercise("p9.1")
class TransactionsStageTest extends Stage {
  private static final Expected QUEUED = status("QUEUED");

  @Test
  void exec_runsTheQueuedCommandsInOrder() {
    StageServer server = sharedServer();
    StageClient client = server.connect();
    StageClient other = server.connect();
    String key = random.word();
    int start = random.between(1, 1000);
    rule("after MULTI, the commands of that connection are queued and not run");
    queue(client, "SET " + key + " " + start, "INCR " + key, "GET " + key);
    other.expect(NIL, "GET", key);
    rule("EXEC runs the queue in order, and replies with an array of the replies");
    client.expect(array(OK, integer(start + 1), bulk(start + 1)), "exec");
    rule("EXEC ends the transaction, and the next one starts with an empty queue");
    client.expect(integer(start + 2), "INCR", key);
    queue(client);
    client.expect(array(), "EXEC");
    rule("a queued command keeps every byte of its arguments");
    queue(client);
    BoundaryValues.ALL.forEach(value -> client.expect(QUEUED, "ECHO", value));
    client.expect(bulks(BoundaryValues.ALL.toArray(String[]::new)), "EXEC");
  }

  @Test
  void discard_dropsTheQueue() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    rule("DISCARD ends the transaction and drops its queue");
    queue(client, "INCR " + key);
    client.expect(OK, "DISCARD");
    client.expect(NIL, "GET", key);
    queue(client, "GET " + key);
    client.expect(array(NIL), "EXEC");
    rule("EXEC and DISCARD without MULTI are errors, and so is a nested MULTI");
    client.expect(error("ERR"), "EXEC");
    client.expect(error("ERR"), "DISCARD");
    queue(client);
    client.expect(error("ERR"), "MULTI");
    client.expect(OK, "DISCARD");
  }

  @Test
  void errorWhileQueueing_abortsTheTransaction() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    for (String invalid : List.of("NOSUCHCOMMAND", "GET")) {
      rule("an unknown command or a wrong number of arguments is reported at once");
      queue(client, "INCR " + key);
      client.expect(error("ERR"), invalid);
      rule("after an error while queueing, EXEC runs nothing and replies EXECABORT");
      client.expect(QUEUED, "INCR", key);
      client.expect(error("EXECABORT"), "EXEC");
      client.expect(NIL, "GET", key);
    }
    rule("an aborted transaction does not affect the next one");
    queue(client, "INCR " + key);
    client.expect(array(integer(1)), "EXEC");
  }

  @Test
  void errorWhileRunning_doesNotStopTheOtherCommands() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    rule("a command that fails in EXEC has its error in the array, and the others still run");
    queue(client, "INCR " + key, "RPUSH " + key + " x", "INCR " + key);
    client.expect(array(integer(1), error("WRONGTYPE"), integer(2)), "EXEC");
    client.expect(bulk(2), "GET", key);
  }

  @Test
  void concurrentTransactions_doNotInterleave() {
    String key = random.word();
    int length = 50;
    Expected consecutive =
        matching(
            "an array of " + length + " consecutive integers",
            reply ->
                array(Collections.nCopies(length, integerBetween(1, Long.MAX_VALUE)))
                        .accepts()
                        .test(reply)
                    && reply.items().getLast().number() - reply.items().getFirst().number()
                        == length - 1);
    rule("no command of another client runs between the commands of a transaction");
    concurrently(
        clients(4)
            .<Runnable>map(client ->
                () -> {
                  for (int round = 0; round < 10; round++) {
                    client.expect(OK, "MULTI");
                    client.pipeline(
                        Collections.nCopies(length, key), k -> List.of("INCR", k), _ -> QUEUED);
                    client.expect(consecutive, "EXEC");
                  }
                })
            .toList());
  }

  @Test
  void blockedClients_seeOnlyTheResultOfATransaction() {
    StageServer server = sharedServer();
    StageClient client = server.connect();
    StageClient consumer = server.connect();
    String key = random.word();
    rule("BLPOP in a transaction does not block, but replies as if it had timed out");
    queue(client, "BLPOP " + key + " 0");
    client.expect(array(NIL_ARRAY), "EXEC");
    rule("blocked clients are served after EXEC, and not between its commands");
    client.awaitInfo("blocked_clients", 0);
    consumer.send("BLPOP", key, 0);
    client.awaitInfo("blocked_clients", 1);
    queue(client, "RPUSH " + key + " a", "SET " + key + " text");
    client.expect(array(integer(1), OK), "EXEC");
    queue(client, "DEL " + key, "RPUSH " + key + " a b", "LPOP " + key);
    client.expect(array(integer(1), integer(2), bulk("a")), "EXEC");
    consumer.receive(bulks(key, "b"));
  }

  @Test
  void watchedKeyThatChanges_cancelsTheTransaction() {
    StageServer server = sharedServer();
    StageClient client = server.connect();
    StageClient other = server.connect();
    // The first command prepares the key K, and the others run after WATCH.
    List<List<String>> cases =
        List.of(
            List.of("SET K 1", "INCR K"),
            List.of("SET K 1", "DEL K"),
            List.of("DEL K", "SET K 1"),
            List.of("SET K 1", "SET K 1"),
            List.of("DEL K", "SET K 1", "DEL K"),
            List.of("RPUSH K a", "RPUSH K b"),
            List.of("RPUSH K a b", "LPOP K"),
            List.of("SET K 1", "PEXPIRE K 3600000"));
    rule("after any write to a watched key, EXEC runs nothing and replies with a null array");
    for (List<String> commands : cases) {
      String key = random.word();
      String result = random.word();
      other.call(words(commands.getFirst().replace("K", key)));
      client.expect(OK, "WATCH", random.word(), key);
      commands.stream().skip(1).forEach(command -> other.call(words(command.replace("K", key))));
      client.expect(OK, "WATCH", key, random.word());
      queue(client, "INCR " + result);
      client.expect(NIL_ARRAY, "EXEC");
      client.expect(NIL, "GET", result);
    }
  }

  @Test
  void watchedKeyThatIsUnchanged_letsTheTransactionRun() {
    StageServer server = sharedServer();
    StageClient client = server.connect();
    StageClient other = server.connect();
    String key = random.word();
    String missing = random.word();
    rule("reads, failed writes, queued writes and writes to other keys do not cancel EXEC");
    client.expect(OK, "SET", key, 1);
    client.expect(OK, "WATCH", key, missing);
    other.expect(bulk(1), "GET", key);
    other.expect(error("WRONGTYPE"), "RPUSH", key, "x");
    other.expect(integer(0), "DEL", missing);
    other.expect(OK, "SET", random.word(), key);
    queue(client, "INCR " + key, "INCR " + key);
    client.expect(array(integer(2), integer(3)), "EXEC");
  }

  @Test
  void watch_endsWithExecDiscardOrUnwatch() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    for (boolean hasChanged : List.of(true, false)) {
      rule("EXEC forgets the queue, the watched keys, and whether they have changed");
      watch(client, key, hasChanged);
      queue(client, "PING");
      client.expect(hasChanged ? NIL_ARRAY : array(PONG), "EXEC");
      expectForgotten(client, key);
      rule("DISCARD forgets the queue, the watched keys, and whether they have changed");
      watch(client, key, hasChanged);
      queue(client, "PING");
      client.expect(OK, "DISCARD");
      expectForgotten(client, key);
      rule("UNWATCH forgets the watched keys, and whether they have changed");
      watch(client, key, hasChanged);
      client.expect(OK, "UNWATCH");
      expectForgotten(client, key);
    }
    rule("WATCH inside a transaction is an error");
    queue(client);
    client.expect(error("ERR"), "WATCH", key);
  }

  @Test
  void abortedTransaction_leavesNoState() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    for (String end : List.of("EXEC", "DISCARD")) {
      rule("after an error while queueing, " + end + " forgets that error and the watched keys");
      for (boolean hasChanged : List.of(false, true)) {
        watch(client, key, hasChanged);
        queue(client, "PING");
        client.expect(error("ERR"), "NOSUCHCOMMAND");
        // The page leaves open which reply wins if both apply.
        Expected aborted = hasChanged ? error("EXECABORT").or(NIL_ARRAY) : error("EXECABORT");
        client.expect(end.equals("EXEC") ? aborted : OK, end);
        expectForgotten(client, key);
      }
    }
  }

  @Test
  void endOfAWatch_affectsNoOtherClient() {
    StageClient client = sharedServer().connect();
    StageClient other = sharedServer().connect();
    String key = random.word();
    for (String end : List.of("EXEC", "DISCARD", "UNWATCH")) {
      rule(end + " ends the watch of its own connection only");
      client.expect(OK, "WATCH", key);
      other.expect(OK, "WATCH", key);
      if (!end.equals("UNWATCH")) {
        queue(other);
      }
      other.expect(end.equals("EXEC") ? array() : OK, end);
      other.expect(OK, "SET", key, 1);
      queue(client, "PING");
      client.expect(NIL_ARRAY, "EXEC");
    }
  }

  @Test
  void watchedKeyThatExpires_cancelsTheTransaction() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    rule("a key that expires after WATCH has changed, even if it has not been deleted yet");
    // On a stalled machine the key expires before WATCH, and the attempt proves nothing.
    for (long ttl = 100; ; ttl *= 2) {
      long start = System.currentTimeMillis();
      client.expect(OK, "UNWATCH");
      client.expect(OK, "SET", key, 1, "PX", ttl);
      client.expect(OK, "WATCH", key);
      long watched = System.currentTimeMillis();
      if (watched - start < ttl / 2) {
        queue(client, "PING");
        awaitClock(watched + ttl);
        client.expect(NIL_ARRAY, "EXEC");
        return;
      }
    }
  }

  @Test
  void checkAndSet_losesNoUpdate() {
    StageClient reader = sharedServer().connect();
    String key = random.word();
    rule("of the clients that watch one version of a key, only the first to EXEC succeeds");
    List<StageClient> clients = clients(4).toList();
    for (int round = 0; round < 5; round++) {
      for (StageClient client : clients) {
        client.expect(OK, "WATCH", key);
        queue(client, "INCR " + key);
      }
      clients.forEach(client -> client.send("EXEC"));
      Expected either = array(integer(round + 1)).or(NIL_ARRAY);
      List<ServerReply> replies = clients.stream().map(client -> client.receive(either)).toList();
      long winners = replies.stream().filter(reply -> reply.items() != null).count();
      require(winners == 1, "exactly one EXEC that succeeds", replies);
      reader.expect(bulk(round + 1), "GET", key);
    }
  }

  private Stream<StageClient> clients(int count) {
    return Stream.generate(sharedServer()::connect).limit(count);
  }

  private static void watch(StageClient client, String key, boolean changesKey) {
    client.expect(OK, "WATCH", key);
    if (changesKey) {
      client.expect(OK, "SET", key, 1);
    }
  }

  /// A new transaction runs although the key changes, and has only its own command.
  private static void expectForgotten(StageClient client, String key) {
    client.expect(OK, "SET", key, 2);
    queue(client, "GET " + key);
    client.expect(array(bulk(2)), "EXEC");
  }

  /// Sends MULTI and then the commands.
  private static void queue(StageClient client, String... commands) {
    client.expect(OK, "MULTI");
    for (String command : commands) {
      client.expect(QUEUED, words(command));
    }
  }

  private static Object[] words(String command) {
    return command.split(" ");
  }
}
