package dev.rediscover.web;

import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Observes the cluster when the page or the playground asks, and keeps the log of events.
///
/// Thread: any.
@NullMarked
public final class ClusterWatch {
  private static final int EVENTS_MAX = 100;

  private final Supplier<ClusterModel> observer;
  private final Recent<ClusterModel> recent = new Recent<>(this::refresh);
  private final RingPoints ring = new RingPoints();
  private final Deque<Map<String, Object>> log = new ArrayDeque<>();
  private @Nullable Narration narration;
  private volatile @Nullable ClusterView view;

  /// @param observer asks the nodes, which may take seconds; it is never called twice at once
  public ClusterWatch(Supplier<ClusterModel> observer) {
    this.observer = observer;
  }

  /// Observes the cluster now, and logs what has changed.
  public synchronized ClusterModel refresh() {
    Narration next = Narration.of(narration, observer.get());
    narration = next;
    next.events().forEach(this::note);
    view = ClusterView.of(next, List.copyOf(log), ring);
    return next.model();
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
