package dev.rediscover.drills.transactions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A key-value store with transactions. The drill's page specifies each level.
///
/// Thread: one.
@NullMarked
public final class TransactionalStore {
  // solution transactional-store begin
  private Committed committed = new Committed();

  /// The uncommitted changes of all open transactions. An empty value is a delete.
  private final Map<String, Optional<String>> writes = new HashMap<>();

  private final Map<String, Integer> countChanges = new HashMap<>();
  private final List<Undo> undoLog = new ArrayList<>();

  /// The length of the undo log at each open `begin`, innermost first.
  private final Deque<Integer> savepoints = new ArrayDeque<>();

  private Set<String> usedKeys = new HashSet<>();
  private long startVersion;

  // solution transactional-store end

  /// Creates an empty store.
  public TransactionalStore() {}

  /// Creates or overwrites a key.
  public void set(String key, String value) {
    // exercise transactional-store begin: create or overwrite the key
    write(key, Optional.of(value));
    // exercise transactional-store end
  }

  /// Returns the value of a key, or null if it does not exist.
  public @Nullable String get(String key) {
    // exercise transactional-store begin: return the value or null
    if (!savepoints.isEmpty()) {
      usedKeys.add(key);
    }
    return visible(key).orElse(null);
    // exercise transactional-store end
  }

  /// Removes a key if it exists.
  public void delete(String key) {
    // exercise transactional-store begin: remove the key
    write(key, Optional.empty());
    // exercise transactional-store end
  }

  /// Opens a transaction.
  public void begin() {
    // exercise transactional-store begin: open a transaction
    if (savepoints.isEmpty()) {
      startVersion = committed.version;
      usedKeys = new HashSet<>();
    }
    savepoints.push(undoLog.size());
    // exercise transactional-store end
  }

  /// Ends the transaction and keeps its changes.
  ///
  /// @throws IllegalStateException if no transaction is open
  public void commit() {
    // exercise transactional-store begin: keep the changes
    endTransaction();
    if (!savepoints.isEmpty()) {
      return;
    }
    boolean conflicts = usedKeys.stream().anyMatch(key -> committed.versionOf(key) > startVersion);
    var changes = new HashMap<>(writes);
    undoTo(0);
    if (conflicts) {
      throw new ConcurrentModificationException("another client changed a key first");
    }
    changes.forEach(committed::write);
    // exercise transactional-store end
  }

  /// Ends the transaction and undoes its changes.
  ///
  /// @throws IllegalStateException if no transaction is open
  public void rollback() {
    // exercise transactional-store begin: undo the changes
    undoTo(endTransaction());
    // exercise transactional-store end
  }

  // The methods below belong to later levels. Do not read on until level 1 passes.

  /// Level 2.
  public int depth() {
    // exercise transactional-store begin: see level 2
    return savepoints.size();
    // exercise transactional-store end
  }

  /// Level 3.
  public int count(String value) {
    // exercise transactional-store begin: see level 3
    return committed.counts.getOrDefault(value, 0) + countChanges.getOrDefault(value, 0);
    // exercise transactional-store end
  }

  /// Level 4.
  public TransactionalStore connect() {
    // exercise transactional-store begin: see level 4
    var client = new TransactionalStore();
    client.committed = committed;
    return client;
    // exercise transactional-store end
  }

  // solution transactional-store begin
  private Optional<String> visible(String key) {
    return writes.getOrDefault(key, Optional.ofNullable(committed.values.get(key)));
  }

  private void write(String key, Optional<String> value) {
    if (savepoints.isEmpty()) {
      committed.write(key, value);
      return;
    }
    usedKeys.add(key); // Even a write without a read can conflict.
    undoLog.add(new Undo(key, visible(key), writes.containsKey(key)));
    stage(key, value);
  }

  private void stage(String key, Optional<String> value) {
    recount(countChanges, visible(key), value);
    writes.put(key, value);
  }

  /// Returns the savepoint of the transaction that has ended.
  private int endTransaction() {
    if (savepoints.isEmpty()) {
      throw new IllegalStateException("no transaction is open");
    }
    return savepoints.pop();
  }

  private void undoTo(int savepoint) {
    while (undoLog.size() > savepoint) {
      Undo undo = undoLog.removeLast();
      stage(undo.key(), undo.value());
      if (!undo.wasStaged()) {
        writes.remove(undo.key());
      }
    }
  }

  private static void recount(
      Map<String, Integer> counts, Optional<String> from, Optional<String> to) {
    from.ifPresent(value -> counts.merge(value, -1, Integer::sum));
    to.ifPresent(value -> counts.merge(value, 1, Integer::sum));
    from.ifPresent(value -> counts.remove(value, 0));
    to.ifPresent(value -> counts.remove(value, 0));
  }

  private record Undo(String key, Optional<String> value, boolean wasStaged) {}

  /// The data that all clients share.
  private static final class Committed {
    final Map<String, String> values = new HashMap<>();
    final Map<String, Integer> counts = new HashMap<>();
    final Map<String, Long> versions = new HashMap<>();
    long version;

    void write(String key, Optional<String> value) {
      String old = value.isPresent() ? values.put(key, value.get()) : values.remove(key);
      recount(counts, Optional.ofNullable(old), value);
      versions.put(key, ++version);
    }

    long versionOf(String key) {
      return versions.getOrDefault(key, 0L);
    }
  }

  // solution transactional-store end
}
