package dev.rediscover.simulator.schedule;

import dev.rediscover.simulator.FastForward;
import dev.rediscover.simulator.Time;
import dev.rediscover.simulator.trace.Show;

/// A client will ask a node for something.
public record PlannedRequest(long at, int node, Object command) implements Step {
  @Override
  public String text() {
    if (command instanceof FastForward fault) {
      return Time.text(at) + "  node " + node + " " + fault.shown();
    }
    return Time.text(at) + "  a client asks node " + node + ": " + Show.text(command);
  }
}
