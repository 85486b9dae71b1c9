package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.bulks;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.FakePrimary;
import dev.rediscover.project.harness.RdbFixture;
import dev.rediscover.project.harness.SampleCommands;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Stage p4.1. Following a primary.
@Exercise("p4.1")
class ReplicaStageTest extends Stage {
  @Test
  void replica_loadsTheSnapshotAndAppliesTheStream() throws IOException {
    var primary = new FakePrimary(run);
    StageServer replica = start("--replicaof", primary.address());
    List<String> keys = random.words(3);
    String value = random.bytes(100);
    rule("a replica serves its clients while it waits for the primary");
    primary.accept();
    replica.connect().expect(PONG, "PING");
    rule("a replica sends PING, REPLCONF listening-port and PSYNC, each after the previous reply");
    List<String> psync = primary.answerUntilPsync(replica);
    require(psync.equals(List.of("PSYNC", "?", "-1")), "PSYNC ? -1", String.join(" ", psync));
    rule("the link is down until the snapshot is loaded");
    StageClient client = replica.connect();
    client.awaitInfo("master_link_status", "down");
    rule("the replica loads the snapshot, and the stream starts directly after its last byte");
    String loaded = random.word();
    var snapshot = new RdbFixture().put(keys.get(0), value).put(keys.get(1), "41");
    BoundaryValues.byKey(loaded).forEach(snapshot::put);
    primary.fullResync(
        random.replicationId(),
        random.between(1, 99_999),
        snapshot,
        ServerReply.command("SELECT", "0") + ServerReply.command("INCR", keys.get(1)));
    client.eventually(bulk(42), "GET", keys.get(1));
    client.expect(bulk(value), "GET", keys.get(0));
    BoundaryValues.expect(client, loaded);
    rule("the replica applies each command of the stream");
    String streamed = random.word();
    BoundaryValues.byKey(streamed).forEach((key, bytes) -> primary.stream("SET", key, bytes));
    primary.stream("PING");
    primary.stream("MULTI");
    primary.stream("DEL", keys.get(0));
    primary.stream("RPUSH", keys.get(2), "a", "b");
    primary.stream("EXEC");
    client.eventually(bulks("a", "b"), "LRANGE", keys.get(2), 0, -1);
    client.expect(NIL, "GET", keys.get(0));
    BoundaryValues.expect(client, streamed);
    rule("INFO shows the role and the state of the link");
    client.awaitInfo("role", "slave");
    client.awaitInfo("master_link_status", "up");
    rule("a replica rejects writes from its own clients");
    for (List<?> write : SampleCommands.writesOn(keys.get(1))) {
      client.expect(error("READONLY"), write.toArray());
    }
    client.expect(bulk(42), "GET", keys.get(1));
  }

  @Test
  void replica_appliesEveryWriteAndLeavesExpirationToThePrimary() throws IOException {
    var primary = new FakePrimary(run);
    StageServer replica = run.server("server", "--replicaof", primary.address());
    List<String> keys = random.words(7);
    String old = new RdbFixture().put(keys.get(0), "x").build();
    Files.writeString(replica.directory().resolve("dump.rdb"), old, ISO_8859_1);
    StageClient client = replica.start().connect();
    primary.acceptUntilPsync(replica);
    String large = random.bytes(100_000);
    long since = System.currentTimeMillis();
    var snapshot = new RdbFixture().put(keys.get(1), large);
    String file = snapshot.expireAt(since - 1000).put(keys.get(2), "41").build();
    rule("the link is down until the snapshot is loaded");
    primary.link().sendRaw("+FULLRESYNC " + random.replicationId() + " 0\r\n");
    primary.streamInPieces("\n\n$" + file.length() + "\r\n", 3);
    awaitClock(System.currentTimeMillis());
    client.awaitInfo("master_link_status", "down");
    rule("the snapshot may arrive in pieces, and it replaces all data");
    primary.streamInPieces(file, 5);
    client.eventually(bulk(large), "GET", keys.get(1));
    client.expect(NIL, "GET", keys.get(0));

    rule("the stream may arrive in pieces, and can have any write in upper or lower case");
    String commands =
        Stream.of(
                "select 0",
                "multi",
                "lpush " + keys.get(3) + " a b c",
                "LPOP " + keys.get(3),
                "PEXPIREAT " + keys.get(3) + " " + (since + 900_000),
                "exec",
                "SET " + keys.get(4) + " 40 PXAT " + (since - 1000),
                "RPUSH " + keys.get(5) + " a",
                "PEXPIREAT " + keys.get(5) + " " + (since - 1000),
                "incrby " + keys.get(6) + " 7")
            .map(line -> ServerReply.command(line.split(" ")))
            .collect(joining());
    primary.streamInPieces(commands, 20);
    client.eventually(bulk(7), "GET", keys.get(6));
    client.expect(bulks("b", "a"), "LRANGE", keys.get(3), 0, -1);
    expectTtl(client, keys.get(3), 900_000, since);

    rule("a replica hides an expired key from its clients");
    client.expect(NIL, "GET", keys.get(4));
    client.expect(integer(0), "EXISTS", keys.get(2), keys.get(5));
    rule("a replica keeps an expired key until the primary deletes it, and the stream can use it");
    awaitClock(System.currentTimeMillis() + 200);
    primary.stream("INCR", keys.get(4));
    Stream.of(2, 4, 5).forEach(i -> primary.stream("PERSIST", keys.get(i)));
    primary.stream("DEL", keys.get(6));
    client.eventually(NIL, "GET", keys.get(6));
    client.expect(bulk(41), "GET", keys.get(4));
    client.expect(bulks("a"), "LRANGE", keys.get(5), 0, -1);
    client.expect(bulk(41), "GET", keys.get(2));
  }

  @Test
  void replica_followsARealRedis() {
    StageServer redis = startRedis("--rdbcompression", "no", "--repl-diskless-sync", "no");
    StageClient writer = redis.connect();
    List<String> keys = random.words(2);
    writer.expect(OK, "SET", keys.get(0), "41");
    StageClient reader = start("--replicaof", "127.0.0.1 " + redis.port()).connect();
    rule("the replica can follow a real Redis");
    reader.eventually(bulk(41), "GET", keys.get(0));
    writer.expect(OK, "SET", keys.get(1), "x", "EX", 900);
    reader.eventually(integerBetween(1, 900_020), "PTTL", keys.get(1));
  }
}
