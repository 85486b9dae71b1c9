package dev.rediscover.consensus;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.NullMarked;

/// A map of strings that Apache Ratis replicates. Each server of the group has one instance.
///
/// Thread: Ratis applies entries on one thread, but calls `query` and `pause` on others.
@NullMarked
final class StoreStateMachine extends BaseStateMachine {
  private static final int COMMAND_BYTES_MAX = 16 * 1024;

  private final Map<String, String> data = new HashMap<>();
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

  /// For 8.3: each client's latest command.
  private final SessionTable sessions = new SessionTable();

  /// For 8.4: `get()` starts a read barrier, a future that completes once this member may answer a
  /// read that has already arrived. The tests replace it.
  private Supplier<CompletableFuture<Void>> readBarrier =
      () -> LinearizableReads.readIndex(new RatisMember(this));

  /// For 8.5: the keys' deadlines.
  private final TtlTable ttls = new TtlTable();

  /// This member's own clock, in milliseconds. The tests replace it.
  private LongSupplier clock = System::currentTimeMillis;

  /// Adds a timestamp to a command, and refuses one that is too long. Ratis calls this on the
  /// leader, before it appends the command to the log, and passes the exception on to the client.
  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    TransactionContext transaction =
        EntryTime.stamp(this, super.startTransaction(request), clock.getAsLong());
    int bytes = request.getMessage().size();
    if (bytes > COMMAND_BYTES_MAX) {
      String error = "the command has " + bytes + " bytes, but the limit is " + COMMAND_BYTES_MAX;
      transaction.setException(new IllegalArgumentException(error));
    }
    return transaction;
  }

  /// Exercise 8.1, step 1: executes a committed `SET`, `DEL` or `INCR`, and returns its reply.
  @Override
  public synchronized CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    // exercise 8.1 begin: execute a committed command
    LogEntryProto entry = transaction.getLogEntry();
    String text = entry.getStateMachineLogEntry().getLogData().toStringUtf8();
    // Exercise 8.3 adds the sessions, 8.4 the GET in execute, and 8.5 the time and the TTLs.
    long now = EntryTime.of(entry);
    if (!ttls.isEmpty()) {
      ttls.expire(now, data);
    }
    SessionRequest request = SessionRequest.parse(text);
    String reply =
        request == null ? execute(text, now) : sessions.apply(request, it -> execute(it, now));
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(Message.valueOf(reply));
    // exercise 8.1 end
  }

  // solution 8.1 begin
  private String execute(String command, long now) {
    String[] words = command.split(" ", 3);
    if (words.length == 3 && words[0].equals("SET")) {
      data.put(words[1], words[2]);
      ttls.remove(words[1]);
      return "+OK";
    }
    if (words.length == 2 && words[0].equals("DEL")) {
      ttls.remove(words[1]);
      return data.remove(words[1]) == null ? "+0" : "+1";
    }
    // Exercise 8.5 adds PSETEX, and the removal of a TTL above.
    if (words[0].equals("PSETEX")) {
      return ttls.setWithTtl(command, now, data);
    }
    // Exercise 8.4 adds GET as an entry.
    return words.length == 2 && words[0].equals("INCR") ? increment(words[1]) : read(command);
  }

  private synchronized CompletableFuture<Message> answer(String query) {
    // Exercise 8.5 adds the reads of expired keys.
    if (query.startsWith("GET ") && ttls.isExpired(query.substring(4), clock.getAsLong())) {
      return LeaderLog.append(this, Message.valueOf(query));
    }
    return CompletableFuture.completedFuture(Message.valueOf(read(query)));
  }

  private String read(String query) {
    String[] words = query.split(" ", 3);
    if (words.length != 2 || !words[0].equals("GET")) {
      return "-invalid command";
    }
    String value = data.get(words[1]);
    return value == null ? "_" : "+" + value;
  }

  private String increment(String key) {
    try {
      long value = Math.incrementExact(Long.parseLong(data.getOrDefault(key, "0")));
      data.put(key, Long.toString(value));
      return "+" + value;
    } catch (NumberFormatException | ArithmeticException _) {
      return "-value is not an integer or out of range";
    }
  }

  // solution 8.1 end

  /// Exercise 8.1, step 1: answers a `GET`, which is not in the log.
  @Override
  public synchronized CompletableFuture<Message> query(Message request) {
    // exercise 8.1 begin: answer a read without changing anything
    String query = request.getContent().toStringUtf8();
    // Exercise 8.4 adds the barrier, and 8.5 the check in answer.
    return readBarrier.get().thenCompose(_ -> answer(query));
    // exercise 8.1 end
  }

  /// Exercise 8.2, step 2: starts the state machine from its newest snapshot, if it has one.
  @Override
  public synchronized void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
      throws IOException {
    // exercise 8.2 begin: open the storage, restore the newest snapshot and start running
    getLifeCycle()
        .startAndTransition(() -> {
          super.initialize(server, group, raftStorage);
          storage.init(raftStorage);
          loadLatestSnapshot();
        });
    // exercise 8.2 end
  }

  // solution 8.2 begin
  private void loadLatestSnapshot() throws IOException {
    SingleFileSnapshotInfo snapshot = SnapshotFiles.findLatest(storage);
    if (snapshot == null) {
      return;
    }
    var in = new DataInputStream(new ByteArrayInputStream(SnapshotFiles.read(snapshot)));
    data.clear();
    // Exercises 8.3 and 8.5 add their tables.
    sessions.clear();
    ttls.clear();
    while (in.available() > 0) {
      switch (SnapshotStrings.read(in)) {
        case " sessions" -> sessions.readFrom(in);
        case " ttls" -> ttls.readFrom(in);
        case String key -> data.put(key, SnapshotStrings.read(in));
      }
    }
    setLastAppliedTermIndex(snapshot.getTermIndex());
  }

  // solution 8.2 end

  /// Exercise 8.2, step 1: tells Ratis where the snapshots are.
  @Override
  public StateMachineStorage getStateMachineStorage() {
    // exercise 8.2 begin: return the storage that holds the snapshots
    return storage;
    // exercise 8.2 end
  }

  /// Exercise 8.2, step 1: writes a snapshot and returns the index of its last entry.
  @Override
  public synchronized long takeSnapshot() throws IOException {
    // exercise 8.2 begin: write a snapshot and return its last index
    TermIndex last = getLastAppliedTermIndex();
    if (last.getIndex() == RaftLog.INVALID_LOG_INDEX) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    for (Map.Entry<String, String> entry : data.entrySet()) {
      SnapshotStrings.write(out, entry.getKey());
      SnapshotStrings.write(out, entry.getValue());
    }
    // Exercises 8.3 and 8.5 add their tables, under names that no key can have.
    if (!sessions.isEmpty()) {
      SnapshotStrings.write(out, " sessions");
      sessions.writeTo(out);
    }
    SnapshotStrings.write(out, " ttls");
    ttls.writeTo(out);
    SnapshotFiles.write(storage, last, bytes.toByteArray());
    return last.getIndex();
    // exercise 8.2 end
  }

  /// Exercise 8.2, step 3: prepares for the leader's snapshot to replace this server's.
  @Override
  public synchronized void pause() {
    SnapshotFiles.syncReceived(storage);
    // exercise 8.2 begin: report that the state machine is paused
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
    // exercise 8.2 end
  }

  /// Exercise 8.2, step 3: continues from the snapshot that Ratis has installed.
  @Override
  public synchronized void reinitialize() throws IOException {
    SnapshotFiles.syncInstalled(storage);
    // exercise 8.2 begin: restore the installed snapshot and run again
    getLifeCycle().startAndTransition(this::loadLatestSnapshot);
    // exercise 8.2 end
  }
}
