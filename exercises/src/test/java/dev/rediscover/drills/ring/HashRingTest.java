package dev.rediscover.drills.ring;

import static dev.rediscover.lessons.Check.rule;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Nodes that come and go, and the keys that move.
@Exercise(value = "hash-ring", points = 2)
@SmallTests
class HashRingTest {
  /// Puts each text where its own number says: `-5` and `b#0@-5` are at -5.
  private static int place(String text) {
    return Integer.parseInt(text.substring(text.indexOf('@') + 1).replaceAll("#.*", ""));
  }

  private static int mixed(String text) {
    var crc = new CRC32();
    crc.update(text.getBytes(UTF_8));
    int hash = (int) crc.getValue() * 0x9E3779B9;
    return hash ^ hash >>> 16;
  }

  private final HashRing small = new HashRing(1, HashRingTest::place);

  @Test
  void nodeOf_isTheNextPointOnTheRing() {
    small.add("a@-100");
    small.add("b@0");
    small.add("c@100");
    var check = rule("a key belongs to the first virtual node at or after its hash");
    check.did("a node at -100, one at 0, one at 100");
    check.did("a key at -99").expect("b@0").got(small.nodeOf("-99"));
    check.did("a key at 0").expect("b@0").got(small.nodeOf("0"));
    check.did("a key at 1").expect("c@100").got(small.nodeOf("1"));
  }

  @Test
  void nodeOf_afterTheLastPoint_isTheFirst() {
    small.add("a@-100");
    small.add("b@0");
    var check = rule("the ring wraps around from the largest int to the smallest");
    check.did("a node at -100, one at 0");
    check.did("a key at 1").expect("a@-100").got(small.nodeOf("1"));
    check.did("a key at -2147483648").expect("a@-100").got(small.nodeOf("-2147483648"));
  }

  @Test
  @DisplayName("nodeOf, on an empty ring: is null")
  void nodeOf_withoutNodes_isNobody() {
    var check = rule("an empty ring returns null");
    check.did("no nodes").expect(null).got(small.nodeOf("7"));
    small.add("a@3");
    small.remove("a@3");
    check.did("add a node, remove it").expect(null).got(small.nodeOf("7"));
  }

  @Test
  void points_atTheSamePlace_areNotLost() {
    small.add("b@5");
    small.add("a@5");
    var check = rule("colliding virtual nodes are all kept, and the name that sorts first wins");
    check.did("node b at 5", "node a at 5").expect("a@5").got(small.nodeOf("5"));
    small.remove("a@5");
    check.did("a leaves").expect("b@5", "b is still a member").got(small.nodeOf("5"));
  }

  @LargeTest
  @Test
  void keys_areSpreadEvenly() {
    var ring = new HashRing(200, HashRingTest::mixed);
    List.of("one", "two", "three", "four").forEach(ring::add);
    Map<String, Integer> counts = new HashMap<>();
    for (int key = 0; key < 40_000; key++) {
      counts.merge(ring.nodeOf("key " + key), 1, Integer::sum);
    }
    rule("each node has pointsPerNode virtual nodes, which balance the load")
        .did("4 nodes with 200 virtual nodes each", "ask for 40,000 keys")
        .expectThat("at most 12,500 keys per node", Integer.class, most -> most <= 12_500)
        .measured(Collections.max(counts.values()), "keys on the fullest node");
  }

  @Test
  void names_areComparedWithEquals() {
    small.add(new String("a@5"));
    small.add(new String("a@5"));
    small.add("b@9");
    small.remove(new String("a@5"));
    rule("node names are compared with equals, and a repeated add has no effect")
        .did("each name is a new String", "add a at 5 twice", "add b at 9", "remove a once")
        .did("a key at 5")
        .expect("b@9")
        .got(small.nodeOf("5"));
  }

  @Test
  void remove_amongCollisions_affectsOnlyThatNode() {
    List.of("c@5", "a@5", "b@5", "d@9").forEach(small::add);
    var check = rule("remove deletes only the given node's virtual nodes, and ignores non-members");
    check.did("nodes a, b and c at 5, d at 9");
    small.remove("x@5");
    check.did("remove x at 5, which is not a member").expect("a@5").got(small.nodeOf("5"));
    small.remove("b@5");
    check.did("remove b").expect("a@5").got(small.nodeOf("5"));
    small.remove("a@5");
    check.did("remove a").expect("c@5").got(small.nodeOf("5"));
    small.add("a@5");
    check.did("add a again").expect("a@5").got(small.nodeOf("5"));
  }

  @Test
  void virtualNodes_areAtTheHashesOfTheirNames() {
    var ring = new HashRing(5, HashRingTest::mixed);
    List<String> nodes = List.of("a", "b", "c", "d", "e", "f");
    nodes.forEach(ring::add);
    var check = rule("virtual node i is at the hash of name#i, for i from 0 to pointsPerNode - 1");
    check.did("nodes a to f with 5 virtual nodes each");
    for (String node : nodes) {
      for (int i = 0; i < 5; i++) {
        check.expect(node).got(ring.nodeOf(node + "#" + i), "for the key " + node + "#" + i);
      }
    }
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(2)
  void calls_withManyNodes_takeLogarithmicTime() {
    Growth.LOGARITHMIC.check(
        "nodeOf takes O(log n) time",
        "add n nodes with one virtual node each, look up n keys",
        n -> {
          HashRing ring = withNodes(n);
          return key -> ring.nodeOf("key " + key);
        });
    Growth.LOGARITHMIC.check(
        "add and remove take O(log n) time per virtual node",
        "add n nodes with one virtual node each, remove and add each",
        n -> {
          HashRing ring = withNodes(n);
          return node -> {
            ring.remove("node " + node);
            ring.add("node " + node);
          };
        });
  }

  private static HashRing withNodes(int count) {
    var ring = new HashRing(1, HashRingTest::mixed);
    IntStream.range(0, count).forEach(node -> ring.add("node " + node));
    return ring;
  }

  @Property(tries = 100, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  @Label("adding a node: moves keys only to that node")
  void aNodeThatComes_takesKeysForItselfOnly(@ForAll @IntRange(min = 1, max = 9) int nodes) {
    var ring = new HashRing(20, HashRingTest::mixed);
    for (int i = 0; i < nodes; i++) {
      ring.add("node " + i);
    }
    List<String> before = owners(ring);
    ring.add("new");
    var check = rule("when a node joins or leaves, only its own keys move");
    check.did(nodes + " nodes", "one more joins");
    List<String> after = owners(ring);
    for (int key = 0; key < before.size(); key++) {
      if (!after.get(key).equals("new")) {
        check.expect(before.get(key), "as before").got(after.get(key), "for key " + key);
      }
    }
    ring.remove("new");
    check.did("it leaves").expect(true).got(before.equals(owners(ring)), "all is as before");
  }

  private static List<String> owners(HashRing ring) {
    var owners = new ArrayList<String>();
    for (int key = 0; key < 300; key++) {
      owners.add(ring.nodeOf("key " + key));
    }
    return owners;
  }

  @Property(tries = 50, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void order_inWhichNodesCame_doesNotMatter(@ForAll int seed) {
    var nodes = new ArrayList<>(List.of("a", "b", "c", "d", "e"));
    var one = new HashRing(20, HashRingTest::mixed);
    nodes.forEach(one::add);
    Collections.shuffle(nodes, new Random(seed));
    var other = new HashRing(20, HashRingTest::mixed);
    nodes.forEach(other::add);
    nodes.forEach(other::add);
    rule("ownership depends only on the set of nodes, not on the order of joining")
        .did("a, b, c, d, e", "on a second ring " + nodes + ", twice")
        .expect(true)
        .got(owners(one).equals(owners(other)), "the rings agree");
  }
}
