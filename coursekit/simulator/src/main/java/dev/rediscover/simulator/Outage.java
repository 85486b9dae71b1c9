package dev.rediscover.simulator;

import org.jspecify.annotations.NullMarked;

/// A fault that a scenario plans itself, because random faults would rarely or never produce it.
/// Times are in microseconds.
@NullMarked
public sealed interface Outage {
  /// The node crashes and never restarts. Plan it within [Scenario#calmTime], because it has no
  /// effect on a node that a random fault has already stopped.
  record Permanent(int node, long at) implements Outage {}

  /// The node's process stalls, and afterwards handles everything that has arrived meanwhile.
  record Pause(int node, long at, long until) implements Outage {}
}
