package dev.rediscover.consensus;

import java.util.ArrayList;
import java.util.List;

/// How a group gets other members while it serves: in steps, each of which leaves a group that can go on.
///
/// It remembers nothing. Whoever leads asks for the next step, does it, and asks again: so a new leader can go on where
/// the old one was.
///
/// Thread: any.
public final class MemberPlan {
  /// What to do next.
  public sealed interface Step {
    /// These are the members from now on: one more than before, or one fewer.
    record Change(List<Member> members) implements Step {}

    /// Another member is to lead, since the leader is to go.
    record HandOver(Member to) implements Step {}

    /// No step is safe at the moment: too few members can be reached.
    record Wait() implements Step {}

    /// The members are those that were wanted.
    record Done() implements Step {}
  }

  private MemberPlan() {}

  /// Exercise 8.8: the next step toward `wanted`. Unreachable unwanted members leave first, then
  /// new members join, then the other unwanted members leave, the leader last. A step needs a
  /// reachable majority both before and after it.
  ///
  /// @param members the current configuration
  /// @param alive which of them the leader can reach, itself included
  /// @param wanted the target configuration
  /// @param leader the current leader
  public static Step next(
      List<Member> members, List<Member> alive, List<Member> wanted, Member leader) {
    throw new UnsupportedOperationException(
        "exercise 8.8: choose the next safe reconfiguration step");
  }

  /// That change, if the group can go on afterwards.
  private static Step change(List<Member> next, List<Member> alive) {
    return canAgree(next, alive) ? new Step.Change(next) : new Step.Wait();
  }

  /// A leadership transfer to the first reachable candidate, or `Wait` if there is none.
  private static Step transferToFirst(List<Member> candidates, List<Member> alive) {
    return candidates.stream()
        .filter(alive::contains)
        .findFirst()
        .<Step>map(Step.HandOver::new)
        .orElse(new Step.Wait());
  }

  /// Exercise 8.8: whether more than half of `members` are in `alive`.
  private static boolean canAgree(List<Member> members, List<Member> alive) {
    throw new UnsupportedOperationException(
        "exercise 8.8: is a majority of these members reachable?");
  }

  /// The first ones that are not among the others, in their order.
  private static List<Member> without(List<Member> all, List<Member> others) {
    return all.stream().filter(member -> !others.contains(member)).toList();
  }

  private static List<Member> with(List<Member> members, Member more) {
    var all = new ArrayList<>(members);
    all.add(more);
    return List.copyOf(all);
  }
}
