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
    // exercise 8.3 begin: execute the command unless it is a duplicate, and return its reply
    Session last = sessions.get(request.client());
    if (last != null && request.sequence() <= last.sequence()) {
      return request.sequence() == last.sequence() ? last.reply() : "-stale sequence number";
    }
    String reply = execute.apply(request.command());
    sessions.put(request.client(), new Session(request.sequence(), reply));
    return reply;
    // exercise 8.3 end
  }

  /// Exercise 8.3, step 3: writes the table as one part of a snapshot.
  void writeTo(DataOutputStream out) throws IOException {
    // exercise 8.3 begin: write every session
    out.writeInt(sessions.size());
    for (Map.Entry<String, Session> entry : sessions.entrySet()) {
      SnapshotStrings.write(out, entry.getKey());
      out.writeLong(entry.getValue().sequence());
      SnapshotStrings.write(out, entry.getValue().reply());
    }
    // exercise 8.3 end
  }

  /// Exercise 8.3, step 3: fills an empty table from exactly the bytes that [#writeTo] wrote.
  void readFrom(DataInputStream in) throws IOException {
    // exercise 8.3 begin: read the sessions back
    for (int left = in.readInt(); left > 0; left--) {
      String client = SnapshotStrings.read(in);
      sessions.put(client, new Session(in.readLong(), SnapshotStrings.read(in)));
    }
    // exercise 8.3 end
  }

  boolean isEmpty() {
    return sessions.isEmpty();
  }

  void clear() {
    sessions.clear();
  }
}
