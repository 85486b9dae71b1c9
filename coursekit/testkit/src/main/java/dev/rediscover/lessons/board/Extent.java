package dev.rediscover.lessons.board;

import org.jspecify.annotations.NullMarked;

/// The size of an exercise or step.
///
/// @param checks how many test methods it has
/// @param points what it is worth
@NullMarked
record Extent(int checks, int points) {
  Extent plus(int morePoints) {
    return new Extent(checks + 1, Math.max(points, morePoints));
  }
}
