package dev.rediscover.quiz;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The questions on a replicated store.
@NullMarked
final class Week8 {
  static final List<Generator> GENERATORS = List.of();
}
