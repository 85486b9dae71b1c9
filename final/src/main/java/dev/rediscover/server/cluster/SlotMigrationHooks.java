package dev.rediscover.server.cluster;

import io.netty.channel.EventLoop;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// The points at which a cluster node calls atomic slot migration, which is built on top of it.
///
/// Thread: engine.
@NullMarked
public interface SlotMigrationHooks {
  /// Migrates nothing.
  SlotMigrationHooks NONE = new SlotMigrationHooks() {};

  /// Called when `nodes.conf` is loaded, before the node contacts any other.
  default void start(EventLoop loop) throws IOException {}

  /// Called ten times a second, after the gossip state machine's own tick.
  default void tick(long nowMillis) {}

  /// Whether the slot is being imported or exported.
  default boolean isMigrating(int slot) {
    return false;
  }

  /// Ends the migrations of this primary, because its replica has asked for a planned failover.
  ///
  /// @return false if the failover must wait, because the outcome of a handover is still unknown
  default boolean stopForFailover() {
    return true;
  }

  /// Deletes the remaining keys of exported slots, before a command reassigns slots.
  default void finishCleanup() {}
}
