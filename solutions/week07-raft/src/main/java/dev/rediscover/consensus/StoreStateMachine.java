package dev.rediscover.consensus;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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

  /// Refuses a command that is too long. Ratis calls this on the leader, before it appends the
  /// command to the log, and passes the exception on to the client.
  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    TransactionContext transaction = super.startTransaction(request);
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
    String reply = execute(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(Message.valueOf(reply));
    // exercise 8.1 end
  }

  // solution 8.1 begin
  private String execute(String command) {
    String[] words = command.split(" ", 3);
    if (words.length == 3 && words[0].equals("SET")) {
      data.put(words[1], words[2]);
      return "+OK";
    }
    if (words.length == 2 && words[0].equals("DEL")) {
      return data.remove(words[1]) == null ? "+0" : "+1";
    }
    return words.length == 2 && words[0].equals("INCR") ? increment(words[1]) : "-invalid command";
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
    String[] words = request.getContent().toStringUtf8().split(" ", 3);
    if (words.length != 2 || !words[0].equals("GET")) {
      return CompletableFuture.completedFuture(Message.valueOf("-invalid query"));
    }
    String value = data.get(words[1]);
    return CompletableFuture.completedFuture(Message.valueOf(value == null ? "_" : "+" + value));
    // exercise 8.1 end
  }

  /// Exercise 8.1, step 2: starts the state machine from its newest snapshot, if it has one.
  @Override
  public synchronized void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
      throws IOException {
    // exercise 8.1 begin: open the storage, restore the newest snapshot and start running
    getLifeCycle()
        .startAndTransition(() -> {
          super.initialize(server, group, raftStorage);
          storage.init(raftStorage);
          loadLatestSnapshot();
        });
    // exercise 8.1 end
  }

  // solution 8.1 begin
  private void loadLatestSnapshot() throws IOException {
    SingleFileSnapshotInfo snapshot = SnapshotFiles.findLatest(storage);
    if (snapshot == null) {
      return;
    }
    var in = new DataInputStream(new ByteArrayInputStream(SnapshotFiles.read(snapshot)));
    data.clear();
    while (in.available() > 0) {
      data.put(SnapshotStrings.read(in), SnapshotStrings.read(in));
    }
    setLastAppliedTermIndex(snapshot.getTermIndex());
  }

  // solution 8.1 end

  /// Exercise 8.1, step 2: tells Ratis where the snapshots are.
  @Override
  public StateMachineStorage getStateMachineStorage() {
    // exercise 8.1 begin: return the storage that holds the snapshots
    return storage;
    // exercise 8.1 end
  }

  /// Exercise 8.1, step 2: writes a snapshot and returns the index of its last entry.
  @Override
  public synchronized long takeSnapshot() throws IOException {
    // exercise 8.1 begin: write a snapshot and return its last index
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
    SnapshotFiles.write(storage, last, bytes.toByteArray());
    return last.getIndex();
    // exercise 8.1 end
  }

  /// Exercise 8.1, step 3: prepares for the leader's snapshot to replace this server's.
  @Override
  public synchronized void pause() {
    SnapshotFiles.syncReceived(storage);
    // exercise 8.1 begin: report that the state machine is paused
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
    // exercise 8.1 end
  }

  /// Exercise 8.1, step 3: continues from the snapshot that Ratis has installed.
  @Override
  public synchronized void reinitialize() throws IOException {
    SnapshotFiles.syncInstalled(storage);
    // exercise 8.1 begin: restore the installed snapshot and run again
    getLifeCycle().startAndTransition(this::loadLatestSnapshot);
    // exercise 8.1 end
  }
}
