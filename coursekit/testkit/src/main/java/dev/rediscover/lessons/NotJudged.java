package dev.rediscover.lessons;

import org.jspecify.annotations.NullMarked;
import org.opentest4j.TestAbortedException;

/// Ends a check that a busy machine kept from judging. It is neither a pass nor a failure.
@NullMarked
public final class NotJudged extends TestAbortedException {
  private static final long serialVersionUID = 1;

  /// @param reason what the check could not observe
  public NotJudged(String reason) {
    super(reason);
  }
}
