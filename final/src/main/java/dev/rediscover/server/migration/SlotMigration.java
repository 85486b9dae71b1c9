package dev.rediscover.server.migration;

import static dev.rediscover.types.MapReply.field;

import dev.rediscover.resp.RespWriter;
import dev.rediscover.sharding.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The identity and state of one atomic slot migration on this node. It outlives its job, as an
/// entry of CLUSTER GETSLOTMIGRATIONS.
///
/// Thread: engine.
@NullMarked
final class SlotMigration {
  /// The states, which GETSLOTMIGRATIONS reports in lower case.
  enum State {
    /// The source waits for the target to accept, and for the snapshot lock.
    CONNECTING,
    SNAPSHOT,
    /// The writes made since the snapshot are being transferred.
    STREAM,
    /// The source has paused writes. If the target is slow, it resumes them and pauses again.
    PAUSED,
    /// The source has sent TAKE, so only the target knows who owns the slots.
    GIVEN,
    SUCCESS,
    FAILED,
    CANCELLED;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// This node's side of the migration, with its legal transitions.
  enum Operation {
    EXPORT,
    IMPORT;

    private Set<State> successors(State state) {
      return switch (this) {
        case EXPORT ->
            switch (state) {
              case CONNECTING -> Set.of(State.SNAPSHOT, State.FAILED, State.CANCELLED);
              case SNAPSHOT -> Set.of(State.STREAM, State.FAILED, State.CANCELLED);
              case STREAM -> Set.of(State.PAUSED, State.FAILED, State.CANCELLED);
              case PAUSED -> Set.of(State.PAUSED, State.GIVEN, State.FAILED, State.CANCELLED);
              case GIVEN -> Set.of(State.SUCCESS, State.FAILED, State.CANCELLED);
              case SUCCESS, FAILED, CANCELLED -> Set.of();
            };
        case IMPORT ->
            switch (state) {
              case SNAPSHOT -> Set.of(State.STREAM, State.FAILED);
              case STREAM -> Set.of(State.STREAM, State.SUCCESS, State.FAILED);
              case CONNECTING, PAUSED, GIVEN, SUCCESS, FAILED, CANCELLED -> Set.of();
            };
      };
    }
  }

  private static final int FIELDS = 11;

  /// 40 hex digits, the same on both nodes.
  final String name;

  final SlotSet slots;
  final String source;
  final String target;
  private final Operation operation;
  private final LongSupplier clock;
  private final long createdMillis;
  private long updatedMillis;
  private long acknowledgedMillis;
  private State state;
  private String message = "";

  /// The size of the writes that the source holds back until the snapshot has been sent.
  long deferredBytes;

  SlotMigration(
      Operation operation,
      String name,
      SlotSet slots,
      String source,
      String target,
      LongSupplier clock) {
    this.operation = operation;
    this.name = name;
    this.slots = slots;
    this.source = source;
    this.target = target;
    this.clock = clock;
    state = operation == Operation.EXPORT ? State.CONNECTING : State.SNAPSHOT;
    createdMillis = clock.getAsLong();
    updatedMillis = createdMillis;
    acknowledgedMillis = createdMillis;
  }

  State state() {
    return state;
  }

  boolean isFinished() {
    return state == State.SUCCESS || state == State.FAILED || state == State.CANCELLED;
  }

  /// Changes the state, or throws [IllegalStateException] if the transition is illegal.
  void transitionTo(State next) {
    if (!operation.successors(state).contains(next)) {
      throw new IllegalStateException(operation + " cannot go from " + state + " to " + next);
    }
    state = next;
    updatedMillis = clock.getAsLong();
  }

  /// Enters a final state, with the reason for it or "".
  void finish(State outcome, String reason) {
    transitionTo(outcome);
    message = reason;
  }

  /// Restarts the timeout for the other node's replies.
  void acknowledge() {
    acknowledgedMillis = clock.getAsLong();
  }

  long millisSinceAcknowledged() {
    return clock.getAsLong() - acknowledgedMillis;
  }

  boolean isMoving(int slot) {
    return !isFinished() && slots.has(slot);
  }

  boolean overlaps(SlotSet others) {
    return !SlotOwnership.filter(others, slots::has).isEmpty();
  }

  /// Returns `CLUSTER SYNCSLOTS subcommand name source arguments... first last ...`.
  String[] syncCommand(String subcommand, String... arguments) {
    List<String> words = new ArrayList<>(List.of("CLUSTER", "SYNCSLOTS", subcommand, name, source));
    words.addAll(List.of(arguments));
    slots.forEachRange((first, last) -> words.addAll(List.of("" + first, "" + last)));
    return words.toArray(String[]::new);
  }

  /// Writes this migration's entry of GETSLOTMIGRATIONS.
  void describe(RespWriter reply) {
    reply.map(FIELDS);
    field(reply, "name", name);
    field(reply, "operation", operation.name());
    field(reply, "slot_ranges", ranges(slots));
    field(reply, "target_node", target);
    field(reply, "source_node", source);
    field(reply, "create_time", createdMillis / 1000);
    field(reply, "last_update_time", updatedMillis / 1000);
    field(reply, "last_ack_time", acknowledgedMillis / 1000);
    field(reply, "state", state.label());
    field(reply, "message", message);
    field(reply, "cow_size", deferredBytes);
  }

  /// Formats slots as `0-99 200-200`: unlike in `nodes.conf`, a range always has both ends.
  static String ranges(SlotSet slots) {
    List<String> ranges = new ArrayList<>();
    slots.forEachRange((first, last) -> ranges.add(first + "-" + last));
    return String.join(" ", ranges);
  }
}
