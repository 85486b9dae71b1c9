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

  /// What has become of a message. One that reaches a node that is down counts as delivered,
  /// because it has a step of its own.
  enum Fate {
    PENDING,
    DELIVERED,
    LOST
  }

  /// A message that a step sends. A later step decides its fate.
  static final class Message {
    /// The index of the row that describes it.
    final int row;

    final int to;
    Fate fate = Fate.PENDING;

    Message(int row, int to) {
      this.row = row;
      this.to = to;
    }
  }

  final int id;
  final List<Message> messages = new ArrayList<>();
  final List<Row> rows = new ArrayList<>();

  /// The new state of each node that this step changed.
  final SortedMap<Integer, NodeView> views = new TreeMap<>();

  long time;

  /// The ID of the step that sent the message received here, or 0.
  int cause;

  /// The row of that step that describes the message, or -1.
  int causeRow = -1;

  /// Whether the step sends or receives a message that the display always shows.
  boolean hasNotableMessage;

  TraceStep(int id) {
    this.id = id;
  }

  /// Whether the step involves no visible change, fault, client or notable message.
  boolean isRoutine() {
    return views.isEmpty()
        && !hasNotableMessage
        && rows.stream().noneMatch(row -> row.kind().isLandmark());
  }
}
