package dev.rediscover.engine;

import dev.rediscover.expiry.DeadlineListener;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.HashSet;
import java.util.Set;

/// The deadlines that a replica's own clients have set. Of all others its primary says when their keys go,
/// but of these it knows nothing: the replica must remove them itself.
///
/// It stands before another listener, which hears of all deadlines.
///
/// Thread: engine.
final class OwnDeadlines implements DeadlineListener {
  private final Keyspace keyspace;
  private final Deadlines deadlines;
  private final DeadlineListener next;
  private Set<Integer> own = new HashSet<>();

  /// The largest size of `own`, whose table does not shrink.
  private int peak;

  private boolean isOn;

  OwnDeadlines(Keyspace keyspace, Deadlines deadlines, DeadlineListener next) {
    this.keyspace = keyspace;
    this.deadlines = deadlines;
    this.next = next;
  }

  /// Says whether deadlines that are set from here on are the node's own.
  void on(boolean yes) {
    isOn = yes;
  }

  @Override
  public void scheduled(int handle, long deadlineMillis) {
    if (isOn) {
      own.add(handle);
      peak = Math.max(peak, own.size());
    } else {
      forget(handle);
    }
    next.scheduled(handle, deadlineMillis);
  }

  @Override
  public void cancelled(int handle) {
    forget(handle);
    next.cancelled(handle);
  }

  /// Transfers a record's deadline, if it has one, to its copy. An own deadline remains one.
  void moved(int from, int to) {
    boolean wasOn = isOn;
    isOn = !own.isEmpty() && own.contains(from);
    // Both calls also tell FieldExpiry that a hash has arrived at the new handle.
    if (deadlines.has(from)) {
      keyspace.expiry().setDeadlineMillis(to, deadlines.deadlineMillis(from));
      keyspace.expiry().clear(from);
    } else {
      keyspace.expiry().clear(to);
    }
    isOn = wasOn;
  }

  private void forget(int handle) {
    if (!own.isEmpty()) {
      own.remove(handle);
    }
  }

  @Override
  public long bytes() {
    return next.bytes();
  }

  int size() {
    return own.size();
  }

  /// Removes those of the records that are dead.
  void removeDead() {
    for (int handle : own.stream().filter(deadlines::isDead).toList()) {
      keyspace.remove(handle, Removal.EXPIRED);
    }
    if (own.size() < peak / 4) {
      own = new HashSet<>(own);
      peak = own.size();
    }
  }

  /// The node leads: all deadlines are its own.
  void clear() {
    own = new HashSet<>();
    peak = 0;
  }
}
