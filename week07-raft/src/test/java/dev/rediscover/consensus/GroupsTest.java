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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Many groups on a few servers.
@Exercise(value = "8.9", points = 3)
@SmallTests
@SeeHint(2)
class GroupsTest {
  private static final List<Member> SERVERS =
      IntStream.range(0, 5).mapToObj(i -> new Member("10.0.0." + i, 7000)).toList();
  private static final Member A = SERVERS.get(0);
  private static final Member B = SERVERS.get(1);
  private static final Member C = SERVERS.get(2);

  @LargeTest
  @Test
  @SeeHint(1)
  void slots_areSharedEvenly() {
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
  @SeeHint(1)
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
  void group_isOnDifferentServers_andEverybodyAgrees() {
    for (int group = 0; group < 16; group++) {
      List<Member> members = GroupMap.members(group, SERVERS, 3);
      rule("a group's replicas are on distinct servers")
          .did("group " + group + ", five servers, three replicas")
          .expect(3)
          .got(new HashSet<>(members).size());
      rule("placement does not depend on the order of the server list")
          .did("group " + group + ", the same servers in another order")
          .expect(members)
          .got(GroupMap.members(group, SERVERS.reversed(), 3));
    }
    rule("with fewer servers than replicas, each server is listed once")
        .did("two servers, three replicas")
        .expect(2)
        .got(GroupMap.members(0, List.of(A, B), 3).size());
  }

  @Test
  @SeeHint(4)
  void leaders_moveFromTheBusiestToTheIdlest() {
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
  @SeeHint(4)
  void leaders_comeToRest() {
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
  @SeeHint(3)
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
  void placement_followsTheRing() {
    var used = new HashSet<Member>();
    for (int group = 0; group < 16; group++) {
      used.addAll(GroupMap.members(group, SERVERS, 3));
    }
    rule("different groups have different preference lists, so every server gets some")
        .did("16 groups, five servers, three replicas", "how many servers hold a replica?")
        .expect(5)
        .got(used.size());
    rule("every group gets slots, also when its number has two digits")
        .did("12 groups", "how many of them own a slot?")
        .expect(12L)
        .got(Arrays.stream(GroupMap.slots(12)).distinct().count());
  }

  @Test
  void newServer_takesReplicasOnlyForItself() {
    for (int group = 0; group < 16; group++) {
      List<Member> before = GroupMap.members(group, SERVERS.subList(0, 4), 3);
      var others = new ArrayList<>(GroupMap.members(group, SERVERS, 3));
      others.remove(SERVERS.getLast());
      rule("on a ring, a new server joins a preference list without reordering the other servers")
          .did("group " + group + ", three replicas", "a fifth server joins; where are the rest?")
          .expect(before.subList(0, others.size()))
          .got(others);
    }
  }

  @LargeTest
  @Test
  @SeeHint(1)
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
  void members_areThePreferenceList_inRingOrder() {
    Ring ring =
        Ring.of(Ring.PLACES, SERVERS.stream().map(it -> RingNode.of(it.address())).toList());
    for (int copies = 1; copies <= SERVERS.size(); copies++) {
      List<Member> members = GroupMap.members(7, SERVERS, copies);
      String[] expected = new String[copies];
      ring.preferred(KeyHash.of("group 7"), expected);
      rule("a group's members are the preference list at place, in ring order")
          .did("group 7, five servers, copies = " + copies)
          .expect(List.of(expected))
          .got(members.stream().map(Member::address).toList());
    }
  }

  @Test
  @SeeHint(4)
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
  void shortPreferenceList_isAlsoInRingOrder() {
    for (int size = 1; size <= 3; size++) {
      List<Member> servers = SERVERS.subList(0, size);
      for (List<Member> listed : List.of(servers, servers.reversed())) {
        rule("with fewer servers than copies, all servers are listed, still in ring order")
            .did("group 7 on " + listed + ", copies = 4")
            .expect(GroupMap.members(7, SERVERS, 5).stream().filter(servers::contains).toList())
            .got(GroupMap.members(7, listed, 4));
      }
    }
  }

  @Test
  @SeeHint(4)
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
  @SeeHint(4)
  void serversOnOneHost_areDistinct_inLargeGroupsToo() {
    List<Member> servers = IntStream.range(0, 7).mapToObj(i -> new Member("a", 7000 + i)).toList();
    var groups = new ArrayList<Group>();
    for (int leader : new int[] {0, 0, 1, 2, 3, 4, 5}) {
      var others = new LinkedHashSet<>(servers);
      others.remove(servers.get(leader));
      groups.add(new Group(groups.size(), servers.get(leader), others));
    }
    var check =
        rule("every server counts separately, even if it shares its host")
            .did("seven servers differ only in their ports, and each is in every group");
    check
        .expect(7, "distinct members with copies = 7")
        .got(new HashSet<>(GroupMap.members(0, servers, 7)).size());
    check
        .did("the first leads groups 0 and 1, the last leads none, the others lead one each")
        .expect(new Move(0, servers.getLast()))
        .got(LeaderSpread.next(new LinkedHashSet<>(groups)));
  }
}
