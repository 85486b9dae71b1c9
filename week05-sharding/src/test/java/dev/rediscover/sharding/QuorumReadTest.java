package dev.rediscover.sharding;

import static dev.rediscover.sharding.Consistency.ALL;
import static dev.rediscover.sharding.Consistency.ONE;
import static dev.rediscover.sharding.Consistency.QUORUM;
import static dev.rediscover.sharding.DynamoFixture.to;
import static dev.rediscover.sharding.DynamoFixture.value;
import static dev.rediscover.sharding.Names.fresh;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.sharding.DynamoMessage.Read;
import dev.rediscover.sharding.DynamoMessage.ReadResponse;
import dev.rediscover.sharding.DynamoMessage.Write;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A replica's handling of reads, and the coordinator's quorum reads.
@Exercise(value = "5.8", points = 10)
@Step(2)
@SeeHint(3)
@SmallTests
class QuorumReadTest {
  private final DynamoFixture a = new DynamoFixture(ReadRepair.NONE);

  @Test
  void replica_respondsWithItsValue_orAbsent() {
    a.receive("e", new Read(7, "list"));
    a.expect(
        "a replica responds with ABSENT for a key that it does not have",
        to("e", new ReadResponse(7, Versioned.ABSENT)));
    a.receive("b", new Write(8, "list", value("milk@2")));
    a.receive("e", new Read(9, fresh("list")));
    a.expect(
        "a replica responds to the sender with its value and version",
        to("e", new ReadResponse(9, value("milk@2"))));
  }

  @Test
  void get_goesToThePreferenceList() {
    a.get(7, "cart", QUORUM);
    a.expect("a read goes to all N replicas, whatever the level", to("bcd", new Read(7, "cart")));
    a.get(8, "list", ONE);
    a.expect("a coordinator that is a replica asks itself too", to("acd", new Read(8, "list")));
  }

  @Test
  void read_returnsTheNewestOfTheFirstRResponses_once() {
    List<String> values = List.of("(nil)@0", "tea@7", "milk@4294967296");
    for (Consistency level : Consistency.values()) {
      for (int code = 0; code < 27; code++) {
        int[] held = {code % 3, code / 3 % 3, code / 9};
        var coordinator = new DynamoFixture(ReadRepair.NONE);
        coordinator.get(1000, "cart", level);
        int newest = 0;
        for (int i = 0; i < 3; i++) {
          newest = Math.max(newest, held[i]);
          coordinator.respond("dbc".substring(i, i + 1), 1000, values.get(held[i]));
          coordinator
              .check("the client gets one reply, at the R-th response, with the newest value")
              .expect(
                  i + 1 == level.of(3) ? List.of("reply 1000: " + values.get(newest)) : List.of())
              .got(coordinator.effects());
        }
      }
    }
  }

  @Test
  void onlyAReplicasFirstResponse_counts() {
    a.get(7, "cart", QUORUM);
    a.respond("b", 7, "tea@1");
    a.respond("b", 7, "jam@3");
    a.expect("two responses from one replica count once");
    a.respond("c", 7, "milk@2");
    a.expect("a replica's second response is ignored, whatever its version", "reply 7: milk@2");
    a.respond("c", 7, "milk@2");
    a.expect("a duplicate of the R-th response causes no second reply");
    a.check("responses holds each replica's first response")
        .expect(Map.of("b", value("tea@1"), "c", value("milk@2")))
        .got(pending(a).responses);
  }

  @Test
  void lateResponse_isRecorded_butLeavesTheResult() {
    a.clock(40);
    a.get(7, "cart", QUORUM);
    a.respond("b", 7, "milk@2");
    a.respond("c", 7, "tea@1");
    a.respond("d", 7, "jam@3");
    PendingRead read = pending(a);
    a.check("responses includes those after the R-th, which read repair needs")
        .expect(Set.of("b", "c", "d"))
        .got(read.responses.keySet());
    a.check("result is the newest of the first R responses, and then never changes")
        .expect(value("milk@2"))
        .got(read.result);
    a.check("isReplied records that the client has its reply").expect(true).got(read.isReplied);
    a.check("the deadline is timeoutMillis after the request's arrival")
        .expect(DynamoFixture.TIMEOUT)
        .got(read.deadline - a.now());
  }

  @Test
  void ringWithFewerThanNNodes_needsOnlyThose() {
    var coordinator = new DynamoFixture(ReadRepair.NONE, 7);
    coordinator.get(7, "cart", ALL);
    List.of("a", "b", "c", "d", "e").forEach(node -> coordinator.respond(node, 7, "tea@1"));
    coordinator.expect("the level applies to the length of the preference list", "reply 7: tea@1");
  }

  @Test
  void onlyBlockingReadRepair_postponesTheReply() {
    for (ReadRepair mode : ReadRepair.values()) {
      var coordinator = new DynamoFixture(mode);
      coordinator.get(7, "cart", QUORUM);
      PendingRead read = pending(coordinator);
      for (String[] response : new String[][] {{"b", "milk@2"}, {"c", "tea@1"}}) {
        coordinator.run(
            "onReadResponse from " + response[0] + ": " + response[1],
            () -> coordinator.node.onReadResponse(response[0], 7, read, value(response[1])));
      }
      boolean replies = mode != ReadRepair.BLOCKING;
      coordinator
          .check("onReadResponse replies unless read repair is BLOCKING")
          .expect(replies ? List.of("reply 7: milk@2") : List.of())
          .got(coordinator.effects());
      coordinator
          .check("result is settled in every mode, and isReplied is set only with the reply")
          .expect(List.of(value("milk@2"), replies))
          .got(List.of(read.result, read.isReplied));
    }
  }

  private static PendingRead pending(DynamoFixture coordinator) {
    coordinator
        .check("a read stays in reads until its deadline, even after the reply")
        .expect(Set.of(7L))
        .got(coordinator.node.reads.keySet());
    return coordinator.node.reads.get(7L);
  }
}
