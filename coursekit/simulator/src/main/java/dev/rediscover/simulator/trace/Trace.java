package dev.rediscover.simulator.trace;

import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.FastForward;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.NodeView;
import dev.rediscover.simulator.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The steps of one run, for the viewer. A run that is only checked has no trace.
///
/// A long run keeps at most [#STEPS_MAX] steps. Old routine steps are dropped first.
public final class Trace {
  static final int STEPS_MAX = 4_000;

  /// The last steps are never dropped.
  private static final int RECENT = 500;

  /// The role of a node that is not running.
  static final String DOWN = "down";

  /// What a row is about.
  public enum Kind {
    START,
    ARRIVAL,
    TIMER,
    REQUEST,
    REPLY,
    SENT,
    DISK,
    FAULT,
    HEALED,
    DOWN,
    LOST,
    END;

    boolean isLandmark() {
      return switch (this) {
        case START, REQUEST, REPLY, FAULT, HEALED, DOWN, END -> true;
        case ARRIVAL, TIMER, SENT, DISK, LOST -> false;
      };
    }
  }

  /// A fault that lasts for some time, with a bit for each node that it cuts off or pauses.
  record Period(long from, long until, String text, long isolated) {}

  /// A message in flight: its sender, and the step that sent it. The message is null if a
  /// connection is opened, refused or reset.
  private record Arrow(int from, int step, TraceStep.Message message) {}

  private final Display display;
  private final List<TraceStep> steps = new ArrayList<>();
  private final List<Arrow> arrows = new ArrayList<>();
  private final List<Period> periods = new ArrayList<>();
  private final Map<Integer, NodeView> views = new HashMap<>();
  private TraceStep step = new TraceStep(1);
  private int omitted;
  private long now;

  public Trace(Display display) {
    this.display = display;
  }

  public void now(long time) {
    now = time;
  }

  public void row(int node, Kind kind, String text) {
    step.rows.add(new TraceStep.Row(node, kind, text));
  }

  public void fault(int node, String text) {
    row(node, Kind.FAULT, text);
  }

  /// Records a fault that is in effect from now on.
  ///
  /// @param isolated a bit for each node that it cuts off or pauses
  public void lasts(long until, String text, long isolated) {
    periods.add(new Period(now, until, text, isolated));
  }

  /// A node takes an event.
  public void event(int node, Machine machine, Event event, int arrow) {
    switch (event) {
      case Event.Started() -> row(node, Kind.START, "starts");
      case Event.Message(int from, Object content) ->
          arrived(arrow, node, Kind.ARRIVAL, "receives " + message(content));
      case Event.Opened(int id, int peer, boolean isMine) ->
          row(node, Kind.ARRIVAL, (isMine ? "is connected to node " : "accepts node ") + peer);
      case Event.Received(int id, Object content) ->
          arrived(arrow, node, Kind.ARRIVAL, "receives " + message(content));
      case Event.Closed(int id) -> arrived(arrow, node, Kind.ARRIVAL, "gets a disconnect");
      case Event.Timer(int id) -> row(node, Kind.TIMER, "wakes up: " + machine.timerName(id));
      case Event.Request(long _, FastForward fault) -> row(node, Kind.FAULT, fault.shown());
      case Event.Request(long id, Object command) ->
          row(node, Kind.REQUEST, "receives a client request: " + text(command));
      case Event.DiskDone(long token, java.io.IOException failure) ->
          row(
              node,
              failure == null ? Kind.DISK : Kind.FAULT,
              failure == null ? "completes a disk write" : "fails a disk write: " + failure);
    }
  }

  /// A node sends a message, or closes a connection if the content is null.
  ///
  /// @return the number of its arrow
  public int sent(int from, int to, Object content) {
    String what = content == null ? "closes its connection" : "sends " + message(content);
    var message = new TraceStep.Message(step.rows.size(), to);
    step.messages.add(message);
    row(from, Kind.SENT, what + " to node " + to);
    arrows.add(new Arrow(from, step.id, message));
    return arrows.size();
  }

  /// Links a later arrival to the current step.
  ///
  /// @return the number of the arrow, from 1
  public int arrow(int from) {
    arrows.add(new Arrow(from, step.id, null));
    return arrows.size();
  }

  /// The network drops the message that was just sent.
  public void lost(String why) {
    TraceStep.Row sent = step.rows.removeLast();
    row(sent.node(), Kind.LOST, sent.text() + " (lost: " + why + ")");
    step.messages.getLast().fate = TraceStep.Fate.LOST;
  }

  /// A message is lost because its connection has ended.
  public void discarded(int arrow) {
    arrows.get(arrow - 1).message().fate = TraceStep.Fate.LOST;
  }

  /// A message arrives at a node that is down.
  public void missed(int arrow, int node, Object content) {
    arrived(arrow, node, Kind.LOST, "is down and misses " + message(content));
  }

  private void arrived(int arrow, int node, Kind kind, String text) {
    if (arrow == 0) {
      row(node, kind, text);
      return;
    }
    Arrow origin = arrows.get(arrow - 1);
    step.cause = origin.step();
    if (origin.message() != null) {
      origin.message().fate = TraceStep.Fate.DELIVERED;
      step.causeRow = origin.message().row;
    }
    row(node, kind, text + " from node " + origin.from());
  }

  /// Notes that the current step sends or receives a message, and returns the message's text.
  private String message(Object content) {
    step.hasNotableMessage |= content != null && display.isNotable(content);
    return text(content);
  }

  private String text(Object content) {
    String text = content == null ? null : display.text(content);
    return text == null ? Show.text(content) : text;
  }

  /// Completes the current step with the new state of the nodes that took part in it.
  ///
  /// @param isLast whether the run ends here, so that the step is kept even if nothing changed
  public void endStep(World world, boolean isLast) {
    step.rows.stream()
        .mapToInt(TraceStep.Row::node)
        .filter(node -> node >= 0)
        .distinct()
        .forEach(node -> look(world, node));
    if (isLast && step.rows.isEmpty()) {
      row(-1, Kind.END, "the run ends, and the final state is checked");
    }
    boolean isIdle =
        step.views.isEmpty()
            && step.rows.stream()
                .allMatch(row -> row.kind() == Kind.TIMER || row.kind() == Kind.DISK);
    if (isLast || !isIdle) {
      step.time = now;
      steps.add(step);
    }
    step = new TraceStep(step.id + 1);
    if (steps.size() > (isLast ? STEPS_MAX : 2 * STEPS_MAX)) {
      shorten();
    }
  }

  private void look(World world, int node) {
    NodeView before = views.getOrDefault(node, new NodeView(DOWN, "", List.of()));
    NodeView view =
        world.isUp(node) ? view(world, node) : new NodeView(DOWN, before.detail(), before.cells());
    if (!view.equals(before)) {
      views.put(node, view);
      step.views.put(node, view);
    }
  }

  /// A bug may leave a node in a state that cannot be read, which must not hide the violation.
  private NodeView view(World world, int node) {
    try {
      return display.view(world, node);
    } catch (RuntimeException unreadable) {
      return new NodeView("unreadable", Frames.brief(unreadable), List.of());
    }
  }

  private void shorten() {
    Set<Integer> causes = new HashSet<>();
    Set<Integer> notable = new HashSet<>();
    for (TraceStep each : steps) {
      if (!each.isRoutine()) {
        causes.add(each.cause);
        notable.add(each.id);
      }
    }
    int excess = steps.size() - STEPS_MAX;
    omitted += excess;
    var kept = new ArrayList<TraceStep>();
    for (int i = 0; i < steps.size(); i++) {
      TraceStep each = steps.get(i);
      boolean isOld = i < steps.size() - RECENT;
      boolean endsAnArrow = causes.contains(each.id) || notable.contains(each.cause);
      if (excess > 0 && isOld && each.isRoutine() && !endsAnArrow) {
        excess--;
      } else {
        kept.add(each);
      }
    }
    // If that was not enough, the first remaining step inherits the state of those before it.
    TraceStep first = kept.get(excess);
    kept.subList(0, excess).reversed().forEach(old -> old.views.forEach(first.views::putIfAbsent));
    steps.clear();
    steps.addAll(kept.subList(excess, kept.size()));
  }

  public Display display() {
    return display;
  }

  /// The event of the last step as a sentence, or an empty string if the run reached its end.
  public String lastEvent() {
    TraceStep.Row event = steps.getLast().rows.getFirst();
    return event.kind() == Kind.END ? "" : event.sentence();
  }

  List<TraceStep> steps() {
    return steps;
  }

  List<Period> periods() {
    return periods;
  }

  /// How many steps were dropped to bound the size of the page.
  public int omitted() {
    return omitted;
  }
}
