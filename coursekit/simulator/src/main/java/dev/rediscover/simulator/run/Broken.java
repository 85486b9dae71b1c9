package dev.rediscover.simulator.run;

import dev.rediscover.simulator.Violation;

/// What was broken in a run.
///
/// @param thrown what a node threw, or null
public record Broken(String rule, Violation violation, Throwable thrown) {
  /// The rule that every scenario has.
  public static final String NO_THROW = "a node must not throw an exception, whatever faults occur";

  /// The other one.
  public static final String NO_STORM = "nodes must not exchange messages endlessly (livelock)";
}
