package dev.rediscover.tools.finale;

import org.jspecify.annotations.NullMarked;

/// The result of a finale.
@NullMarked
public enum Verdict {
  PASSED(0),
  FAILED(1),
  NOT_JUDGED(2);

  private final int status;

  Verdict(int status) {
    this.status = status;
  }

  /// The command's exit status.
  public int status() {
    return status;
  }
}
