package dev.rediscover.tools.cli;

import org.jspecify.annotations.NullMarked;

/// A request that cannot be carried out. The learner sees only the message.
@NullMarked
final class UsageError extends RuntimeException {
  private static final long serialVersionUID = 1;

  UsageError(String... lines) {
    super(String.join("\n", lines));
  }
}
