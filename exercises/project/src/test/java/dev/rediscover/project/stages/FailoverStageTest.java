package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.project.harness.FakePrimary;
import dev.rediscover.project.harness.RdbFixture;
import dev.rediscover.project.harness.ReplicaProbe;
import dev.rediscover.project.harness.Rounds;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p4.6. Manual failover with REPLICAOF.
@Exercise("p4.6")
class FailoverStageTest extends Stage {
  @Test
  void promotedReplica_keepsItsDataAndExpiresKeys() throws IOException {
    var old = new FakePrimary(run);
    StageServer server = start("--replicaof", old.address());
    StageClient client = server.connect();
    List<String> keys = random.words(5);
    String oldId = random.replicationId();
    long since = System.currentTimeMillis();
    rule("the replica synchronizes as in stage p4.1");
    old.acceptUntilPsync(server);
    var snapshot = new RdbFixture().expireAt(since + 900_000).put(keys.get(0), "x");
    old.fullResync(oldId, 1000, snapshot, "");
    old.stream("SET", keys.get(1), "x", "PXAT", "" + (since + 900_000));
    old.stream("SET", keys.get(2), "x", "PXAT", "" + (since - 1000));
    old.stream("SET", keys.get(3), "41");
    client.eventually(bulk(41), "GET", keys.get(3));

    rule("REPLICAOF NO ONE makes a replica a primary that keeps its data and accepts writes");
    client.expect(OK, "replicaof", "no", "one");
    client.awaitInfo("role", "master");
    client.expect(integer(42), "INCR", keys.get(3));
    rule("a promoted replica keeps the deadlines of its keys");
    expectTtl(client, keys.get(0), 900_000, since);
    expectTtl(client, keys.get(1), 900_000, since);
    rule("a promoted replica expires keys itself, also those that it got from the old primary");
    client.expect(OK, "SET", keys.get(4), "x", "PX", 5);
    client.eventually(integer(3), "DBSIZE");
    rule("a promoted replica closes the link to the old primary, and does not reconnect");
    old.expectAbandoned();
    rule("a promoted replica serves replicas under a new replication ID");
    var replica = new ReplicaProbe(run, server);
    replica.fullResync(oldId, old.offset() + 10);
    require(!replica.id().equals(oldId), "a new ID", "the ID of the old primary");
    client.awaitInfo("master_replid", replica.id());
    rule("REPLICAOF NO ONE changes nothing on a primary");
    client.expect(OK, "REPLICAOF", "NO", "ONE");
    client.expect(bulk(42), "GET", keys.get(3));
    String id = client.info("master_replid");
    require(id.equals(replica.id()), "master_replid:" + replica.id(), "master_replid:" + id);
  }

  @Test
  void promotionWhileTheLinkIsDown_endsTheRetries() throws IOException {
    var old = new FakePrimary(run);
    old.stopListening();
    StageClient client = start("--replicaof", old.address()).connect();
    rule("a replica that is promoted while its primary is down does not reconnect later");
    client.expect(OK, "REPLICAOF", "NO", "ONE");
    old.listen();
    old.expectNoHandshake();
    client.awaitInfo("role", "master");
    // A retry that found the port closed went unnoticed, so the next primary keeps listening.
    Rounds.atMost(10)
        .play(
            1,
            "the replica retried before its promotion",
            () -> Unchecked.get(() -> promoteAfterABrokenLink(client)));
  }

  /// Returns false if the replica retried before the promotion, which left no retry to cancel.
  private boolean promoteAfterABrokenLink(StageClient client) throws IOException {
    var primary = new FakePrimary(run);
    rule("after REPLICAOF host port, the server connects to that primary");
    client.expect(OK, "REPLICAOF", "127.0.0.1", primary.port());
    primary.accept();
    rule("a replica that is promoted after its link broke does not reconnect later");
    primary.link().disconnect();
    // This round trip lets the server see the closed link before the promotion.
    client.awaitInfo("role", "slave");
    client.expect(OK, "REPLICAOF", "NO", "ONE");
    return !primary.acceptAbandonedHandshake();
  }

  @Test
  void replicaOf_makesAServerFollowThatPrimary() throws IOException {
    StageServer server = start();
    StageClient client = server.connect();
    String previous = random.word();
    client.expect(OK, "SET", previous, "x");
    String firstId = client.info("master_replid");
    List<FakePrimary> primaries = List.of(new FakePrimary(run), new FakePrimary(run));
    for (FakePrimary primary : primaries) {
      rule("after REPLICAOF host port, the server is read-only and connects to that primary");
      client.expect(OK, "REPLICAOF", "127.0.0.1", primary.port());
      client.expect(error("READONLY"), "SET", previous, "y");
      client.awaitInfo("role", "slave");
      primary.acceptUntilPsync(server);
      rule("the server loses the writes that the new primary does not have");
      List<String> keys = random.words(2);
      primary.fullResync(random.replicationId(), 1000, new RdbFixture().put(keys.get(0), "x"), "");
      client.eventually(bulk("x"), "GET", keys.get(0));
      client.expect(NIL, "GET", previous);
      rule("a demoted server leaves the deletion of expired keys to its primary");
      primary.stream("SET", keys.get(1), "x", "PXAT", "1000");
      primary.stream("DEL", keys.get(0));
      client.eventually(NIL, "GET", keys.get(0));
      client.expect(NIL, "GET", keys.get(1));
      primary.stream("PERSIST", keys.get(1));
      client.eventually(bulk("x"), "GET", keys.get(1));
      previous = keys.get(1);
    }
    rule("a replica that gets a new primary stops following the old one");
    primaries.getFirst().expectAbandoned();
    rule("a server that is promoted again does not return to its earlier replication ID");
    client.expect(OK, "REPLICAOF", "NO", "ONE");
    require(!client.info("master_replid").equals(firstId), "a new ID", firstId);
  }

  @Test
  void failover_promotesAReplicaAndDemotesTheOldPrimary() {
    StageServer old = run.server("a").start();
    String follow = "127.0.0.1 " + old.port();
    StageServer promoted = run.server("b", "--replicaof", follow).launch();
    StageServer third = run.server("c", "--replicaof", follow).start();
    StageClient a = old.connect();
    StageClient b = promoted.awaitReady().connect();
    StageClient c = third.connect();
    List<String> keys = random.words(4);
    rule("both replicas synchronize and acknowledge a write");
    b.awaitInfo("master_link_status", "up");
    c.awaitInfo("master_link_status", "up");
    a.expect(OK, "SET", keys.get(0), "x");
    a.awaitReplicas(integer(2), 2);

    rule("REPLICAOF NO ONE makes a replica a primary that keeps its data");
    b.expect(OK, "REPLICAOF", "NO", "ONE");
    b.awaitInfo("role", "master");
    b.expect(bulk("x"), "GET", keys.get(0));
    b.expect(OK, "SET", keys.get(1), "x");
    rule("a promoted replica has a new replication ID");
    String id = b.info("master_replid");
    require(
        id.length() == 40 && !id.equals(a.info("master_replid")), "a new ID of 40 characters", id);
    rule("a promoted replica no longer follows the old primary, and expires keys itself");
    a.expect(OK, "SET", keys.get(2), "x");
    c.eventually(bulk("x"), "GET", keys.get(2));
    b.expect(OK, "SET", keys.get(3), "x", "PX", 5);
    b.eventually(integer(2), "DBSIZE");
    b.expect(NIL, "GET", keys.get(2));

    rule("REPLICAOF host port discards the writes that the new primary does not have");
    c.expect(OK, "REPLICAOF", "127.0.0.1", promoted.port());
    a.expect(OK, "REPLICAOF", "127.0.0.1", promoted.port());
    for (StageClient replica : List.of(a, c)) {
      replica.eventually(bulk("x"), "GET", keys.get(1));
      replica.expect(NIL, "GET", keys.get(2));
      replica.expect(error("READONLY"), "SET", keys.get(2), "x");
    }
    rule("the new primary and its replica keep working without the old primary");
    old.kill();
    b.expect(OK, "SET", keys.get(0), "y");
    c.eventually(bulk("y"), "GET", keys.get(0));
  }
}
