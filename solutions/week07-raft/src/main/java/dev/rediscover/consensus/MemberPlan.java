package dev.rediscover.consensus;

import java.util.ArrayList;
import java.util.List;

/// Plans the reconfiguration of a running Raft group as single-server changes, each of which leaves
/// a reachable majority.
///
/// It is stateless: the leader asks for a step, performs it and asks again, so a new leader
/// continues from whatever configuration it finds.
///
/// Thread: any.
public final class MemberPlan {
  /// What to do next.
  public sealed interface Step {
    /// A new configuration, with one member more or one fewer than the current one.
    record Change(List<Member> members) implements Step {}

    /// A leadership transfer, which precedes the removal of the leader.
    record HandOver(Member to) implements Step {}

    /// No step is safe now, because too few members are reachable.
    record Wait() implements Step {}

    /// The configuration is the target configuration.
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
    // exercise 8.8 begin: choose the next safe reconfiguration step
    List<Member> unwanted = without(members, wanted);
    List<Member> dead = without(unwanted, alive);
    List<Member> missing = without(wanted, members);
    List<Member> others = without(unwanted, List.of(leader));
    if (!canAgree(members, alive)) {
      return new Step.Wait();
    }
    if (!dead.isEmpty()) {
      return change(without(members, List.of(dead.getFirst())), alive);
    }
    if (!missing.isEmpty()) {
      return change(with(members, missing.getFirst()), with(alive, missing.getFirst()));
    }
    if (!others.isEmpty()) {
      return change(without(members, List.of(others.getFirst())), alive);
    }
    return unwanted.isEmpty() ? new Step.Done() : transferToFirst(wanted, alive);
    // exercise 8.8 end
  }

  /// A change to `next`, or `Wait` if `next` would have no reachable majority.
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
    // exercise 8.8 begin: is a majority of these members reachable?
    long reached = members.stream().filter(alive::contains).count();
    return 2 * reached > members.size();
    // exercise 8.8 end
  }

  /// The elements of `all` that are not in `others`, in order.
  private static List<Member> without(List<Member> all, List<Member> others) {
    return all.stream().filter(member -> !others.contains(member)).toList();
  }

  private static List<Member> with(List<Member> members, Member more) {
    var all = new ArrayList<>(members);
    all.add(more);
    return List.copyOf(all);
  }
}
