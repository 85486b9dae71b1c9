package dev.rediscover.tools.finale;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The timing of a finale. Every pace runs the same faults and the same checks.
///
/// @param dwell how long each state lasts at least, so that a viewer of the page can follow
/// @param attempts how often a busy machine may spoil a wait or a fault before the run ends
@NullMarked
public record Pace(Duration dwell, int attempts) {
  public static final Pace FULL = new Pace(Duration.ofSeconds(1), 3);
}
