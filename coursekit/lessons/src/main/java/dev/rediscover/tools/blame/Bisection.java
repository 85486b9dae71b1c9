package dev.rediscover.tools.blame;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Shrinks a set of substitutions that makes a check pass. The result is always a set with which
/// the check has passed.
///
/// @param passes runs the check with a set substituted
@NullMarked
record Bisection<T>(Predicate<List<T>> passes) {
  List<T> smallest(List<T> passing) {
    List<T> found = shrink(List.of(), passing);
    // Methods that share a field of the learner's fail when they are separated. Bisection then
    // keeps them all, even if the mistakes are in other methods.
    Stream<List<T>> pairs =
        found.stream()
            .flatMap(a -> found.stream().takeWhile(b -> !b.equals(a)).map(b -> List.of(b, a)));
    return Stream.concat(found.stream().map(List::of), pairs)
        .filter(subset -> subset.size() < found.size() && passes.test(subset))
        .findFirst()
        .orElse(found);
  }

  /// The candidates that are needed in addition to `kept`.
  private List<T> shrink(List<T> kept, List<T> candidates) {
    if (candidates.size() < 2) {
      return candidates;
    }
    List<T> left = candidates.subList(0, candidates.size() / 2);
    List<T> right = candidates.subList(left.size(), candidates.size());
    for (List<T> half : List.of(left, right)) {
      if (passes.test(join(kept, half))) {
        return shrink(kept, half);
      }
    }
    List<T> ofLeft = shrink(join(kept, right), left);
    return join(ofLeft, shrink(join(kept, ofLeft), right));
  }

  private List<T> join(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
