package dev.rediscover.consensus;

import static dev.rediscover.consensus.QuorumLab.members;
import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The steps of a reconfiguration. Each letter is a member, and the first reachable one leads.
@Exercise(value = "8.8", points = 3)
@SmallTests
@Step(2)
@SeeHint(2)
class MemberPlanTest {
  private static String text(List<Member> members) {
    return String.join("", members.stream().map(Member::host).toList());
  }

  private static String next(String members, String alive, String wanted) {
    Member leader = members(alive).getFirst();
    return switch (MemberPlan.next(members(members), members(alive), members(wanted), leader)) {
      case MemberPlan.Step.Change(List<Member> now) -> text(now);
      case MemberPlan.Step.HandOver(Member to) -> to.host() + " leads";
      case MemberPlan.Step.Wait() -> "wait";
      case MemberPlan.Step.Done() -> "done";
    };
  }

  /// Performs steps until the plan is done, while all members are reachable.
  private static List<String> all(String members, String wanted) {
    var steps = new ArrayList<String>();
    String now = members;
    String leader = members.substring(0, 1);
    while (!steps.contains("done") && steps.size() < 20) {
      String others = now.replace(leader, "");
      String step = next(now, leader + others, wanted);
      steps.add(step);
      if (step.endsWith(" leads")) {
        leader = step.substring(0, 1);
      } else if (!step.equals("done")) {
        now = step;
      }
    }
    return steps;
  }

  @Test
  void newMember_joinsBeforeAnOldOneIsRemoved() {
    rule("a new member joins before a reachable old member is removed")
        .did("A leads A B C; C is to be replaced by D")
        .expect(List.of("ABCD", "ABD", "done"))
        .got(all("ABC", "ABD"));
  }

  @Test
  void eachStep_changesOneMember() {
    rule("each step adds or removes one member, the first in list order")
        .did("A leads A B C D; C and D are to be replaced by E and F")
        .expect(List.of("ABCDE", "ABCDEF", "ABDEF", "ABEF", "done"))
        .got(all("ABCD", "ABEF"));
    rule("unreachable members are also removed one at a time")
        .did("A leads A B C D E; D and E are unreachable and unwanted")
        .expect("ABCE")
        .got(next("ABCDE", "ABC", "ABC"));
  }

  @Test
  @SeeHint(4)
  void leader_transfersLeadership_beforeItIsRemoved() {
    rule("an unwanted leader transfers leadership first and is removed last")
        .did("A leads A B C; only B and D are wanted")
        .expect(List.of("ABCD", "ABD", "B leads", "BD", "done"))
        .got(all("ABC", "BD"));
  }

  @Test
  void unreachableMember_isRemovedFirst() {
    rule("an unreachable, unwanted member is removed before a new member joins")
        .did("A leads A B C; C is unreachable and is to be replaced by D")
        .expect("AB")
        .got(next("ABC", "AB", "ABD"));
  }

  @Test
  @SeeHint(3)
  void noStep_leavesAGroupWithoutAMajority() {
    rule("a step must leave a reachable majority of the new configuration")
        .did("A leads A B C; C is unreachable; B is to leave, C is to stay")
        .expect("wait")
        .got(next("ABC", "AB", "AC"));
    rule("a step needs a reachable majority of the current configuration, and half is not enough")
        .did("A leads A B C D; C and D are unreachable; E is to join")
        .expect("wait")
        .got(next("ABCD", "AB", "ABCDE"));
    rule("a joining member counts as reachable")
        .did("A is the only member; B is to join")
        .expect("AB")
        .got(next("A", "A", "AB"));
  }

  @Test
  @SeeHint(4)
  void leadership_goesToAReachableMember() {
    rule("leadership goes to the first wanted member that is reachable")
        .did("A leads A B C; B is unreachable; B and C are to stay")
        .expect("C leads")
        .got(next("ABC", "AC", "BC"));
  }

  @Test
  @SeeHint(4)
  void positionInTheList_doesNotMatter() {
    rule("an unreachable, unwanted member is removed first, wherever it is in the list")
        .did("A leads A B C D E; C is unreachable; only A and E are wanted")
        .expect("ABDE")
        .got(next("ABCDE", "ABDE", "AE"));
    rule("the leader is removed last, wherever it is in the list")
        .did("B leads A B C D; only A and D are wanted")
        .expect("ABD")
        .got(next("ABCD", "BACD", "AD"));
    rule("the plan is done when the members are the wanted ones, in any order")
        .did("A leads A B C; C, A and B are wanted")
        .expect("done")
        .got(next("ABC", "ABC", "CAB"));
  }

  @Test
  @SeeHint(3)
  void unreachableMember_staysIfItIsWanted() {
    rule("an unreachable member is not removed if it is wanted")
        .did("A leads A B C; B is unreachable; A, B, C and D are wanted")
        .expect("ABCD")
        .got(next("ABC", "AC", "ABCD"));
    rule("even removing an unreachable member needs a majority of the current configuration")
        .did("A leads A B C D; C and D are unreachable and unwanted")
        .expect("wait")
        .got(next("ABCD", "AB", "AB"));
  }

  @Test
  @SeeHint(4)
  void leader_withoutASuccessor_waits() {
    rule("if only the leader is left to remove and no wanted member is reachable, the plan waits")
        .did("A is the only member; no member is wanted")
        .expect("wait")
        .got(next("A", "A", ""));
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void canAgree_needsMoreThanHalf() {
    String all = "ABCDE";
    for (int size = 1; size <= all.length(); size++) {
      for (int reached = 0; reached <= size; reached++) {
        String members = all.substring(0, size);
        String alive = members.substring(size - reached);
        rule("a majority is more than half of the members")
            .did("members: " + members, "reachable: " + (alive.isEmpty() ? "none" : alive))
            .expect(reached >= size / 2 + 1)
            .got(QuorumLab.canAgree(members(members), members(alive)));
      }
    }
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void canAgree_countsMembersOnly() {
    rule("a reachable server that is not a member does not count")
        .did("members: ABC", "reachable: ADE")
        .expect(false)
        .got(QuorumLab.canAgree(members("ABC"), members("ADE")));
  }

  @Test
  @SeeHint(4)
  void orderOfWanted_choosesTheNewMemberAndTheSuccessor() {
    rule("new members join in the order of wanted")
        .did("A leads A B C; A, B, C, E and D are wanted")
        .expect("ABCE")
        .got(next("ABC", "ABC", "ABCED"));
    rule("leadership goes to the first reachable member in the order of wanted")
        .did("A leads A B C; C and B are wanted")
        .expect("C leads")
        .got(next("ABC", "ABC", "CB"));
  }

  @Test
  @SeeHint(3)
  void wantedMembersWithoutAMajority_areNotDone() {
    rule("without a reachable majority the result is Wait, even if nothing is left to change")
        .did("A leads A B C, which are the wanted members; B and C are unreachable")
        .expect("wait")
        .got(next("ABC", "A", "ABC"));
  }

  @Test
  @SeeHint(4)
  void orderOfMembers_choosesTheMemberToRemove_andIsKept() {
    String rule = "the first member that qualifies is removed, and the rest keep their order";
    rule(rule)
        .did("A leads D C B A, and alive lists them as A B C D; A and B are wanted")
        .expect("CBA")
        .got(next("DCBA", "ABCD", "AB"));
    rule(rule)
        .did("A leads E D C B A; E and D are unreachable; A, B and E are wanted")
        .expect("ECBA")
        .got(next("EDCBA", "ABC", "ABE"));
  }

  @Test
  @SeeHint(3)
  void stepWithoutAQuorum_waits_insteadOfTransferringLeadership() {
    rule("if the step that is due lacks a quorum, the result is Wait and not a later step")
        .did("A leads A B C D E; D and E are unreachable; C, D and E are wanted")
        .expect("wait")
        .got(next("ABCDE", "ABC", "CDE"));
    rule("a leadership transfer also needs a reachable majority of the current members")
        .did("A leads A B C D; C and D are unreachable; B, C and D are wanted")
        .expect("wait")
        .got(next("ABCD", "AB", "BCD"));
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void canAgree_ignoresOtherServers_forEveryGroupSize() {
    for (int size = 0; size <= 7; size++) {
      for (int reached = 0; reached <= size; reached++) {
        for (String outsiders : List.of("", "X", "XYZ")) {
          String members = "ABCDEFG".substring(0, size);
          String alive = outsiders + members.substring(0, reached);
          rule("more than half of the members must be reachable, and other servers do not count")
              .did("members: [" + members + "]", "reachable: [" + alive + "]")
              .expect(reached > size - reached)
              .got(QuorumLab.canAgree(members(members), members(alive)));
        }
      }
    }
  }

  @Test
  @SeeHint(4)
  void smallAndDegradedGroups_followTheSameOrder() {
    // Columns: members, alive with the leader first, wanted, the next step.
    String[][] rows = {
      {"A", "A", "A", "done"},
      {"A", "A", "B", "AB"},
      {"AB", "AB", "A", "A"},
      {"AB", "AB", "B", "B leads"},
      {"AB", "AB", "", "A"},
      {"AB", "A", "A", "wait"},
      {"AB", "A", "ABC", "wait"},
      {"AB", "BA", "DC", "ABD"},
      {"ABC", "AB", "ABC", "done"},
      {"ABC", "AB", "AB", "AB"},
      {"ABC", "AB", "", "AB"},
      {"ABC", "AB", "B", "AB"},
      {"ABC", "AB", "D", "AB"},
      {"ABC", "AB", "C", "wait"},
      {"ABC", "AB", "CD", "ABCD"},
      {"ABC", "AB", "ACD", "ABCD"},
      {"ABC", "ABC", "BCD", "ABCD"},
      {"ABC", "CAB", "B", "BC"},
      {"DCB", "BCD", "ABCD", "DCBA"},
      {"ABCD", "ABC", "ABD", "ABD"},
      {"ABCD", "ABC", "D", "ACD"},
      {"ABCD", "ABC", "DCB", "C leads"},
      {"ABCDE", "ABC", "ABCDE", "done"},
      {"ABCDE", "ABC", "EDCB", "C leads"},
      {"EDCBA", "ABC", "ABC", "DCBA"},
      {"ABCDEFG", "ABCD", "ABCDEFGH", "ABCDEFGH"},
    };
    for (String[] row : rows) {
      rule("unreachable unwanted members leave, new ones join, then the other unwanted ones leave, the leader last; each step needs a quorum")
          .did(
              "members: " + row[0],
              "reachable, the leader first: " + row[1],
              "wanted: [" + row[2] + "]")
          .expect(row[3])
          .got(next(row[0], row[1], row[2]));
    }
  }

  /// Members that differ only in their ports, one for each digit.
  private static List<Member> onOneHost(String digits) {
    return digits.chars().mapToObj(digit -> new Member("A", 7000 + digit - '0')).toList();
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void canAgree_distinguishesMembersOnOneHost() {
    for (String alive : List.of("1", "41", "31", "321")) {
      rule("servers on one host count separately, in any order")
          .did("members: " + onOneHost("123"), "reachable: " + onOneHost(alive))
          .expect(alive.startsWith("3"))
          .got(QuorumLab.canAgree(onOneHost("123"), onOneHost(alive)));
    }
  }

  @Test
  @SeeHint(4)
  void leader_isTheGivenMember_whereverAliveListsIt() {
    List<Member> all = onOneHost("123");
    Member leader = onOneHost("2").getFirst();
    String did = "the second of " + all + " leads, and alive lists them in that order";
    rule("an unwanted follower is removed before the leader")
        .did(did, "only the third is wanted")
        .expect(new MemberPlan.Step.Change(onOneHost("23")))
        .got(MemberPlan.next(all, all, onOneHost("3"), leader));
    rule("an unwanted leader transfers leadership to the first reachable wanted member")
        .did(did, "the first and the third are wanted")
        .expect(new MemberPlan.Step.HandOver(all.getFirst()))
        .got(MemberPlan.next(all, all, onOneHost("13"), leader));
  }
}
