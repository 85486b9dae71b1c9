package dev.rediscover.simulator.trace;

import dev.rediscover.simulator.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// One event of a run with its consequences: the unit by which the viewer moves.
@NullMarked
final class TraceStep {
  /// The event, or one of its consequences.
  ///
  /// @param node the subject of the text, or -1 for the whole cluster
  record Row(int node, Trace.Kind kind, String text) {
    String sentence() {
      return node < 0 ? text : "node " + node + " " + text;
    }
  }

  final int id;
  final List<Row> rows = new ArrayList<>();

  /// The new state of each node that this step changed.
  final SortedMap<Integer, NodeView> views = new TreeMap<>();

  long time;

  /// The ID of the step that sent the message received here, or 0.
  int cause;

  TraceStep(int id) {
    this.id = id;
  }

  /// Whether the step changes no visible state and injects no fault, like most heartbeats.
  boolean isRoutine() {
    return views.isEmpty() && rows.stream().noneMatch(row -> row.kind().isLandmark());
  }
}
