package dev.rediscover.drills.transactions;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A key-value store with transactions. The drill's page specifies each level.
///
/// Thread: one.
@NullMarked
public final class TransactionalStore {
  /// Creates an empty store.
  public TransactionalStore() {}

  /// Creates or overwrites a key.
  public void set(String key, String value) {
    throw new UnsupportedOperationException(
        "exercise transactional-store: create or overwrite the key");
  }

  /// Returns the value of a key, or null if it does not exist.
  public @Nullable String get(String key) {
    throw new UnsupportedOperationException(
        "exercise transactional-store: return the value or null");
  }

  /// Removes a key if it exists.
  public void delete(String key) {
    throw new UnsupportedOperationException("exercise transactional-store: remove the key");
  }

  /// Opens a transaction.
  public void begin() {
    throw new UnsupportedOperationException("exercise transactional-store: open a transaction");
  }

  /// Ends the transaction and keeps its changes.
  ///
  /// @throws IllegalStateException if no transaction is open
  public void commit() {
    throw new UnsupportedOperationException("exercise transactional-store: keep the changes");
  }

  /// Ends the transaction and undoes its changes.
  ///
  /// @throws IllegalStateException if no transaction is open
  public void rollback() {
    throw new UnsupportedOperationException("exercise transactional-store: undo the changes");
  }

  // The methods below belong to later levels. Do not read on until level 1 passes.

  /// Level 2.
  public int depth() {
    throw new UnsupportedOperationException("exercise transactional-store: see level 2");
  }

  /// Level 3.
  public int count(String value) {
    throw new UnsupportedOperationException("exercise transactional-store: see level 3");
  }

  /// Level 4.
  public TransactionalStore connect() {
    throw new UnsupportedOperationException("exercise transactional-store: see level 4");
  }
}
