package dev.rediscover.hunt;

import dev.rediscover.consensus.GroupMap;
import dev.rediscover.consensus.LeaderSpread;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.MemberPlan;
import java.util.List;

/// Your tests for the bugs of week 8. Each bug hunt's page has the report.
///
/// State what must hold with `assert`, which is always enabled here:
/// `assert step instanceof MemberPlan.Step.Done : step;`. A test runs against the reference and a
/// faulty version of [MemberPlan], [GroupMap] or [LeaderSpread], never against your own.
///
/// Exercises 8.31, 8.32 and 8.33.
public final class AgreementHunts {
  private AgreementHunts() {}

  /// Exercise 8.31: a test that exposes a reconfiguration step without a quorum.
  public static void stuck() {
    List<Member> all = Member.parse("a:1 b:1 c:1 d:1");
    // exercise 8.31 begin: assert which step MemberPlan.next may take
    List<Member> alive = all.subList(0, 2);
    MemberPlan.Step step = MemberPlan.next(all, alive, alive, all.getFirst());
    assert step instanceof MemberPlan.Step.Wait : "two of four cannot commit " + step;
    // exercise 8.31 end
  }

  /// Exercise 8.32: a test that exposes servers that compute different placements.
  public static void order() {
    List<Member> servers = Member.parse("a:1 b:1 c:1 d:1 e:1");
    // exercise 8.32 begin: assert that two servers compute the same placement
    List<Member> here = GroupMap.members(3, servers, 3);
    List<Member> there = GroupMap.members(3, servers.reversed(), 3);
    assert here.equals(there) : here + " or " + there;
    // exercise 8.32 end
  }

  /// Exercise 8.33: a test that exposes endless leadership transfers.
  public static void rest() {
    Member a = new Member("a", 1);
    Member b = new Member("b", 1);
    // exercise 8.33 begin: assert when LeaderSpread.next proposes no transfer
    List<LeaderSpread.Group> groups =
        List.of(
            new LeaderSpread.Group(1, a, List.of(b)),
            new LeaderSpread.Group(2, a, List.of(b)),
            new LeaderSpread.Group(3, b, List.of(a)));
    LeaderSpread.Move move = LeaderSpread.next(groups);
    assert move == null : "two and one is balanced, but it proposes " + move;
    // exercise 8.33 end
  }
}
