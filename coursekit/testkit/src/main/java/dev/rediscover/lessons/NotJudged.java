package dev.rediscover.lessons;

import org.jspecify.annotations.NullMarked;
import org.opentest4j.TestAbortedException;

/// Ends a check that the machine kept from judging. It is neither a pass nor a failure.
@NullMarked
public final class NotJudged extends TestAbortedException {
  private static final long serialVersionUID = 1;

  /// For a machine that was too busy.
  ///
  /// @param reason what the check could not observe
  public NotJudged(String reason) {
    super(reason);
  }

  /// The message is the reason, which is one line, and below it the remedy.
  public NotJudged(String reason, String remedy) {
    super(reason + "\n" + remedy);
  }
}
