package dev.rediscover.prediction;

import dev.rediscover.consensus.LeaderSpread;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.MemberPlan;
import dev.rediscover.net.LocalClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Your predictions for week 8. Each question is on its own page, and its method returns your
/// answer as a string. Work it out before you run anything.
///
/// Exercises 8.21, 8.22 and 8.23.
public final class AgreementPredictions {
  private AgreementPredictions() {}

  /// Exercise 8.21: the replies to the four INCRs, such as `1 2 3 4`.
  public static String clocks() {
    // exercise 8.21 begin: return your four numbers
    var client = new LocalClient();
    long start = client.nowMillis();
    client.ask("SET hits 5 PX 3000");
    var answers = new StringJoiner(" ");
    for (int at : new int[] {2_900, 1_200, 3_100, 2_950}) {
      client.pass(start + at - client.nowMillis());
      answers.add(client.ask("INCR hits").substring(1));
    }
    return answers.toString();
    // exercise 8.21 end
  }

  /// Exercise 8.22: the steps of the plan, such as `+4 -3 >2 -1`.
  public static String plan() {
    // exercise 8.22 begin: return the steps
    List<Member> members = members(1, 2, 3);
    List<Member> wanted = members(2, 4, 5);
    List<Member> alive = new ArrayList<>(members(1, 2, 4, 5));
    Member leader = members.getFirst();
    var steps = new StringJoiner(" ");
    MemberPlan.Step step = MemberPlan.next(members, alive, wanted, leader);
    while (!(step instanceof MemberPlan.Step.Done)) {
      if (step instanceof MemberPlan.Step.Change(List<Member> next)) {
        steps.add(difference(members, next));
        members = next;
      } else if (step instanceof MemberPlan.Step.HandOver(Member to)) {
        steps.add(">" + to.port());
        leader = to;
      } else {
        return steps.add("wait").toString();
      }
      step = MemberPlan.next(members, alive, wanted, leader);
    }
    return steps.toString();
    // exercise 8.22 end
  }

  // solution 8.22 begin
  private static List<Member> members(int... ports) {
    return Arrays.stream(ports).mapToObj(port -> new Member("node", port)).toList();
  }

  private static String difference(List<Member> before, List<Member> after) {
    return Stream.concat(
            after.stream().filter(member -> !before.contains(member)).map(one -> "+" + one.port()),
            before.stream().filter(member -> !after.contains(member)).map(one -> "-" + one.port()))
        .collect(Collectors.joining(" "));
  }

  // solution 8.22 end

  /// Exercise 8.23: the leadership transfers as group and new leader, such as `2b 5c`.
  public static String leaders() {
    // exercise 8.23 begin: return the transfers
    var a = new Member("a", 1);
    var b = new Member("b", 1);
    var c = new Member("c", 1);
    List<LeaderSpread.Group> groups =
        new ArrayList<>(
            List.of(
                new LeaderSpread.Group(1, a, List.of(b)),
                new LeaderSpread.Group(2, a, List.of(b, c)),
                new LeaderSpread.Group(3, a, List.of(c)),
                new LeaderSpread.Group(4, a, List.of(b, c)),
                new LeaderSpread.Group(5, b, List.of(a, c))));
    var moves = new StringJoiner(" ");
    for (LeaderSpread.Move move = LeaderSpread.next(groups);
        move != null;
        move = LeaderSpread.next(groups)) {
      moves.add(move.group() + move.to().host());
      LeaderSpread.Group old = groups.get(move.group() - 1);
      List<Member> others = new ArrayList<>(old.others());
      others.remove(move.to());
      others.add(old.leader());
      groups.set(move.group() - 1, new LeaderSpread.Group(move.group(), move.to(), others));
    }
    return moves.toString();
    // exercise 8.23 end
  }
}
