package dev.rediscover.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Looks for an order of the commands on one key that explains all answers: the algorithm of Wing and Gong, with Lowe's
/// memory of where it has been.
///
/// It goes forward one answer at a time. Next can be whatever was asked before the first answer that is still to be
/// explained; if the model would have answered otherwise, it's something else's turn. Three things keep it short:
///
/// - A read that fits is taken at once, and nothing else is tried there.
/// - Commands without an answer only happen right before an answer that needs them, and are tried when nothing else
///   gets on.
/// - Where it has been before with the same value, and at least as many of those left, it doesn't go again.
///
/// Thread: one.
final class OrderSearch<S> {
  /// A command that can be next.
  ///
  /// @param unanswered those that happen right before it
  /// @param value the key's after it
  private record Move<S>(int which, BitSet unanswered, S value) {}

  /// A place on the way, and how one can go on from there.
  private static final class Place<S> {
    private final Move<S> from;
    private final Detours<S> detours;
    private List<Move<S>> moves = List.of();
    private int tried;
    private boolean isForced;

    private Place(Move<S> from, Detours<S> detours) {
      this.from = from;
      this.detours = detours;
    }
  }

  private final Model<S> model;
  private final List<Operation> answered;
  private final Unanswered unanswered;
  private final BitSet done = new BitSet();
  private final BitSet used = new BitSet();
  private final Visited visited = new Visited();

  /// The command that was answered last. It's never taken for good, so that all its other answers are seen.
  private final int last;

  /// What the last answer could have been, where it was tried in vain behind all others.
  private final Set<String> possible = new TreeSet<>();

  private long explained;

  OrderSearch(Model<S> model, List<Operation> operations) {
    this.model = model;
    List<Operation> sorted =
        operations.stream().sorted(Comparator.comparingLong(Operation::from)).toList();
    answered = sorted.stream().filter(Operation::isAnswered).toList();
    unanswered = new Unanswered(sorted.stream().filter(one -> !one.isAnswered()).toList());
    int latest = -1;
    for (int i = 0; i < answered.size(); i++) {
      latest = latest < 0 || answered.get(i).to() > answered.get(latest).to() ? i : latest;
    }
    last = latest;
  }

  /// Whether there is such an order. To be called once.
  boolean succeeds() {
    Deque<Place<S>> way = new ArrayDeque<>();
    way.push(place(null, model.first()));
    while (!way.isEmpty()) {
      if (done.nextClearBit(0) == answered.size()) {
        return true;
      }
      Place<S> here = way.peek();
      Move<S> move = next(here);
      if (move == null) {
        way.pop();
        takeBack(here.from);
        continue;
      }
      done.set(move.which());
      used.or(move.unanswered());
      if (visited.isNew(done, used, move.value())) {
        way.push(place(move, move.value()));
      } else {
        takeBack(move);
      }
    }
    return false;
  }

  private Place<S> place(Move<S> from, S value) {
    return new Place<>(from, new Detours<>(model, unanswered, value));
  }

  private void takeBack(Move<S> move) {
    if (move != null) {
      done.clear(move.which());
      used.andNot(move.unanswered());
    }
  }

  /// The next move to try, or null.
  private Move<S> next(Place<S> here) {
    while (here.tried == here.moves.size()) {
      if (here.isForced || !here.detours.hasNext()) {
        return null;
      }
      here.tried = 0;
      here.moves = moves(here);
    }
    return here.moves.get(here.tried++);
  }

  /// The moves after the next detours; the first of them is none.
  private List<Move<S>> moves(Place<S> here) {
    List<Integer> candidates = new ArrayList<>();
    long firstAnswer = Operation.NEVER;
    for (int i = done.nextClearBit(0);
        i < answered.size() && answered.get(i).from() < firstAnswer;
        i = done.nextClearBit(i + 1)) {
      firstAnswer = Math.min(firstAnswer, answered.get(i).to());
      candidates.add(i);
    }
    explained = Math.max(explained, firstAnswer);
    List<Move<S>> moves = new ArrayList<>();
    for (Detours.Detour<S> detour : here.detours.next(used, firstAnswer)) {
      for (int i : candidates) {
        Operation operation = answered.get(i);
        Model.Step<S> step = model.run(detour.value(), operation.command());
        if (step.answer().equals(operation.answer())) {
          moves.add(new Move<>(i, detour.unanswered(), step.value()));
          if (i != last
              && detour.unanswered().isEmpty()
              && model.isRead(operation.command(), operation.answer())) {
            here.isForced = true;
            return List.of(moves.getLast());
          }
        } else if (i == last && candidates.size() == 1 && detour.unanswered().cardinality() <= 1) {
          possible.add(step.answer());
        }
      }
    }
    return moves;
  }

  /// What the last answer could have been, as far as that was seen on a search in vain.
  Set<String> possible() {
    return possible;
  }

  /// All that was answered before this moment has an order.
  long explained() {
    return explained;
  }
}
