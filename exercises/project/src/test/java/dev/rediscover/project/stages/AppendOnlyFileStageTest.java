package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.bulks;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.StageServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p3.1. Acknowledged writes survive `kill -9`.
@Exercise("p3.1")
class AppendOnlyFileStageTest extends Stage {
  static final String[] FLAGS = {"--appendonly", "yes", "--appendfsync", "always"};

  @Test
  void acknowledgedWrites_surviveKill() {
    StageServer server = loggingServer(run);
    StageClient client = server.connect();
    List<String> keys = random.words(4);
    String value = random.bytes(200) + "\r\n";
    rule("a write is in the log before it is acknowledged, and a restart replays the log");
    client.expect(OK, "SET", keys.get(0), value);
    client.expect(OK, "SET", keys.get(1), "x");
    client.expect(integer(1), "DEL", keys.get(1));
    client.expect(error("ERR"), "INCR", keys.get(0));
    client.expect(integer(3), "RPUSH", keys.get(2), "a", "b", "c");
    client.expect(bulk("a"), "LPOP", keys.get(2));
    client.expect(integer(1), "INCR", keys.get(3));
    for (int count = 1; count <= 2; count++) {
      client = server.restart().connect();
      client.expect(bulk(value), "GET", keys.get(0));
      client.expect(NIL, "GET", keys.get(1));
      client.expect(bulks("b", "c"), "LRANGE", keys.get(2), 0, -1);
      client.expect(integer(count + 1), "INCR", keys.get(3));
      rule("after a restart the server appends to the log, and does not log what it replays");
    }
    rule("the log is a file named *.aof that holds commands as RESP arrays");
    logContaining(
        run, server, ServerReply.ofBulk(keys.get(0)).encode() + ServerReply.ofBulk(value).encode());
  }

  @Test
  void everyKindOfWrite_isLoggedBeforeItsReply() {
    StageServer server = loggingServer(run);
    StageClient client = server.connect();
    rule("a write is in the file before its reply is sent");
    for (String key : random.words(20)) {
      client.expect(OK, "SET", key, "x");
      logContaining(run, server, key);
    }
    rule("every command that changes data is logged, in whatever form it arrived");
    List<String> keys = random.words(7);
    String large = random.bytes(150_000);
    client.expect(OK, "SET", keys.get(0), large);
    client.expect(OK, "SET", keys.get(1), "");
    client.expect(integer(-5_000_000_000L), "incrby", keys.get(2), -5_000_000_000L);
    server.connect().inline().expect(integer(3), "LPUSH", keys.get(3), "a", "b", "c");
    client.expect(integer(1), "RPUSH", keys.get(4), "a");
    client.expect(bulk("a"), "LPOP", keys.get(4));
    client.expect(OK, "SET", keys.get(5), "x");
    client.expect(OK, "SET", keys.get(6), "x");
    client.expect(integer(2), "DEL", keys.get(5), keys.get(4), keys.get(6));
    String name = random.word();
    BoundaryValues.set(client, name);
    client = server.restart().connect();
    client.expect(integer(0), "EXISTS", keys.get(4), keys.get(5), keys.get(6));
    client.expect(bulks("c", "b", "a"), "LRANGE", keys.get(3), 0, -1);
    client.expect(bulk(-5_000_000_000L), "GET", keys.get(2));
    client.expect(bulk(""), "GET", keys.get(1));
    client.expect(bulk(large), "GET", keys.get(0));
    rule("the replay restores every byte of a key and of a value");
    BoundaryValues.expect(client, name);
  }

  @Test
  void serverWithoutTheFlag_keepsNoLog() {
    StageServer server = sharedServer();
    rule("without --appendonly yes, the server keeps no log");
    server.connect().expect(OK, "SET", random.word(), "x");
    List<Path> logs = server.files().stream().filter(f -> f.toString().endsWith(".aof")).toList();
    require(logs.isEmpty(), "no *.aof file under --dir", logs);
  }

  /// A server with a log. Other checks use it too, so it may contain their keys.
  static StageServer loggingServer(StageRun run) {
    return run.shared("aof", () -> List.of(run.server("server", FLAGS).start())).getFirst();
  }

  /// The log file that contains these bytes.
  static Path logContaining(StageRun run, StageServer server, String bytes) {
    return server.files().stream()
        .filter(file -> file.toString().endsWith(".aof") && StageServer.read(file).contains(bytes))
        .findFirst()
        .orElseThrow(() ->
            run.failure(
                "a *.aof file under --dir that contains " + ServerReply.show(bytes),
                "no such file among " + server.files().stream().map(Path::getFileName).toList()));
  }
}
