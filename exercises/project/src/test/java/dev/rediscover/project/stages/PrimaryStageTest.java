package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.bulks;
import static dev.rediscover.project.harness.Expected.integer;
import static java.util.stream.Collectors.joining;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.FirstDifference;
import dev.rediscover.project.harness.ReplicaProbe;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import dev.rediscover.project.harness.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Stage p4.3. Serving replicas.
@Exercise("p4.3")
class PrimaryStageTest extends Stage {
  @Test
  void primary_sendsASnapshotAndThenItsWrites() {
    StageServer server = start();
    StageClient client = server.connect();
    var data = new HashMap<String, String>();
    List.of(0, 10, 64, 300).forEach(length -> data.put(random.word(), random.bytes(length)));
    List.of("-5", "007", "5000000000").forEach(number -> data.put(random.word(), number));
    data.put(random.word(), random.bytes(20_000));
    data.putAll(BoundaryValues.byKey(random.word()));
    data.forEach((key, value) -> client.expect(OK, "SET", key, value));
    rule("a primary answers the handshake, then sends FULLRESYNC and a snapshot of its data");
    var replicas = List.of(new ReplicaProbe(run, server), new ReplicaProbe(run, server));
    for (ReplicaProbe replica : replicas) {
      Map<String, String> snapshot = replica.fullResync("?", -1);
      data.forEach((key, value) -> {
        ServerReply wanted = ServerReply.ofBulk(value);
        ServerReply got = ServerReply.ofBulk(snapshot.get(key));
        require(
            got.equals(wanted),
            wanted + " for the key " + ServerReply.show(key) + " in the snapshot",
            got.text() == null ? "no such key" : FirstDifference.show(wanted, got));
      });
      require(snapshot.size() == data.size(), data.size() + " keys", snapshot.size() + " keys");
    }
    client.awaitInfo("role", "master");
    client.awaitInfo("connected_slaves", 2);
    rule("the stream follows the snapshot with no CRLF, and has each write in order, but no read");
    String key = random.word();
    String value = random.word();
    client.expect(OK, "SET", key, value);
    client.expect(bulk(value), "GET", key);
    client.expect(integer(1), "DEL", key);
    for (ReplicaProbe replica : replicas) {
      replica.expectWrite("SET", key, value);
      replica.expectWrite("DEL", key);
    }
    BoundaryValues.byKey(random.word())
        .forEach((each, bytes) -> {
          client.expect(OK, "SET", each, bytes);
          replicas.forEach(replica -> replica.expectWrite("SET", each, bytes));
        });
    rule("a primary does not reply to REPLCONF ACK, and forgets a replica that disconnects");
    replicas.get(0).link().disconnect();
    replicas.get(1).acknowledge(replicas.get(1).offset());
    client.awaitInfo("connected_slaves", 1);
    client.expect(OK, "SET", key, "last");
    replicas.get(1).expectWrite("SET", key, "last");

    rule("INFO shows the replication ID, and an offset that counts every byte of the stream");
    client.awaitInfo("master_replid", replicas.get(1).id());
    String offset = client.info("master_repl_offset");
    long received = replicas.get(1).offset();
    require(
        offset.matches("\\d{1,18}") && Long.parseLong(offset) >= received,
        "master_repl_offset:" + received + " or more",
        "master_repl_offset:" + offset);
    rule("FULLRESYNC has the current offset, so all replicas count the same stream alike");
    var late = new ReplicaProbe(run, server);
    late.fullResync("?", -1);
    client.expect(OK, "SET", key, "late");
    late.expectWrite("SET", key, "late");
    replicas.get(1).expectWrite("SET", key, "late");
    long expected = replicas.get(1).offset();
    require(late.offset() == expected, "offset " + expected + " after that SET", late.offset());
    rule("each process chooses a replication ID of 40 random hexadecimal digits");
    String other = sharedServer().awaitReady().connect().info("master_replid");
    require(
        other.matches("\\p{XDigit}{40}") && !other.equals(late.id()),
        "40 hexadecimal digits that differ from " + late.id(),
        other);
  }

  @Test
  void writesDuringAFullResync_arriveExactlyOnce() {
    StageServer server = start();
    StageClient client = server.connect();
    var replica = new ReplicaProbe(run, server);
    List<String> keys = random.words(1000);
    String last = random.word();
    rule("each write is either in the snapshot or in the stream, and never in both");
    client.sendRaw(
        keys.stream().map(key -> ServerReply.command("SET", key, "x")).collect(joining()));
    client.receive(OK);
    Map<String, String> snapshot = replica.fullResync("?", -1);
    keys.stream().skip(1).forEach(_ -> client.receive(OK));
    client.expect(OK, "SET", last, "x");
    for (String key : keys) {
      if (!snapshot.containsKey(key)) {
        replica.expectWrite("SET", key, "x");
      }
    }
    replica.expectWrite("SET", last, "x");
  }

  @Test
  void stream_hasDeterministicCommandsAndEveryDeletion() {
    StageServer server = start(Workload.flags());
    StageClient client = server.connect();
    var replica = new ReplicaProbe(run, server);
    replica.fullResync("?", -1);
    List<String> keys = random.words(4);
    rule("the stream has absolute deadlines, and a pop in place of each BLPOP");
    client.expect(OK, "SET", keys.get(0), "x", "EX", 900);
    client.expect(integer(1), "PEXPIRE", keys.get(0), 800_000);
    StageClient consumer = server.connect();
    consumer.send("BLPOP", keys.get(1), 0);
    client.awaitInfo("blocked_clients", 1);
    client.expect(integer(3), "RPUSH", keys.get(1), "a", "b", "c");
    consumer.receive(bulks(keys.get(1), "a"));
    consumer.expect(bulks(keys.get(1), "b"), "BLPOP", keys.get(1), 0);
    for (List<String> write : writesSoFar(client, replica)) {
      String line = String.join(" ", write);
      require(!line.matches("(?is)(BLPOP|PEXPIRE|SET .* [EP]X) .*"), "no such command", line);
    }

    rule("a key that active expiration deletes is a DEL in the stream");
    client.expect(OK, "SET", keys.get(2), "x", "PX", 5);
    client.eventually(integer(2), "DBSIZE");
    expectDeleted(List.of(keys.get(2)), writesSoFar(client, replica));
    rule("a key that a command finds expired is a DEL in the stream");
    client.expect(OK, "SET", keys.get(3), "x", "PX", 1);
    awaitClock(System.currentTimeMillis() + 1);
    client.expect(NIL, "GET", keys.get(3));
    client.eventually(integer(2), "DBSIZE");
    expectDeleted(List.of(keys.get(3)), writesSoFar(client, replica));

    rule("an evicted key is a DEL in the stream");
    var workload = new Workload(run, random, List.of(""));
    workload.sendTo(client::call);
    var writes = new ArrayList<List<String>>();
    List<String> evicted =
        workload.overfillMemory("", () -> writes.addAll(writesSoFar(client, replica)));
    writes.addAll(writesSoFar(client, replica));
    expectDeleted(evicted, writes);
  }

  @Test
  void ownReplica_receivesListsAndDeadlines() {
    StageServer primary = start();
    expectReplicated(
        primary, () -> run.server("replica", "--replicaof", "127.0.0.1 " + primary.port()).start());
  }

  @Test
  void realRedis_followsThePrimary() {
    assumeInstalled("redis-server");
    StageServer primary = sharedServer();
    expectReplicated(primary, () -> startRedis("--replicaof", "127.0.0.1 " + primary.port()));
  }

  /// Marks the end of the stream with a write, and returns the writes that precede it.
  private List<List<String>> writesSoFar(StageClient client, ReplicaProbe replica) {
    String mark = random.word();
    client.expect(OK, "SET", mark, "mark");
    List<List<String>> writes = replica.writesUntil("SET", mark, "mark");
    client.call("DEL", mark);
    return writes;
  }

  private void expectDeleted(List<String> keys, List<List<String>> writes) {
    for (String key : keys) {
      require(
          writes.stream().anyMatch(write -> write.getFirst().equals("DEL") && write.contains(key)),
          "DEL " + key + " in the stream, because the primary no longer has that key",
          "no such command, so a replica keeps the key");
    }
  }

  private void expectReplicated(StageServer primary, Supplier<StageServer> startReplica) {
    StageClient writer = primary.connect();
    List<String> keys = random.words(2);
    long since = System.currentTimeMillis();
    writer.expect(OK, "SET", keys.get(0), "x", "EX", 900);
    writer.expect(integer(2), "RPUSH", keys.get(1), "a", "b");
    writer.expect(integer(1), "PEXPIRE", keys.get(1), 900_000);
    StageClient reader = startReplica.get().connect();
    rule("the snapshot includes lists and deadlines, and later writes follow it");
    reader.eventually(bulks("a", "b"), "LRANGE", keys.get(1), 0, -1);
    keys.forEach(key -> expectTtl(reader, key, 900_000, since));
    writer.expect(bulks(keys.get(1), "a"), "BLPOP", keys.get(1), 0);
    reader.eventually(bulks("b"), "LRANGE", keys.get(1), 0, -1);
  }
}
