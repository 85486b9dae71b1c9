package dev.rediscover.tools.worker;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// Warms up a worker that watch mode has started ahead of the next save.
@NullMarked
final class Rehearsal {
  /// Running it loads JUnit.
  static final class Empty {
    @Test
    void runs() {}
  }

  private Rehearsal() {}

  /// Loads JUnit, but no class of the module, because the next save changes those.
  static void run() {
    List<String> test = List.of(Empty.class.getName() + "#runs");
    new TestRun(Rehearsal.class.getClassLoader(), test).run(_ -> {}, _ -> {});
  }
}
