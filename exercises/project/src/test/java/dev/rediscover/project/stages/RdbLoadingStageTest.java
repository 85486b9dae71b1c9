package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.integer;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.RdbFixture;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p3.5. Loading a snapshot in the format of Redis.
@Exercise("p3.5")
class RdbLoadingStageTest extends Stage {
  @Test
  void snapshot_isLoadedAtStartup() throws IOException {
    var strings = new LinkedHashMap<String, String>();
    for (int length :
        List.of(
            0,
            63,
            64,
            255,
            256,
            16_383,
            16_384,
            65_535,
            random.between(300, 16_383),
            random.between(16_384, 70_000))) {
      strings.put(random.word(), random.bytes(length));
    }
    var numbers = new LinkedHashMap<String, Integer>();
    for (int number :
        List.of(
            random.between(1, 127),
            random.between(300, 30_000),
            random.between(70_000, 9_999_999))) {
      numbers.put(random.word(), number);
      numbers.put(random.word(), -number);
    }
    List<String> keys = random.words(4);
    long since = System.currentTimeMillis();
    var snapshot = new RdbFixture();
    strings.put(random.bytes(70), "a binary key");
    strings.putAll(BoundaryValues.byKey(random.word()));
    for (int number : List.of(0, 127, 128, 32_767, 32_768, Integer.MAX_VALUE)) {
      numbers.put(random.word(), number);
      numbers.put(random.word(), -number - 1);
    }
    strings.forEach(snapshot::put);
    numbers.forEach(snapshot::putInteger);
    snapshot.expireAt(since - 1000).put(keys.get(0), "x").put(keys.get(3), "x");
    snapshot.expireAt(since + 900_000).put(keys.get(1), "x").put(keys.get(2), "x");
    rule("the server loads the file in --dbfilename, with lengths of 6, 14 and 32 bits");
    StageClient client = serverWith(snapshot.build()).start().connect();
    strings.forEach((key, value) -> client.expect(bulk(value), "GET", key));
    rule("an integer-encoded string is signed and little-endian");
    numbers.forEach((key, value) -> client.expect(bulk(value), "GET", key));
    rule("metadata is not data");
    client.expect(NIL, "GET", "redis-ver");
    rule("a deadline applies to the one key that follows it");
    client.expect(NIL, "GET", keys.get(0));
    expectTtl(client, keys.get(1), 900_000, since);
    client.expect(integer(-1), "PTTL", keys.get(2));
    client.expect(integer(-1), "PTTL", keys.get(3));
  }

  @Test
  void dumpRdb_isLoadedUnlessTheLogIsOn() throws IOException {
    String key = random.word();
    String file = new RdbFixture().put(key, "snapshot").build().replace("REDIS0009", "REDIS0010");
    rule("with --appendonly no, the server loads dump.rdb, whatever its version");
    StageServer server = run.server("server", "--appendonly", "no");
    write(server, "dump.rdb", file);
    server.start().connect().expect(bulk("snapshot"), "GET", key);
    rule("with --appendonly yes, the log has the data, and dump.rdb is ignored");
    StageServer logging = run.server("logging", AppendOnlyFileStageTest.FLAGS).start();
    String logged = random.word();
    logging.connect().expect(OK, "SET", logged, "x");
    logging.kill();
    write(logging, "dump.rdb", file);
    StageClient client = logging.start().connect();
    client.expect(bulk("x"), "GET", logged);
    client.expect(NIL, "GET", key);
  }

  @Test
  void truncatedSnapshot_stopsTheServer() throws IOException {
    String file =
        new RdbFixture().put(random.word(), "x").put(random.word(), random.letters(50)).build();
    rule("a snapshot that ends early is an error, so the server refuses to start");
    serverWith(file.substring(0, file.length() - random.between(10, 50))).expectStartupFailure();
    rule("a snapshot that ends between two records is incomplete too");
    serverWith(file.substring(0, file.length() - 9)).expectStartupFailure();
  }

  private StageServer serverWith(String snapshot) throws IOException {
    String name = random.word() + ".rdb";
    StageServer server = run.server("server", "--dbfilename", name);
    write(server, name, snapshot);
    return server;
  }

  private void write(StageServer server, String name, String snapshot) throws IOException {
    Files.writeString(server.directory().resolve(name), snapshot, ISO_8859_1);
    run.event(server.name(), "write " + name + ": " + ServerReply.show(snapshot));
  }
}
