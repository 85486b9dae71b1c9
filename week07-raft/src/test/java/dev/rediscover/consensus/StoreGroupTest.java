package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The store on real Ratis servers.
@Exercise(value = "8.1", points = 12)
@Timeout(120)
class StoreGroupTest {
  @TempDir Path folder;

  @Test
  @Step(4)
  @SeeHint(7)
  void server_restartsWithItsData() throws IOException {
    try (var servers = new LocalGroup(folder, "a")) {
      var check = rule("a restarted server has applied each acknowledged command exactly once");
      for (int start = 1; start <= 2; start++) {
        servers.start("a");
        servers.leader();
        String reply = servers.call("INCR hits", () -> increment(servers));
        check.did("start a", "INCR hits").expect("+" + start).got(reply);
        check.did("stop a");
        servers.stop("a");
      }
    }
  }

  @Test
  @Step(4)
  @SeeHint(7)
  void eachMember_listensOnItsOwnAddress() throws IOException {
    try (var servers = new LocalGroup(folder, "a", "b")) {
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
  @Step(5)
  @SeeHint(10)
  void formerLeader_catchesUpFromASnapshot() throws IOException {
    try (var servers = new LocalGroup(folder, "a", "b", "c");
        RaftClient client = StoreClient.build(servers.group, LocalGroup.attempts())) {
      var scenario = new StoreScenario(servers, client, _ -> {});
      String member = scenario.run();
      rule("a member that has caught up from a snapshot has exactly the group's data")
          .did("SET old 7", "INCR hits", "the leader " + member + " stops", "DEL old", "INCR hits")
          .did("the others purge their logs", member + " restarts", "it answers GET old, GET hits")
          .expect(List.of("_", "+2"))
          .got(List.of(servers.query(member, "GET old"), servers.query(member, "GET hits")));
      rule("a read sees every acknowledged write")
          .did("INCR hits, before and after a failover", "GET hits")
          .expect("2")
          .got(servers.call("GET hits", () -> StoreClient.read(client, "GET hits")));
    }
  }
}
