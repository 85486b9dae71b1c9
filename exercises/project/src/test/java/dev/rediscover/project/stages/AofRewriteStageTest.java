package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.bulks;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.Expected.matching;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.Expected;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Stage p3.4. Log compaction.
@Exercise("p3.4")
class AofRewriteStageTest extends Stage {
  private static final Expected STARTED = matching("a simple string", reply -> reply.type() == '+');

  @Test
  void rewrite_isReportedInInfo() {
    StageClient client = AppendOnlyFileStageTest.loggingServer(run).connect();
    rule("INFO has aof_rewrite_in_progress:0 while no rewrite is running");
    client.awaitInfo("aof_rewrite_in_progress", 0);
    rule("BGREWRITEAOF replies with a simple string, and the rewrite ends");
    rewrite(client);
  }

  @Test
  void rewrite_keepsValuesAndDeadlines() {
    StageServer server = AppendOnlyFileStageTest.loggingServer(run);
    StageClient client = server.connect();
    List<String> keys = random.words(4);
    String value = random.bytes(300);
    String[] elements = random.words(200).toArray(String[]::new);
    long since = System.currentTimeMillis();
    client.expect(OK, "SET", keys.get(0), value);
    client.expect(OK, "SET", keys.get(1), "x", "EX", 900);
    client.expect(integer(2), "RPUSH", keys.get(2), "a", "b");
    client.expect(integer(1), "PEXPIRE", keys.get(2), 900_000);
    long setBy = System.currentTimeMillis();
    Object[] push = Stream.concat(Stream.of("RPUSH", keys.get(3)), Stream.of(elements)).toArray();
    client.expect(integer(elements.length), push);
    String name = random.word();
    BoundaryValues.set(client, name);
    rule("the rewritten log has every value, and every deadline as an absolute time");
    rewrite(client);
    client = server.restart().connect();
    client.expect(bulk(value), "GET", keys.get(0));
    BoundaryValues.expect(client, name);
    client.expect(integer(-1), "PTTL", keys.get(0));
    client.expect(bulks("a", "b"), "LRANGE", keys.get(2), 0, -1);
    client.expect(bulks(elements), "LRANGE", keys.get(3), 0, -1);
    for (String key : keys.subList(1, 3)) {
      long most = 900_000 - (System.currentTimeMillis() - setBy) + 20;
      client.expect(integerBetween(1, most), "PTTL", key);
      expectTtl(client, key, 900_000, since);
    }
  }

  @Test
  void rewrite_shrinksTheLogAndLosesNothing() throws IOException {
    StageServer server = start(AppendOnlyFileStageTest.FLAGS);
    StageClient client = server.connect();
    String key = random.word();
    String padding = random.letters(4000);
    List<String> versions = random.words(60);
    client.pipeline(versions, word -> List.of("SET", key, word + padding), _ -> OK);
    Path log = AppendOnlyFileStageTest.logContaining(run, server, versions.getFirst());
    String before = StageServer.read(log);
    // A hard link keeps the old file visible after the server has replaced it.
    Path old = Files.createLink(run.server("link").directory().resolve("old"), log);
    rule("after a rewrite, the files hold only the current data");
    rewrite(client);
    run.await(
        "at most 60000 bytes under --dir",
        run.limit(),
        () -> {
          long size = server.files().stream().mapToLong(file -> file.toFile().length()).sum();
          return size <= 60_000 ? null : size + " bytes";
        });
    rule("a rewrite creates a new file, because a crash would destroy a log rewritten in place");
    require(StageServer.read(old).startsWith(before), "an intact old file", "it was overwritten");
    rule("after a rewrite, writes are appended to the new file");
    String later = random.word();
    client.expect(OK, "SET", later, "x");
    client = server.restart().connect();
    client.expect(bulk("x"), "GET", later);
    client.expect(bulk(versions.getLast() + padding), "GET", key);
  }

  @Test
  void writesDuringARewrite_areReplayedExactlyOnce() {
    StageServer server = AppendOnlyFileStageTest.loggingServer(run);
    StageClient client = server.connect();
    String list = random.word();
    String counter = random.word();
    String writes = ServerReply.command("RPUSH", list, "x") + ServerReply.command("INCR", counter);
    // These lists make a rewrite last long enough for writes to overlap it.
    for (String key : random.words(3)) {
      var push = Stream.concat(Stream.of("RPUSH", key), random.words(5000).stream());
      client.expect(integer(5000), push.toArray());
    }
    int count = 0;
    for (int rewrites = 0; rewrites < 2; rewrites++) {
      rule("the server keeps accepting writes during a rewrite");
      String rewrite = ServerReply.command("BGREWRITEAOF") + writes;
      client.sendRaw(writes + rewrite + rewrite);
      expectCounts(client, ++count);
      client.receive(STARTED);
      expectCounts(client, ++count);
      client.receive(STARTED.or(error("")));
      expectCounts(client, ++count);
      WaitLimit wait = WaitLimit.of(run.limit());
      while (client.info("aof_rewrite_in_progress").equals("1") && !wait.isOver()) {
        client.sendRaw(writes);
        expectCounts(client, ++count);
      }
      awaitRewrite(client);
    }
    rule("each write before, during and after a rewrite is replayed exactly once");
    client.sendRaw(writes);
    expectCounts(client, ++count);
    client = server.restart().connect();
    client.expect(integer(count), "LLEN", list);
    client.expect(bulk(count), "GET", counter);
  }

  private static void expectCounts(StageClient client, int count) {
    client.receive(integer(count));
    client.receive(integer(count));
  }

  /// Starts a rewrite. The server may refuse for as long as an automatic one is running.
  static void startRewrite(StageClient client) {
    client.eventually(STARTED, "BGREWRITEAOF");
  }

  static void rewrite(StageClient client) {
    startRewrite(client);
    awaitRewrite(client);
  }

  /// Redis may also have scheduled a rewrite that has not begun yet.
  static void awaitRewrite(StageClient client) {
    client.eventually(
        matching(
            "aof_rewrite_in_progress:0 in INFO",
            reply ->
                String.valueOf(reply.text()).contains("aof_rewrite_in_progress:0")
                    && !reply.text().contains("aof_rewrite_scheduled:1")),
        "INFO");
  }
}
