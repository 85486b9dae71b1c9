package dev.rediscover.acceptance.checkpoints;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Collects failed checks, because a walk is too slow to repeat for each of them.
final class Findings {
  interface Check {
    void run() throws IOException;
  }

  private final List<String> failures = new ArrayList<>();

  /// Returns whether the check passed.
  boolean check(String where, Check check) throws IOException {
    try {
      check.run();
      return true;
    } catch (AssertionError e) {
      failures.add(where + ": " + e.getMessage());
      return false;
    }
  }

  void requireNone() {
    if (!failures.isEmpty()) {
      throw new AssertionError(String.join("\n\n", failures));
    }
  }
}
