package dev.rediscover.simulator.schedule;

import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Outage;
import dev.rediscover.simulator.Time;
import java.util.Locale;

/// One fault of the schedule.
///
/// @param until when it is over; faults of a moment, a cut or a bit, have none and say `at`
/// @param node whom it hits, or -1 for everybody
/// @param number what the kind makes of it: the set of nodes that are split off, a size, a count of
///     calls
/// @param rate how often, from 0 to 1
public record Fault(FaultKind kind, long at, long until, int node, long number, double rate)
    implements Step {
  private static final long NEVER = Long.MAX_VALUE;

  static Fault of(Outage outage) {
    return switch (outage) {
      case Outage.Permanent(int node, long at) -> new Fault(FaultKind.CRASH, at, NEVER, node, 0, 1);
      case Outage.Pause(int node, long at, long until) ->
          new Fault(FaultKind.PAUSE, at, until, node, 0, 1);
    };
  }

  /// A bit for each node that a partition cuts off. In a one-way partition, that is the sender.
  public long isolated() {
    return switch (kind) {
      case PARTITION -> number;
      case ONE_WAY_PARTITION -> 1L << node;
      default -> 0;
    };
  }

  public boolean isPermanent() {
    return until == NEVER;
  }

  @Override
  public String text() {
    return Time.text(at) + "  " + line();
  }

  /// The same without its time.
  public String line() {
    String name = node == Nemesis.FAVOURITE ? "the targeted node" : "node " + node;
    String who = node == -1 ? "" : name + (isOfNode() ? " " : ": ");
    String end = until <= at ? "" : ", until " + Time.text(until);
    return who + kind.words() + detail() + (isPermanent() ? " and stays down" : end);
  }

  private boolean isOfNode() {
    return switch (kind) {
      case CRASH, POWER_LOSS, PAUSE, CLOCK_SKEW -> true;
      default -> false;
    };
  }

  private String detail() {
    return switch (kind) {
      case PARTITION -> ": " + members() + " from the rest";
      case ONE_WAY_PARTITION -> ": its messages do not reach node " + number;
      case CUT -> number < 0 ? "" : " to node " + number;
      case CRASH, POWER_LOSS -> number > 0 ? ", at its next call " + number + " to the disk" : "";
      case CLOCK_SKEW ->
          String.format(
              Locale.ROOT, ": %+d ms, %+.1f %% fast", number / Time.MILLISECOND, 100 * rate);
      case LOSS, DUPLICATION, REORDERING, PIECES, DISK_ERROR, SHORT_WRITE, LOST_SYNC, DISK_FULL ->
          String.format(Locale.ROOT, ", %.0f %%", 100 * rate);
      default -> "";
    };
  }

  private String members() {
    var members = new StringBuilder();
    for (int i = 0; i < 64; i++) {
      if ((number >> i & 1) == 1) {
        members.append(members.isEmpty() ? "" : ", ").append(i);
      }
    }
    return members.toString();
  }
}
