package dev.rediscover.server.cluster;

import dev.rediscover.cluster.BusMessage;
import dev.rediscover.cluster.Link;
import dev.rediscover.cluster.Membership;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Delays a replica's request for a planned failover until no slot migration is running on this
/// primary. Otherwise both the replica and the migration's target could claim the same slots.
///
/// Thread: engine.
@NullMarked
final class FailoverRequests {
  /// The replica abandons its failover after this time.
  private static final long MAX_DELAY_MILLIS = 5000;

  private record Request(Link link, BusMessage message, long receivedMillis) {}

  private final Supplier<Membership> membership;
  private final LongSupplier clock;
  private @Nullable Request waiting;

  FailoverRequests(Supplier<Membership> membership, LongSupplier clock) {
    this.membership = membership;
    this.clock = clock;
  }

  /// Takes the message if it is such a request, and returns whether it did.
  boolean accept(Link link, BusMessage message) {
    boolean isRequest =
        message.body() instanceof BusMessage.PauseRequest
            && membership.get().map().myself().replicas().stream()
                .anyMatch(replica -> replica.id().equals(message.header().sender()));
    if (isRequest) {
      waiting = new Request(link, message, clock.getAsLong());
    }
    return isRequest;
  }

  /// Starts the requested failover if the migrations allow it.
  void deliver(SlotMigrationHooks migrations) {
    Request request = waiting;
    if (request == null) {
      return;
    }
    if (clock.getAsLong() - request.receivedMillis > MAX_DELAY_MILLIS) {
      waiting = null;
    } else if (migrations.stopForFailover()) {
      waiting = null;
      membership.get().received(clock.getAsLong(), request.link, request.message);
    }
  }

  void closed(Link link) {
    if (waiting != null && waiting.link.equals(link)) {
      waiting = null;
    }
  }
}
