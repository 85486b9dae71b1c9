package dev.rediscover.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// What a value can become by commands without an answer: first by none, then by one, then by two ... Of two ways to the
/// same value only the one that takes less is of use.
///
/// Thread: one.
final class Detours<S> {
  /// @param unanswered the commands that happen
  /// @param value what comes of it
  record Detour<S>(BitSet unanswered, S value) {}

  private final Model<S> model;
  private final Unanswered commands;
  private final Map<S, List<BitSet>> known = new HashMap<>(2);
  private List<Detour<S>> last;

  Detours(Model<S> model, Unanswered commands, S value) {
    this.model = model;
    this.commands = commands;
    last = List.of(new Detour<>(new BitSet(0), value));
  }

  /// Whether there may be more.
  boolean hasNext() {
    return !last.isEmpty();
  }

  /// The next longer ones.
  ///
  /// @param used commands that have happened before
  /// @param before when all of them must have been asked
  List<Detour<S>> next(BitSet used, long before) {
    if (known.isEmpty()) {
      known.put(last.getFirst().value(), List.of(last.getFirst().unanswered()));
      return last;
    }
    List<Detour<S>> longer = new ArrayList<>();
    for (Detour<S> detour : last) {
      BitSet all = (BitSet) used.clone();
      all.or(detour.unanswered());
      for (int i = commands.next(0, all, before); i >= 0; i = commands.next(i + 1, all, before)) {
        S value = model.run(detour.value(), commands.command(i)).value();
        BitSet taken = (BitSet) detour.unanswered().clone();
        taken.set(i);
        if (!Objects.equals(value, detour.value()) && isNew(value, taken)) {
          longer.add(new Detour<>(taken, value));
        }
      }
    }
    last = longer;
    return longer;
  }

  private boolean isNew(S value, BitSet taken) {
    List<BitSet> ways = known.computeIfAbsent(value, _ -> new ArrayList<>());
    if (Visited.isCovered(taken, ways)) {
      return false;
    }
    ways.add(taken);
    return true;
  }
}
