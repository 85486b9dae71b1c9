package dev.rediscover.simulator;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How the trace viewer shows a scenario's nodes and messages. It is called only for a run that is
/// drawn, and must not change the run.
@NullMarked
public interface Display {
  /// The state of a node that is up.
  default NodeView view(World world, int node) {
    return new NodeView("up", "", List.of());
  }

  /// Explains the cells and their colors, in a sentence or two.
  default String legend() {
    return "";
  }

  /// Whether positions are log indexes, each with a numbered column. Otherwise the axis is scaled
  /// to the window.
  default boolean isLog() {
    return false;
  }

  /// Whether the logs are inferred from messages, so that an entry can leave a view although its
  /// node has not deleted it.
  default boolean isLogInferred() {
    return false;
  }

  /// The log index at which the invariant was violated, or 0.
  default long violatedIndex() {
    return 0;
  }

  /// The text of a message whose class cannot implement [Shown], or null for the default text.
  default @Nullable String text(Object message) {
    return null;
  }

  /// Whether the steps that send and receive a message are shown even if they change no view.
  default boolean isNotable(Object message) {
    return false;
  }
}
