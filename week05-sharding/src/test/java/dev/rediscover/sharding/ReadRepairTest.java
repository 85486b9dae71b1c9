package dev.rediscover.sharding;

import static dev.rediscover.sharding.Consistency.ALL;
import static dev.rediscover.sharding.Consistency.QUORUM;
import static dev.rediscover.sharding.DynamoFixture.to;
import static dev.rediscover.sharding.DynamoFixture.value;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.sharding.DynamoMessage.Write;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Which replicas a read repairs.
@Exercise(value = "5.8", points = 10)
@Step(4)
@SeeHint(5)
@SmallTests
class ReadRepairTest {
  private static final Write REPAIR = new Write(7, "cart", value("milk@2"));

  private final DynamoFixture a = new DynamoFixture(ReadRepair.ASYNC);

  @Test
  void staleReplica_isRepaired_whetherItRespondsFirstOrLast() {
    for (boolean isStaleFirst : new boolean[] {true, false}) {
      var coordinator = new DynamoFixture(ReadRepair.ASYNC);
      coordinator.get(7, "cart", QUORUM);
      coordinator.respond("b", 7, isStaleFirst ? "tea@1" : "milk@2");
      coordinator.respond("c", 7, isStaleFirst ? "milk@2" : "tea@1");
      coordinator.expect(
          "the result goes, with its own version, only to replicas that sent an older one",
          "reply 7: milk@2",
          (isStaleFirst ? "to b: " : "to c: ") + REPAIR);
    }
  }

  @Test
  void repairs_waitForTheResult() {
    a.get(7, "cart", ALL);
    a.respond("b", 7, "(nil)@0");
    a.respond("c", 7, "tea@1");
    a.expect("no repair is sent before R replicas have responded");
    a.respond("d", 7, "milk@2");
    a.expect(
        "every stale replica is repaired, including one that lacks the key",
        "reply 7: milk@2",
        "to b: " + REPAIR,
        "to c: " + REPAIR);
  }

  @Test
  void lateStaleReplica_isRepaired_andEachOnlyOnce() {
    a.get(7, "cart", QUORUM);
    a.respond("b", 7, "milk@2");
    a.respond("c", 7, "tea@1");
    a.respond("d", 7, "tea@1");
    a.expect("a late stale response is repaired too, but no replica twice", to("d", REPAIR));
    a.respond("d", 7, "tea@1");
    a.expect("a read sends each replica at most one repair");
  }

  @Test
  void replicasWithTheResultOrANewerValue_areLeftAlone() {
    a.get(7, "cart", QUORUM);
    a.respond("b", 7, "milk@2");
    a.respond("c", 7, "milk@2");
    a.expect("replicas that agree need no repair", "reply 7: milk@2");
    a.respond("d", 7, "jam@3");
    a.expect("a replica with a newer version than the result is not stale");
  }

  @Test
  void repair_isNotAClientsWrite() {
    a.get(7, "cart", QUORUM);
    a.respond("b", 7, "milk@2");
    a.respond("c", 7, "tea@1");
    a.respond("d", 7, "tea@1");
    for (String replica : List.of("c", "d")) {
      a.ack(replica, 7);
      a.expect("an asynchronous repair's acknowledgment causes no reply");
    }
    a.tick(500);
    a.expect("a repair causes no timeout and no hint");
  }
}
