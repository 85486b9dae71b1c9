package dev.rediscover.sharding;

import static dev.rediscover.sharding.Consistency.ALL;
import static dev.rediscover.sharding.Consistency.ONE;
import static dev.rediscover.sharding.Consistency.QUORUM;
import static dev.rediscover.sharding.DynamoFixture.value;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The end of a coordinator's requests at their deadlines.
@Exercise(value = "5.8", points = 10)
@Step(3)
@SeeHint(4)
@SmallTests
class RequestTimeoutTest {
  private final DynamoFixture a = new DynamoFixture(ReadRepair.NONE);

  @Test
  void read_timesOutAtItsDeadline_once() {
    a.get(7, "cart", QUORUM);
    a.respond("b", 7, "milk@2");
    a.tick(499);
    a.expect("a read has timeoutMillis, here 500 ms, to reach its quorum");
    a.tick(500);
    a.expect("a read without a quorum times out at its deadline", "reply 7: TIMEOUT");
    a.respond("c", 7, "milk@2");
    a.expect("a response after the timeout causes no second reply");
    a.tick(600);
    a.expect("a read times out once");
  }

  @Test
  void write_timesOutAtItsDeadline_once() {
    a.put(7, "cart", "milk@2", QUORUM);
    a.ack("b", 7);
    a.tick(499);
    a.expect("a write has timeoutMillis, here 500 ms, to reach its quorum");
    a.tick(500);
    a.expect(
        "a write without a quorum times out, and leaves a hint for each silent replica",
        "reply 7: TIMEOUT",
        "hint for c: cart=milk@2",
        "hint for d: cart=milk@2");
    a.ack("c", 7);
    a.expect("an acknowledgment after the timeout causes no second reply");
    a.tick(600);
    a.expect("a write times out once");
  }

  @Test
  void successfulWrite_leavesHintsOnlyForSilentReplicas() {
    a.put(7, "cart", "milk@2", ONE);
    a.ack("b", 7);
    a.tick(100);
    a.expect("hints wait for the deadline, because a replica may only be slow");
    a.ack("c", 7);
    a.tick(530);
    a.expect(
        "a successful write does not time out, but leaves a hint for each silent replica",
        "hint for d: cart=milk@2");
  }

  @Test
  void completeRequests_areForgottenSilently() {
    a.put(7, "cart", "milk@2", ALL);
    List.of("b", "c", "d").forEach(replica -> a.ack(replica, 7));
    a.get(8, "cart", ONE);
    a.respond("b", 8, "milk@2");
    a.tick(100);
    a.check("a read stays pending until its deadline, because a late response may be stale")
        .expect(Set.of(8L))
        .got(a.node.reads.keySet());
    a.tick(530);
    a.expect("a request that has its reply does not time out");
    a.check("at its deadline a request leaves writes or reads, whether or not it succeeded")
        .expect(List.of(Map.of(), Map.of()))
        .got(List.of(a.node.writes, a.node.reads));
  }

  @Test
  void oneTick_endsEveryExpiredRequest_andNoOther() {
    a.get(3, "cart", ONE);
    a.get(4, "list", ONE);
    a.put(5, "cart", "milk@2", ALL);
    a.put(6, "cart", "jam@3", ALL);
    a.clock(200);
    a.get(1, "cart", ONE);
    a.put(2, "cart", "rice@4", ONE);
    for (long id = 5; id <= 6; id++) {
      a.ack("b", id);
      a.ack("c", id);
    }
    a.tick(650);
    a.expect(
        "one tick ends all the requests whose deadlines have come, and only those",
        "reply 3: TIMEOUT",
        "reply 4: TIMEOUT",
        "reply 5: TIMEOUT",
        "reply 6: TIMEOUT",
        "hint for d: cart=milk@2",
        "hint for d: cart=jam@3");
    a.respond("b", 1, "tea@1");
    a.expect("a read before its deadline stays pending", "reply 1: tea@1");
    a.ack("b", 2);
    a.expect("a write before its deadline stays pending", "reply 2: OK");
  }

  @Test
  void oneTick_endsAllRequests_ifAllHaveExpired() {
    var timeouts = new ArrayList<String>();
    for (long id = 1; id <= 8; id++) {
      if (id <= 4) {
        a.get(id, "cart", ONE);
      } else {
        a.put(id, "cart", "milk@" + id, ONE);
      }
      timeouts.add("reply " + id + ": TIMEOUT");
    }
    a.tick(500);
    a.check("one tick ends all the requests whose deadlines have come")
        .expect(timeouts)
        .got(a.effects().stream().filter(effect -> effect.startsWith("reply")).toList());
    a.tick(600);
    a.expect("a request that has ended is forgotten, so it times out only once");
  }

  @Test
  void readWithAQuorumButNoReply_timesOut() {
    var coordinator = new DynamoFixture(ReadRepair.BLOCKING);
    coordinator.get(7, "cart", QUORUM);
    PendingRead read = coordinator.node.reads.get(7L);
    coordinator.run(
        "b and c have responded, but the reply waits for a repair",
        () -> {
          coordinator.node.onReadResponse("b", 7, read, value("milk@2"));
          coordinator.node.onReadResponse("c", 7, read, value("tea@1"));
        });
    coordinator.tick(500);
    coordinator.expect("every request without a reply times out", "reply 7: TIMEOUT");
  }
}
