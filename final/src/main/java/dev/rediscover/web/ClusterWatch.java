package dev.rediscover.web;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Observes the cluster when the page or the playground asks, and keeps the log of events.
///
/// Thread: any.
@NullMarked
public final class ClusterWatch {
  private static final int EVENTS_MAX = 100;
  private static final Duration GAP = Duration.ofSeconds(10);
  private static final DateTimeFormatter GAP_START =
      DateTimeFormatter.ofPattern("MMM d, HH:mm:ss", Locale.US).withZone(ZoneOffset.UTC);

  private final Supplier<ClusterModel> observer;
  private final Recent<ClusterModel> recent = new Recent<>(this::refresh);
  private final RingPoints ring = new RingPoints();
  private final Deque<Map<String, Object>> log = new ArrayDeque<>();
  private @Nullable Narration narration;
  private Instant observed = Instant.now();
  private volatile @Nullable ClusterView view;

  /// @param observer asks the nodes, which may take seconds; it is never called twice at once
  public ClusterWatch(Supplier<ClusterModel> observer) {
    this.observer = observer;
  }

  /// Observes the cluster now, and logs what has changed.
  public synchronized ClusterModel refresh() {
    Narration next = Narration.of(narration, observer.get());
    narration = next;
    Instant now = Instant.now();
    // A server does not ask its peers while no page is open.
    boolean isAfterGap = next.model().self().isPresent() && now.isAfter(observed.plus(GAP));
    String when = isAfterGap ? " (at some time since " + GAP_START.format(observed) + ")" : "";
    observed = now;
    next.events().forEach(event -> note(event + when));
    view = ClusterView.of(next, List.copyOf(log), ring);
    return next.model();
  }

  /// Observes the cluster from now on even while no page is open, so that events have their time.
  public void observeContinuously() {
    Thread.ofVirtual()
        .start(() -> {
          while (true) {
            var _ = recent.get();
            LockSupport.parkNanos(Duration.ofMillis(Recent.PERIOD_MILLIS).toNanos());
          }
        });
  }

  /// The model of the last [#refresh()].
  public ClusterModel latest() {
    return Objects.requireNonNull(view).model();
  }

  /// Logs an event that no model shows, such as a node's reply to a test write.
  public void note(String text) {
    append(text, false);
  }

  /// Logs that an action has failed after its request was accepted.
  public void noteFailure(String text) {
    append(text, true);
  }

  private synchronized void append(String text, boolean isFailure) {
    String at = String.format(Locale.ROOT, "%tT.%<tL", LocalTime.now(ZoneOffset.UTC));
    log.add(Map.of("at", at, "text", text, "failed", isFailure));
    if (log.size() > EVENTS_MAX) {
      log.remove();
    }
  }

  /// The page's object, no older than a second.
  CompletableFuture<ClusterView> look() {
    return recent.get().thenApply(_ -> Objects.requireNonNull(view));
  }
}
