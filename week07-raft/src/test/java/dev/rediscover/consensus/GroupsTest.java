package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.consensus.LeaderSpread.Group;
import dev.rediscover.consensus.LeaderSpread.Move;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.sharding.BoundedLoads;
import dev.rediscover.sharding.KeyHash;
import dev.rediscover.sharding.Ring;
import dev.rediscover.sharding.RingNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The placement of Multi-Raft groups, and the balance of their leaders.
@Exercise(value = "8.9", points = 3)
@SmallTests
@SeeHint(1)
class GroupsTest {
  private static final List<Member> SERVERS =
      IntStream.range(0, 5).mapToObj(i -> new Member("10.0.0." + i, 7000)).toList();
  private static final Member A = SERVERS.get(0);
  private static final Member B = SERVERS.get(1);
  private static final Member C = SERVERS.get(2);

  @LargeTest
  @Test
  void slots_areEvenlyDistributed() {
    int[] slots = GroupMap.slots(8);
    rule("each of the 16,384 slots has a group").expect(16_384).got(slots.length);
    int[] counts = new int[8];
    Arrays.stream(slots).forEach(group -> counts[group]++);
    rule("with bounded loads, no group has more than 1.05 times its share of the slots")
        .did("8 groups, so a share is 2048 slots")
        .expectThat("at most 2150 slots", Integer.class, most -> most <= 2_150)
        .got(Arrays.stream(counts).max().orElseThrow());
  }

  @Test
  void moreGroups_moveFewSlots() {
    int[] before = GroupMap.slots(8);
    int[] after = GroupMap.slots(9);
    long moved = IntStream.range(0, before.length).filter(i -> before[i] != after[i]).count();
    rule("a ninth group takes about a ninth of the slots, and most others stay where they are")
        .did("8 groups, then 9")
        .expectThat("at most 4096 slots move", Long.class, slots -> slots <= 4_096)
        .got(moved);
  }

  @Test
  void slot_mapsToTheSameServers_onEveryNode() {
    int[] here = GroupMap.slots(4);
    int[] there = GroupMap.slots(4);
    Ring ring =
        Ring.of(Ring.PLACES, SERVERS.stream().map(it -> RingNode.of(it.address())).toList());
    for (int slot = 0; slot < here.length; slot += 2_000) {
      String[] servers = new String[SERVERS.size()];
      ring.preferred(KeyHash.of("group " + here[slot]), servers);
      for (int copies : new int[] {3, 6}) {
        rule("every node maps a slot to the same group, and so to that group's preference list")
            .did("4 groups, five servers, replication factor " + copies, "slot " + slot)
            .did("a second node, which lists the servers in reverse, looks it up")
            .expect(Arrays.stream(servers).limit(copies).toList())
            .got(
                GroupMap.members(there[slot], SERVERS.reversed(), copies).stream()
                    .map(Member::address)
                    .toList());
      }
    }
  }

  @Test
  @SeeHint(3)
  void transfer_hasTheLargestDifference() {
    var groups =
        List.of(
            new Group(0, A, List.of(B, C)),
            new Group(1, A, List.of(B, C)),
            new Group(2, A, List.of(B, C)),
            new Group(3, B, List.of(A, C)));
    rule("the transfer with the largest difference in groups led is chosen")
        .did("A leads the groups 0, 1 and 2, B leads 3, C leads none")
        .expect(new Move(0, C))
        .got(LeaderSpread.next(groups));
  }

  @Test
  @SeeHint(3)
  void transfers_stopAtABalance() {
    rule("a difference of one is balanced, so there is no transfer")
        .did("A leads the groups 0 and 1, B leads 2")
        .expect(null)
        .got(
            LeaderSpread.next(
                List.of(
                    new Group(0, A, List.of(B)),
                    new Group(1, A, List.of(B)),
                    new Group(2, B, List.of(A)))));
    List<Group> groups = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      groups.add(new Group(i, A, List.of(B, C)));
    }
    int moves = 0;
    Move move = LeaderSpread.next(groups);
    while (move != null && moves < 20) {
      moves++;
      Group old = groups.get(move.group());
      var others = new ArrayList<>(List.of(A, B, C));
      others.remove(move.to());
      groups.set(old.number(), new Group(old.number(), move.to(), others));
      move = LeaderSpread.next(groups);
    }
    rule("repeated transfers reach a balance without a wasted move")
        .did("A leads nine groups; move until none helps")
        .expect("6 moves, A leads 3")
        .got(
            String.format(
                Locale.ROOT,
                "%d moves, A leads %d",
                moves,
                groups.stream().filter(group -> group.leader().equals(A)).count()));
  }

  /// A member that is equal to others of its name, but never the same object.
  private static Member named(char name) {
    return new Member(String.valueOf(name), 7000);
  }

  private static Group group(int number, char leader, String others) {
    return new Group(
        number, named(leader), others.chars().mapToObj(name -> named((char) name)).toList());
  }

  @Test
  @SeeHint(2)
  void leadership_movesOnlyWithinItsGroup() {
    rule("leadership moves only to one of that group's own reachable followers")
        .did("a leads groups 10, 20 and 30, b leads 40, c leads none", "c follows only group 40")
        .expect(new Move(20, named('b')))
        .got(
            LeaderSpread.next(
                List.of(
                    group(10, 'a', ""),
                    group(20, 'a', "b"),
                    group(30, 'a', "b"),
                    group(40, 'b', "c"))));
    rule("if the busiest server cannot give up a group, a transfer elsewhere still counts")
        .did("a leads three groups with no reachable follower", "b leads two, which c follows")
        .expect(new Move(40, named('c')))
        .got(
            LeaderSpread.next(
                List.of(
                    group(10, 'a', ""),
                    group(40, 'b', "ac"),
                    group(20, 'a', ""),
                    group(50, 'b', "c"),
                    group(30, 'a', ""))));
  }

  @Test
  void everyGroup_ownsSlots() {
    rule("every group gets slots, also when its number has two digits")
        .did("12 groups", "how many of them own a slot?")
        .expect(12L)
        .got(Arrays.stream(GroupMap.slots(12)).distinct().count());
  }

  @LargeTest
  @Test
  void slots_belongToTheirOwnersOnTheBoundedRing() {
    int[] slots = GroupMap.slots(2);
    String[] owners = BoundedLoads.slots(List.of(RingNode.of("0"), RingNode.of("1")));
    for (int slot = 0; slot < owners.length; slot += 100) {
      rule("a slot's group is its owner on a bounded ring whose nodes are named 0, 1 and so on")
          .did("2 groups", "slot " + slot)
          .expect(owners[slot])
          .got(String.valueOf(slots[slot]));
    }
  }

  @Test
  @SeeHint(3)
  void bestTransfer_isChosenAcrossGroups_andTiesFollowTheLists() {
    rule("the largest difference wins, then the earlier group, then the earlier server in others()")
        .did(
            "a leads groups 50 and 40, which c follows",
            "b leads 30, 20 and 10, which d and c follow")
        .expect(new Move(30, named('d')))
        .got(
            LeaderSpread.next(
                List.of(
                    group(50, 'a', "c"),
                    group(40, 'a', "c"),
                    group(30, 'b', "dc"),
                    group(20, 'b', "dc"),
                    group(10, 'b', "dc"))));
  }

  @Test
  @SeeHint(3)
  void transfer_dependsOnlyOnTheDifference_forAnyNumberOfGroups() {
    for (int a = 0; a <= 5; a++) {
      for (int b = 0; b <= a; b++) {
        for (int c = 0; c <= a; c++) {
          var groups = new ArrayList<Group>();
          String leaders = "c".repeat(c) + "b".repeat(b) + "a".repeat(a);
          for (int i = 0; i < leaders.length(); i++) {
            groups.add(group(i, leaders.charAt(i), leaders.charAt(i) == 'a' ? "bc" : "a"));
          }
          rule("the first transfer with the largest difference is chosen, if that is at least two")
              .did("the leaders of groups 0, 1 and so on: [" + leaders + "]")
              .did("b and c follow a's groups, and a follows the others")
              .expect(a - Math.min(b, c) < 2 ? null : new Move(b + c, named(b <= c ? 'b' : 'c')))
              .got(LeaderSpread.next(groups));
        }
      }
    }
  }

  @Test
  @SeeHint(3)
  void serversOnOneHost_areDistinct_inLargeGroupsToo() {
    List<Member> servers = IntStream.range(0, 7).mapToObj(i -> new Member("a", 7000 + i)).toList();
    var groups = new ArrayList<Group>();
    for (int leader : new int[] {0, 0, 1, 2, 3, 4, 5}) {
      var others = new LinkedHashSet<>(servers);
      others.remove(servers.get(leader));
      groups.add(new Group(groups.size(), servers.get(leader), others));
    }
    rule("every server counts separately, even if it shares its host")
        .did("seven servers differ only in their ports, and each is in every group")
        .did("the first leads groups 0 and 1, the last leads none, the others lead one each")
        .expect(new Move(0, servers.getLast()))
        .got(LeaderSpread.next(new LinkedHashSet<>(groups)));
  }
}
