package dev.rediscover.server.migration;

import org.jspecify.annotations.NullMarked;

/// Slows the writers of migrating slots when the target's lag does not shrink. They may then add
/// one write for every two that the target applies, so the lag falls until the handover can begin.
///
/// Thread: engine.
@NullMarked
final class WriteThrottle {
  /// The lag must fall by one part in this many between two ticks.
  private static final int SHRINK_DIVISOR = 20;

  private final long maxWaitMillis;
  private long sent;
  private long applied;
  private long appliedAtTick;
  private long lagAtTick = Long.MAX_VALUE;
  private long progressMillis;
  private boolean isOn;

  /// The applied writes minus twice the sent writes, since the throttle came on.
  private long credit;

  /// Creates a throttle that turns off if the target applies nothing for `maxWaitMillis`.
  WriteThrottle(long maxWaitMillis) {
    this.maxWaitMillis = maxWaitMillis;
  }

  void onSent() {
    sent++;
    credit -= 2;
  }

  void onApplied(long total) {
    credit += total - applied;
    applied = total;
  }

  void tick(long nowMillis) {
    long lag = sent - applied;
    if (applied > appliedAtTick) {
      progressMillis = nowMillis;
      if (!isOn && lag >= lagAtTick - lagAtTick / SHRINK_DIVISOR) {
        isOn = true;
        credit = 0;
      }
    } else if (nowMillis - progressMillis > maxWaitMillis) {
      isOn = false;
    }
    appliedAtTick = applied;
    lagAtTick = lag;
  }

  /// Returns whether writes must wait now.
  boolean holdsWrites() {
    return isOn && credit < 0;
  }
}
