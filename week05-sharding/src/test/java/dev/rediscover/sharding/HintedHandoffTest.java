package dev.rediscover.sharding;

import static dev.rediscover.sharding.DynamoFixture.to;
import static dev.rediscover.sharding.DynamoFixture.value;
import static dev.rediscover.sharding.Names.fresh;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.sharding.DynamoMessage.Hint;
import dev.rediscover.sharding.DynamoMessage.HintAck;
import dev.rediscover.simulator.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The storage and delivery of hints.
@Exercise(value = "5.9", points = 3)
@SeeHint(1)
@SmallTests
class HintedHandoffTest {
  private static final Hint MILK = new Hint("cart", value("milk@2"));
  private static final Hint JAM = new Hint("cart", value("jam@3"));

  private final DynamoFixture a = new DynamoFixture(ReadRepair.NONE);

  private void store(String replica, Hint hint) {
    a.run(
        "storeHint for " + replica + ": " + hint.key() + "=" + hint.value(),
        () -> a.handoff.storeHint(fresh(replica), fresh(hint.key()), hint.value()));
  }

  private void tick() {
    a.run("tick", a.handoff::onTick);
  }

  @Test
  void hint_isOfferedAtEveryTick_untilItIsAcknowledged() {
    store("d", MILK);
    a.expect("storeHint sends nothing");
    for (int i = 0; i < 2; i++) {
      tick();
      a.expect("a hint is sent at each tick until it is acknowledged", to("d", MILK));
    }
    a.receive("d", new HintAck("cart", 2));
    a.expect("after a replica's last hint, nothing is left to send");
    tick();
    a.expect("an acknowledged hint is deleted");
    a.check("a hint is not part of the coordinator's own data").expect(Map.of()).got(a.node.data);
  }

  @Test
  void onlyTheNewestHintForAKey_isKept() {
    store("d", new Hint("cart", value("tea@1")));
    store("d", JAM);
    store("d", MILK);
    tick();
    a.expect("of the hints for one replica and key, the highest version is kept", to("d", JAM));
  }

  @Test
  void replicas_haveSeparateHints() {
    store("c", MILK);
    store("d", MILK);
    tick();
    a.expect("each tick offers every replica one hint", to("cd", MILK));
    a.receive("c", new HintAck("cart", 2));
    tick();
    a.expect("an acknowledgment deletes only its sender's hint", to("d", MILK));
  }

  @Test
  void replica_keepsTheNewerValue_andAcknowledgesTheHintsVersion() {
    for (Hint hint : List.of(MILK, JAM, MILK)) {
      a.receive("e", hint);
      a.expect(
          "a replica acknowledges every hint, with the hint's key and version",
          to("e", new HintAck("cart", hint.value().version())));
    }
    a.check("a hint replaces only an older value")
        .expect(Map.of("cart", JAM.value()))
        .got(a.node.data);
  }

  @Test
  @SeeHint(2)
  void acknowledgmentOfAReplacedHint_keepsTheNewOne() {
    store("d", MILK);
    tick();
    store("d", JAM);
    a.receive("d", new HintAck("cart", 2));
    a.expect("an acknowledgment that deletes nothing sends nothing");
    tick();
    a.expect("an acknowledgment of an older version does not delete a hint", to("d", JAM));
  }

  @Test
  @SeeHint(2)
  void acknowledgmentOfANewerVersion_deletesTheHint() {
    store("d", JAM);
    tick();
    a.receive("d", new HintAck("cart", 3));
    store("d", MILK);
    a.receive("d", new HintAck("cart", 3));
    tick();
    a.expect("an acknowledgment of a newer version deletes a hint too");
  }

  @Test
  @SeeHint(2)
  void acknowledgments_paceTheDelivery() {
    a.receive("d", new HintAck("cart", 2));
    a.expect("an acknowledgment from a replica without hints is ignored");
    List<String> keys = List.of("cart", "list", "name");
    keys.forEach(key -> store("d", new Hint(key, value("milk@2"))));
    tick();
    var delivered = new ArrayList<String>();
    for (int i = 0; i < keys.size(); i++) {
      a.check("a tick sends a replica one hint, and each deletion sends the next")
          .expectThat(
              "one Hint", List.class, sent -> sent.size() == 1 && sent.get(0) instanceof Hint)
          .got(a.sent);
      String key = ((Hint) a.sent.getFirst()).key();
      if (i > 0) {
        a.receive("d", new HintAck(delivered.getLast(), 2));
        a.expect("a duplicate acknowledgment sends nothing");
      }
      delivered.add(key);
      a.receive("d", new HintAck(key, 2));
    }
    a.check("every hint is delivered").expect(keys).got(delivered.stream().sorted().toList());
  }

  @Test
  @Timeout(120)
  @SeeHint(2)
  @LargeTest
  void replicas_convergeWithoutReads() {
    Simulation.of(() -> new HandoffScenario(true, new HandoffScenario.Tally())).seeds(1, 200).run();
  }
}
