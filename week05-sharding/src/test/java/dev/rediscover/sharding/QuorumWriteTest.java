package dev.rediscover.sharding;

import static dev.rediscover.sharding.Consistency.ONE;
import static dev.rediscover.sharding.Consistency.QUORUM;
import static dev.rediscover.sharding.DynamoFixture.to;
import static dev.rediscover.sharding.DynamoFixture.value;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.sharding.DynamoMessage.Write;
import dev.rediscover.sharding.DynamoMessage.WriteAck;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A replica's handling of writes, and the coordinator's quorum writes.
@Exercise(value = "5.8", points = 10)
@Step(1)
@SeeHint(2)
@SmallTests
class QuorumWriteTest {
  private final DynamoFixture a = new DynamoFixture(ReadRepair.NONE);

  @Test
  @SeeHint(1)
  void replica_keepsTheHighestVersionOfEachKey() {
    a.receive("e", new Write(7, "list", value("tea@1")));
    a.receive("b", new Write(8, "list", value("jam@4294967296")));
    a.receive("e", new Write(9, "list", value("milk@2")));
    a.receive("e", new Write(10, "order", value("rice@1")));
    a.check("a replica keeps each key's highest version, whatever the order of arrival")
        .expect(Map.of("list", value("jam@4294967296"), "order", value("rice@1")))
        .got(a.node.data);
  }

  @Test
  @SeeHint(1)
  void replica_acknowledgesEveryWrite() {
    for (String value : List.of("milk@2", "milk@2", "tea@1")) {
      a.receive("e", new Write(7, "list", value(value)));
      a.expect(
          "a replica acknowledges every Write to its sender, even a repeated or older one",
          to("e", new WriteAck(7)));
    }
  }

  @Test
  void put_goesToThePreferenceList_atEveryLevel() {
    for (Consistency level : Consistency.values()) {
      long id = 1000L + level.of(3);
      a.put(id, "cart", "milk@2", level);
      a.expect(
          "a write goes to all N replicas in the key's preference list, whatever the level",
          to("bcd", new Write(id, "cart", value("milk@2"))));
    }
    a.check("a coordinator that is not a replica of the key does not store it")
        .expect(Map.of())
        .got(a.node.data);
  }

  @Test
  void coordinatorThatIsAReplica_sendsToItself() {
    a.put(7, "list", "milk@2", ONE);
    a.expect(
        "a coordinator that is a replica sends itself the Write, and waits for the acknowledgment",
        to("acd", new Write(7, "list", value("milk@2"))));
  }

  @Test
  void write_succeedsAtTheWthAcknowledgment_once() {
    for (Consistency level : Consistency.values()) {
      var coordinator = new DynamoFixture(ReadRepair.NONE);
      coordinator.put(1000, "cart", "milk@2", level);
      int acks = 0;
      for (String replica : List.of("d", "b", "c")) {
        coordinator.ack(replica, 1000);
        acks++;
        coordinator
            .check("the client gets OK exactly once, when W of the N replicas have acknowledged")
            .expect(acks == level.of(3) ? List.of("reply 1000: OK") : List.of())
            .got(coordinator.effects());
      }
    }
  }

  @Test
  void duplicateAcknowledgment_countsOnce() {
    a.put(7, "cart", "milk@2", QUORUM);
    a.ack("b", 7);
    a.ack("b", 7);
    a.expect("two acknowledgments from one replica count once");
    a.ack("c", 7);
    a.expect("two distinct replicas are a quorum of three", "reply 7: OK");
    a.ack("c", 7);
    a.expect("a duplicate of the W-th acknowledgment causes no second reply");
  }

  @Test
  void concurrentWrites_areCountedSeparately() {
    a.put(7, "cart", "milk@2", QUORUM);
    a.put(8, "cart", "jam@3", QUORUM);
    a.ack("b", 7);
    a.ack("c", 8);
    a.expect("an acknowledgment counts only for the write with its ID");
    a.ack("d", 9);
    a.expect("an acknowledgment with an unknown ID is ignored");
    a.ack("d", 7);
    a.expect("a later write of the same key does not end an earlier one", "reply 7: OK");
  }

  @Test
  void ringWithFewerThanNNodes_usesAllOfThem() {
    var coordinator = new DynamoFixture(ReadRepair.NONE, 7);
    coordinator.put(7, "cart", "milk@2", QUORUM);
    coordinator.expect(
        "the preference list has as many entries as preferred returns",
        to("abcde", new Write(7, "cart", value("milk@2"))));
    List.of("a", "b", "c").forEach(replica -> coordinator.ack(replica, 7));
    coordinator.expect("the level applies to the length of the preference list", "reply 7: OK");
  }

  @Test
  void write_staysPendingAfterTheReply() {
    a.clock(40);
    a.put(7, "cart", "milk@2", ONE);
    a.ack("b", 7);
    a.ack("c", 7);
    a.check("a write stays in writes after the reply, because a replica may still miss it")
        .expect(Set.of(7L))
        .got(a.node.writes.keySet());
    PendingWrite write = a.node.writes.get(7L);
    a.check("acks includes the replicas that acknowledge after the reply")
        .expect(Set.of("b", "c"))
        .got(write.acks);
    a.check("isReplied records that the client has its reply").expect(true).got(write.isReplied);
    a.check("the deadline is timeoutMillis after the request's arrival")
        .expect(DynamoFixture.TIMEOUT)
        .got(write.deadline - a.now());
  }
}
