package dev.rediscover.consensus;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Remembers each client's latest command, so that a retry does not execute it again.
///
/// Thread: any, under the lock of the [StoreStateMachine] that owns it.
@NullMarked
final class SessionTable {
  private record Session(long sequence, String reply) {}

  /// By client ID.
  private final Map<String, Session> sessions = new HashMap<>();

  /// Exercise 8.3, step 1: returns the reply to a committed request.
  ///
  /// @param execute runs a command on the store, and returns its reply
  String apply(SessionRequest request, UnaryOperator<String> execute) {
    throw new UnsupportedOperationException(
        "exercise 8.3: execute the command unless it is a duplicate, and return its reply");
  }

  /// Exercise 8.3, step 3: writes the table as one part of a snapshot.
  void writeTo(DataOutputStream out) throws IOException {
    throw new UnsupportedOperationException("exercise 8.3: write every session");
  }

  /// Exercise 8.3, step 3: fills an empty table from exactly the bytes that [#writeTo] wrote.
  void readFrom(DataInputStream in) throws IOException {
    throw new UnsupportedOperationException("exercise 8.3: read the sessions back");
  }

  boolean isEmpty() {
    return sessions.isEmpty();
  }

  void clear() {
    sessions.clear();
  }
}
