package dev.rediscover.sharding;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.sharding.Names.fresh;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.FailureDrawing;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Which nodes keep the copies of a key.
@Exercise(value = "5.5", points = 3)
@Step(1)
@SeeHint(1)
@SmallTests
class PreferenceTest {
  private static final long[] HASHES = Keys.hashes(2_000);

  /// Two nodes in each of three racks.
  private static Ring racks() {
    List<RingNode> nodes = new ArrayList<>();
    for (String rack : List.of("x", "y", "z")) {
      nodes.add(RingNode.of(rack + 1).in(fresh(rack)));
      nodes.add(RingNode.of(rack + 2).in(fresh(rack)));
    }
    return Keys.unweighted(50, nodes);
  }

  private static List<String> preferred(Ring ring, long hash, int copies) {
    FailureDrawing.show(() -> drawing(ring).drawAround(hash));
    String[] nodes = new String[copies];
    int count = ring.preferred(hash, nodes);
    return Arrays.asList(nodes).subList(0, count);
  }

  private static CircleDrawing drawing(Ring ring) {
    Circle circle = ring.circle();
    return new CircleDrawing(
        circle.size(),
        circle::place,
        at -> circle.owner(at) + " in rack " + ring.rackOf(circle.owner(at)));
  }

  private static String did(long hash, int copies) {
    return String.format(Locale.ROOT, "preferred(%016x) for %d replicas", hash, copies);
  }

  @Test
  void copies_areOnDistinctNodes_theOwnerFirst() {
    Ring ring = Keys.ring(50, Keys.nodes(5));
    for (long hash : HASHES) {
      List<String> nodes = preferred(ring, hash, 3);
      rule("the replicas of a key are on distinct nodes")
          .did("5 nodes", did(hash, 3))
          .expectThat("3 different nodes", List.class, all -> all.stream().distinct().count() == 3)
          .got(nodes);
      rule("the key's owner is first in its preference list")
          .did("5 nodes", did(hash, 3))
          .expect(ring.ownerOf(hash))
          .got(nodes.getFirst());
    }
  }

  @LargeTest
  @Test
  void ownerLeaves_theSecondOwnsTheKey() {
    Ring ring = Keys.ring(50, Keys.nodes(5));
    for (long hash : HASHES) {
      List<String> nodes = preferred(ring, hash, 2);
      rule("with one node per rack, the second replica is the next distinct node clockwise")
          .did("5 nodes", did(hash, 2) + ": " + nodes, "without(" + nodes.getFirst() + ")")
          .expect(nodes.getLast())
          .got(ring.without(nodes.getFirst()).ownerOf(hash));
    }
  }

  @LargeTest
  @Test
  void copies_areInDifferentRacks_asFarAsThereAreAny() {
    Ring ring = racks();
    for (long hash : HASHES) {
      for (int copies = 2; copies <= 6; copies++) {
        List<String> nodes = preferred(ring, hash, copies);
        rule("the replicas of a key are on distinct nodes")
            .did("racks x, y, z with 2 nodes each", did(hash, copies) + ": " + nodes)
            .expect((long) copies)
            .got(nodes.stream().distinct().count());
        rule("no rack holds two replicas of a key while another rack holds none")
            .did("racks x, y, z with 2 nodes each", did(hash, copies) + ": " + nodes)
            .expect((long) Math.min(copies, 3), "racks")
            .got(nodes.stream().limit(3).map(ring::rackOf).distinct().count());
      }
    }
  }

  /// The nodes on the way along the circle, each once.
  private static List<String> way(Ring ring, long hash) {
    Circle circle = ring.circle();
    int first = circle.find(hash);
    return IntStream.range(0, circle.size())
        .mapToObj(i -> circle.owner((first + i) % circle.size()))
        .distinct()
        .toList();
  }

  @LargeTest
  @Test
  @SeeHint(3)
  void eachRackHasACopy_theNextNodeFromTheKeyOnFollows() {
    Ring ring = racks();
    for (long hash : HASHES) {
      List<String> nodes = preferred(ring, hash, 4);
      List<String> way = way(ring, hash);
      rule("once every rack has a replica, the second pass starts again from the key's hash")
          .did("racks x, y, z with 2 nodes each", "clockwise from the key: " + way)
          .did(did(hash, 4) + ": " + nodes)
          .expect(
              way.stream().filter(node -> !nodes.subList(0, 3).contains(node)).findFirst().get())
          .got(nodes.getLast());
    }
  }

  @Test
  @SeeHint(3)
  void secondPass_takesTheRemainingNodesInRingOrder() {
    Ring ring = Keys.unweighted(10, nineNodes());
    for (int i = 0; i < 100; i++) {
      List<String> way = way(ring, HASHES[i]);
      List<String> nodes = preferred(ring, HASHES[i], 9);
      List<String> firstPass = nodes.stream().limit(3).toList();
      rule("the second pass takes the remaining nodes in clockwise order, whatever their racks")
          .did("n0 to n8, node i in rack i % 3", "clockwise from the key: " + way)
          .did(did(HASHES[i], 9), "the entries after " + firstPass)
          .expect(way.stream().filter(node -> !firstPass.contains(node)).toList())
          .got(nodes.stream().skip(3).toList());
    }
  }

  private static List<RingNode> nineNodes() {
    return IntStream.range(0, 9).mapToObj(i -> new RingNode("n" + i, 1, "rack" + i % 3)).toList();
  }

  @Test
  @SeeHint(2)
  void nineNodesInThreeRacks_noRackHasTwoReplicas() {
    Ring ring = Keys.unweighted(10, nineNodes());
    for (long hash : HASHES) {
      List<String> way = way(ring, hash);
      List<String> racks = way.stream().map(ring::rackOf).toList();
      rule("the first pass takes the first node of each rack; compare rack names with equals")
          .did("n0 to n8, node i in rack i % 3", "clockwise from the key: " + way, did(hash, 3))
          .expect(racks.stream().distinct().map(rack -> way.get(racks.indexOf(rack))).toList())
          .got(preferred(ring, hash, 3));
    }
  }

  @Test
  @SeeHint(3)
  void arrayOfAnEarlierLookup_isFilledAnew() {
    Ring ring = racks();
    String[] copies = new String[4];
    for (long hash : HASHES) {
      List<String> before = Arrays.asList(copies.clone());
      ring.preferred(hash, copies);
      rule("the array is only an output: entries from an earlier lookup are ignored")
          .did("racks x, y, z with 2 nodes each", "the array holds " + before, did(hash, 4))
          .expect(preferred(ring, hash, 4))
          .got(Arrays.asList(copies));
    }
  }

  @Test
  void fewerNodesThanCopies_allOfThem() {
    for (int nodes = 0; nodes <= 2; nodes++) {
      rule("the preference list has min(replication factor, nodes) entries")
          .did(nodes + " nodes", did(5, 3))
          .expect(nodes)
          .got(preferred(Keys.ring(50, Keys.nodes(nodes)), 5, 3).size());
    }
  }

  @Test
  @SeeHint(2)
  void nearestCopy_isTheOneInTheReadersRack() {
    Ring ring = racks();
    String[] copies = {"x1", "y2", "z1"};
    String[][] cases = {
      {"FIRST", "y", "x1"}, {"NEAREST", "y", "y2"}, {"NEAREST", "z", "z1"}, {"NEAREST", "far", "x1"}
    };
    for (String[] one : cases) {
      rule("NEAREST picks a replica in the reader's rack; otherwise the first replica is chosen")
          .did("replicas on x1, y2, z1", one[0] + ", and the reader is in rack " + one[1])
          .expect(one[2])
          .got(ReadPreference.valueOf(one[0]).choose(ring, copies, 3, one[1]));
    }
    rule("of two replicas in the reader's rack, the earlier one in the list is chosen")
        .did("replicas on x1, y2, y1", "NEAREST, and the reader is in rack y")
        .expect("y2")
        .got(ReadPreference.NEAREST.choose(ring, new String[] {"x1", "y2", "y1"}, 3, "y"));
    rule("only the first count entries of the array are replicas")
        .did("replicas on x1, y2", "NEAREST, and the reader is in rack z")
        .expect("x1")
        .got(ReadPreference.NEAREST.choose(ring, copies, 2, "z"));
  }

  @Test
  @SeeHint(2)
  void nearestCopy_firstEntryIsInTheReadersRack_isChosen() {
    rule("NEAREST picks the first entry that is in the reader's rack, starting at index 0")
        .did("replicas on x1, y1, x2", "NEAREST, and the reader is in rack x")
        .expect("x1")
        .got(ReadPreference.NEAREST.choose(racks(), new String[] {"x1", "y1", "x2"}, 3, "x"));
  }

  @Test
  @SeeHint(3)
  void unevenRacks_followBothPassesForEveryLength() {
    for (String layout : List.of("xxxxx", "xxxxy", "xxxyz")) {
      List<RingNode> nodes =
          IntStream.range(0, 5)
              .mapToObj(i -> new RingNode("n" + i, 1, layout.substring(i, i + 1)))
              .toList();
      Ring ring = Keys.unweighted(1, nodes);
      for (int token = 0; token < 5; token++) {
        long hash = ring.circle().place(token);
        List<String> way = way(ring, hash);
        List<String> racks = way.stream().map(ring::rackOf).toList();
        for (int copies = 1; copies <= 6; copies++) {
          rule("the list has the first node of each rack, then the other nodes, up to N entries")
              .did("one token per node, clockwise from the key: " + way, "their racks: " + racks)
              .did(did(hash, copies))
              .expect(bothPasses(way, racks, copies))
              .got(preferred(ring, hash, copies));
        }
      }
    }
  }

  @Test
  @SeeHint(3)
  void smallRing_overwritesAnEarlierList() {
    for (int nodes = 1; nodes <= 3; nodes++) {
      Ring ring = Keys.ring(2, Keys.nodes(nodes));
      for (int length = 1; length <= 4; length++) {
        for (long hash : new long[] {0, Long.MIN_VALUE, -1}) {
          String[] copies = new String[length];
          Arrays.fill(copies, "n2");
          int count = ring.preferred(hash, copies);
          rule("with one node per rack, the list has the nodes in clockwise order, however few they are")
              .did("clockwise from the key: " + way(ring, hash), "the array is filled with n2")
              .did(did(hash, length))
              .expect(way(ring, hash).stream().limit(length).toList())
              .got(Arrays.asList(Arrays.copyOf(copies, count)));
        }
      }
    }
  }

  @Test
  @SeeHint(2)
  void choose_considersExactlyTheFirstCountEntries() {
    Ring ring = racks();
    List<String> list = List.of("x2", "y2", "x1", "y1", "z2", "z1");
    for (ReadPreference preference : ReadPreference.values()) {
      for (int count = 1; count <= list.size(); count++) {
        for (String rack : List.of("x", "y", "z", "far")) {
          List<String> valid = list.subList(0, count);
          boolean isNear = preference == ReadPreference.NEAREST && valid.contains(rack + 2);
          rule("NEAREST picks the first replica in the reader's rack; otherwise the first is chosen")
              .did("replicas on " + valid, preference + ", and the reader is in rack " + rack)
              .expect(isNear ? rack + 2 : "x2")
              .got(preference.choose(ring, list.toArray(String[]::new), count, rack));
        }
      }
    }
  }

  @Test
  @SeeHint(3)
  void manyRacksAndReplicas_followBothPasses() {
    for (int rackCount = 4; rackCount <= 9; rackCount++) {
      List<RingNode> nodes = new ArrayList<>();
      for (int i = 0; i < 12; i++) {
        nodes.add(new RingNode("n" + i, 1, "r" + i % rackCount));
      }
      Ring ring = Keys.unweighted(3, nodes);
      for (int i = 0; i < 26; i++) {
        int copies = 1 + i / 2;
        List<String> way = way(ring, HASHES[i]);
        List<String> racks = way.stream().map(ring::rackOf).toList();
        rule("the list has the first node of each rack, then the other nodes, up to N entries")
            .did("clockwise from the key: " + way, "their racks: " + racks, did(HASHES[i], copies))
            .expect(bothPasses(way, racks, copies))
            .got(preferred(ring, HASHES[i], copies));
      }
    }
  }

  private static List<String> bothPasses(List<String> way, List<String> racks, int copies) {
    List<String> passes = new ArrayList<>();
    racks.forEach(rack -> passes.add(way.get(racks.indexOf(rack))));
    passes.addAll(way);
    return passes.stream().distinct().limit(copies).toList();
  }
}
