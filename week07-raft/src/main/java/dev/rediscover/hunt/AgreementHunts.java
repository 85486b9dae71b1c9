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
    throw new UnsupportedOperationException(
        "exercise 8.31: assert which step MemberPlan.next may take");
  }

  /// Exercise 8.32: a test that exposes servers that compute different placements.
  public static void order() {
    List<Member> servers = Member.parse("a:1 b:1 c:1 d:1 e:1");
    throw new UnsupportedOperationException(
        "exercise 8.32: assert that two servers compute the same placement");
  }

  /// Exercise 8.33: a test that exposes endless leadership transfers.
  public static void rest() {
    Member a = new Member("a", 1);
    Member b = new Member("b", 1);
    throw new UnsupportedOperationException(
        "exercise 8.33: assert when LeaderSpread.next proposes no transfer");
  }
}
