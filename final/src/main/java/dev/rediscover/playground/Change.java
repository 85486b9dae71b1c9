package dev.rediscover.playground;

import dev.rediscover.web.ClusterModel;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// An action that takes a while: adding a node, removing one, or moving a slot.
///
/// @param guard throws a [Refusal] once a fault keeps the work from finishing
/// @param work is interrupted when that happens
/// @param end runs afterwards in any case, and is not interrupted
@NullMarked
record Change(Guard guard, Work work, End end) {
  interface Guard {
    void check(ClusterModel model);
  }

  interface Work {
    void run() throws IOException;
  }

  interface End {
    void run(boolean hasSucceeded) throws IOException;
  }
}
