package dev.rediscover.server.migration;

import dev.rediscover.connection.gate.Pause;
import dev.rediscover.engine.AbandonedKeys;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.sharding.SlotSet;
import org.jspecify.annotations.NullMarked;

/// Deletes the keys of exported slots and of failed imports incrementally, between other clients'
/// commands, and sooner if a write needs their memory. Call [#finish()] before one of these slots
/// can return to this node.
///
/// Thread: engine.
@NullMarked
final class MigratedKeyCleanup {
  private static final int BATCH_KEYS = 512;
  private static final long TURN_NANOS = 500_000;
  private static final long PAUSE_POLL_MILLIS = 5;

  private final NodeContext context;
  private final Pause pause;
  private final SlotOwnership ownership;
  private final Runnable onChange;
  private SlotSet slots = new SlotSet();
  private boolean isScheduled;

  /// Creates an idle cleanup, which runs `onChange` when [#slots()] changes.
  MigratedKeyCleanup(NodeContext context, Pause pause, SlotOwnership ownership, Runnable onChange) {
    this.context = context;
    this.pause = pause;
    this.ownership = ownership;
    this.onChange = onChange;
    AbandonedKeys.register(context.engine(), this::deletableSlots);
  }

  /// Also called outside cluster mode, where there are no slots and no role to check.
  private SlotSet deletableSlots() {
    if (!slots.isEmpty()) {
      abandonIfReplica();
    }
    return slots;
  }

  /// Returns a copy of the slots that may still have keys.
  SlotSet slots() {
    return slots.copy();
  }

  void add(SlotSet foreign) {
    foreign.forEach(slots::add);
    onChange.run();
    if (!isScheduled) {
      isScheduled = true;
      context.loop().nextTurn(this::deleteSome);
    }
  }

  /// Deletes all remaining keys now.
  void finish() {
    abandonIfReplica();
    if (!slots.isEmpty()) {
      context.engine().keyspaces().remove(slots);
      completed();
    }
  }

  private void deleteSome() {
    if (pause.isForFailover()) {
      context.loop().schedule(this::deleteSome, PAUSE_POLL_MILLIS);
      return;
    }
    abandonIfReplica();
    long start = System.nanoTime();
    while (!slots.isEmpty() && System.nanoTime() - start < TURN_NANOS) {
      if (context.engine().keyspaces().remove(slots, BATCH_KEYS) < BATCH_KEYS) {
        completed();
      }
    }
    isScheduled = !slots.isEmpty();
    if (isScheduled) {
      context.loop().nextTurn(this::deleteSome);
    }
  }

  /// A replica deletes only what its primary deletes.
  private void abandonIfReplica() {
    if (ownership.isReplica()) {
      slots = new SlotSet();
    }
  }

  private void completed() {
    slots = new SlotSet();
    onChange.run();
  }
}
