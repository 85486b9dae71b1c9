package dev.rediscover.sharding;

import static dev.rediscover.sharding.Consistency.QUORUM;
import static dev.rediscover.sharding.DynamoFixture.to;
import static dev.rediscover.sharding.DynamoFixture.value;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.sharding.DynamoMessage.Write;
import dev.rediscover.simulator.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// When a read with blocking read repair may reply.
@Exercise(value = "5.8", points = 10)
@Step(5)
@SeeHint(6)
@SmallTests
class BlockingReadRepairTest {
  private static final Write REPAIR = new Write(7, "cart", value("milk@2"));

  private final DynamoFixture a = new DynamoFixture(ReadRepair.BLOCKING);

  private void readFromDisagreeingReplicas() {
    a.get(7, "cart", QUORUM);
    a.respond("b", 7, "milk@2");
    a.respond("c", 7, "tea@1");
    a.expect("the reply waits while fewer than R replicas have the result", to("c", REPAIR));
  }

  @Test
  void replicasThatAgree_needNoSecondRound() {
    for (String value : List.of("milk@2", "(nil)@0")) {
      var coordinator = new DynamoFixture(ReadRepair.BLOCKING);
      coordinator.get(7, "cart", QUORUM);
      coordinator.respond("b", 7, value);
      coordinator.expect("a read needs R responses");
      coordinator.respond("c", 7, value);
      coordinator.expect("if the first R responses agree, reply at once", "reply 7: " + value);
      coordinator.respond("d", 7, value);
      coordinator.expect("the client gets one reply");
    }
  }

  @Test
  void reply_followsTheRepairsAcknowledgment_once() {
    readFromDisagreeingReplicas();
    a.ack("c", 7);
    a.expect("a replica that has acknowledged its repair has the result", "reply 7: milk@2");
    a.ack("c", 7);
    a.expect("a duplicate acknowledgment causes no second reply");
    a.tick(500);
    a.expect("a read that has its reply does not time out");
  }

  @Test
  void lateResponse_canCompleteTheRead() {
    for (String late : List.of("milk@2", "jam@3")) {
      var coordinator = new DynamoFixture(ReadRepair.BLOCKING);
      coordinator.get(7, "cart", QUORUM);
      coordinator.respond("b", 7, "milk@2");
      coordinator.respond("c", 7, "tea@1");
      coordinator.respond("d", 7, late);
      coordinator.expect(
          "a late response with the result's version or a newer one counts, and the result stays",
          "reply 7: milk@2");
    }
  }

  @Test
  void anyRReplicas_areEnough() {
    readFromDisagreeingReplicas();
    a.respond("d", 7, "tea@1");
    a.expect("a repair that has only been sent does not count", to("d", REPAIR));
    a.ack("d", 7);
    a.expect("the reply needs R replicas with the result, not every repair", "reply 7: milk@2");
  }

  @Test
  void eachReplica_countsOnce() {
    var coordinator = new DynamoFixture(ReadRepair.BLOCKING, 5);
    coordinator.get(7, "cart", QUORUM);
    coordinator.respond("b", 7, "milk@2");
    coordinator.respond("c", 7, "tea@1");
    coordinator.respond("d", 7, "tea@1");
    coordinator.ack("c", 7);
    coordinator.expect("two replicas with the result are not a quorum of five");
    coordinator.ack("c", 7);
    coordinator.expect("two acknowledgments from one replica count once");
    coordinator.respond("c", 7, "milk@2");
    coordinator.expect("a replica that has acknowledged and responded again counts once");
    coordinator.ack("d", 7);
    coordinator.expect("three replicas with the result are a quorum of five", "reply 7: milk@2");
  }

  @Test
  void lostRepair_failsTheRead() {
    readFromDisagreeingReplicas();
    a.tick(500);
    a.expect("a result that too few replicas have is never returned", "reply 7: TIMEOUT");
  }

  @Test
  void lateStaleReplica_isStillRepairedAfterTheReply() {
    readFromDisagreeingReplicas();
    a.ack("c", 7);
    a.respond("d", 7, "tea@1");
    a.expect("a read stays pending after its reply", to("d", REPAIR));
  }

  @Test
  @Timeout(120)
  @SeeHint(7)
  @LargeTest
  void quorumReads_onAFaultyNetwork_areMonotonic() {
    Simulation.of(() -> new ReadRepairScenario(ReadRepair.BLOCKING, QUORUM, new QuorumTally()))
        .seeds(1, 300)
        .run();
  }
}
