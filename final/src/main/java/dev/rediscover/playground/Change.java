package dev.rediscover.playground;

import dev.rediscover.web.ClusterModel;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// An action that takes a while: adding a node, removing one, or moving a slot. It ends as done,
/// undone or unfinished, and its work can be repeated from any point.
///
/// @param guard throws a [Refusal] once a fault keeps the work from finishing
/// @param work is interrupted when that happens, and waits for nodes that are only slow
/// @param finish runs after the work has succeeded, and is not interrupted
/// @param abort runs after it has failed, and is not interrupted
@NullMarked
record Change(Guard guard, Step work, Step finish, Abort abort) {
  interface Guard {
    void check(ClusterModel model);
  }

  interface Step {
    void run() throws IOException;
  }

  interface Abort {
    /// Undoes the change if that is safe.
    Outcome run() throws IOException;
  }

  /// What has become of a failed change, and what the user can do about it.
  record Outcome(String state, String advice) {
    static Outcome undone(String change) {
      return new Outcome(change + " was undone.", "");
    }

    static Outcome unfinished(String change, String advice) {
      return new Outcome(change + " is unfinished.", advice);
    }

    String tell(String reason) {
      return String.join(" ", state, reason, advice).strip();
    }
  }
}
