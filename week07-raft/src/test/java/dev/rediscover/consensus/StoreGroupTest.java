package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The store on real Ratis servers, which take no snapshots.
@Exercise(value = "8.1", points = 4)
@LargeTest
@Timeout(120)
class StoreGroupTest {
  @TempDir Path folder;

  @Test
  @Step(2)
  @SeeHint(4)
  void server_restartsWithItsData() throws IOException {
    try (var servers = new LocalGroup(folder, Set.of(), "a")) {
      var check = rule("a restarted server has applied each acknowledged command exactly once");
      for (int start = 1; start <= 2; start++) {
        servers.start("a");
        servers.leader();
        String reply = servers.call("INCR hits", () -> increment(servers));
        check.did("start a", "INCR hits").expect("+" + start).got(reply);
        check.did("kill a");
        servers.kill("a");
      }
    }
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void eachMember_listensOnItsOwnAddress() throws IOException {
    try (var servers = new LocalGroup(folder, Set.of(), "a", "b")) {
      servers.start("a");
      servers.start("b");
      rule("two members reach each other, and elect a leader")
          .did("start a", "start b")
          .expectThat("a or b", String.class, List.of("a", "b")::contains)
          .got(servers.leader());
    }
  }

  private static String increment(LocalGroup servers) throws IOException {
    try (RaftClient client =
        RaftClient.newBuilder()
            .setRaftGroup(servers.group)
            .setProperties(new RaftProperties())
            .setRetryPolicy(RetryPolicies.retryForeverWithSleep(TimeDuration.ONE_MILLISECOND))
            .build()) {
      return client
          .io()
          .send(Message.valueOf("INCR hits"))
          .getMessage()
          .getContent()
          .toStringUtf8();
    }
  }

  @Test
  @Step(3)
  @SeeHint(7)
  void killedLeader_losesNoWrite() throws IOException {
    try (var servers = new LocalGroup(folder, Set.of(), "a", "b", "c");
        RaftClient client = servers.client()) {
      servers.startAll();
      var check = rule("every acknowledged write survives a failover, and reaches every member");
      check.did("SET old 7").expect("OK").got(servers.write(client, "SET old 7"));
      check.did("INCR hits").expect("1").got(servers.write(client, "INCR hits"));
      String killed = servers.leader();
      servers.kill(killed);
      check.did("kill the leader " + killed);
      check.did("DEL old").expect("1").got(servers.write(client, "DEL old"));
      check.did("INCR hits").expect("2").got(servers.write(client, "INCR hits"));
      check.did("GET hits").expect("2").got(servers.read(client, "GET hits"));
      servers.start(killed);
      servers.awaitReplication();
      check
          .did(killed + " restarts and replays its log", "it answers GET old, GET hits")
          .expect(List.of("_", "+2"))
          .got(List.of(servers.query(killed, "GET old"), servers.query(killed, "GET hits")));
    }
  }
}
