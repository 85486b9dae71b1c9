package dev.rediscover.quiz;

import dev.rediscover.consensus.Quiet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.NullMarked;

/// The questions on a replicated store.
@NullMarked
final class Week8 {
  static final List<Generator> GENERATORS =
      List.of(
          new Generator(
              "8.3",
              "the snapshot lacked the session table",
              new Form.Numbers(4, List.of()),
              Week8::sessions),
          new Generator(
              "8.5",
              "the follower used its own clock",
              new Form.Numbers(4, List.of()),
              Week8::timestamps));

  /// The reference store of a follower, without a server.
  private static final class Store {
    static {
      Quiet.please();
    }

    private final StateMachine machine =
        (StateMachine) Internals.create("consensus.StoreStateMachine");
    private long index;

    /// Applies the next entry, and returns its reply without the type's marker.
    String apply(long timestamp, String command) {
      var data =
          StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFromUtf8(command));
      Object stamped =
          Internals.call(Internals.create("consensus.EntryTime"), "stamp", data.build(), timestamp);
      LogEntryProto entry =
          LogEntryProto.newBuilder()
              .setTerm(1)
              .setIndex(++index)
              .setStateMachineLogEntry((StateMachineLogEntryProto) stamped)
              .build();
      TransactionContext transaction = machine.startTransaction(entry, RaftPeerRole.FOLLOWER);
      return machine.applyTransaction(transaction).join().getContent().toStringUtf8().substring(1);
    }
  }

  private static void sessions(Draft draft) {
    int start = draft.between(10, 90);
    draft.say(
        """
        A store with a session table has the key n with the value %d. It applies these entries, \
        each of which is a client's INCR n:\
        """,
        start);
    draft.row("client   sequence number");
    var store = new Store();
    store.apply(0, "SET n " + start);
    // Both clients use the same numbers, so a table that ignores the client fails on every sheet.
    int first = draft.between(1, 9);
    var latest = new HashMap<String, Integer>();
    var before = new ArrayList<>(draft.shuffled(List.of("A", "B")));
    before.add(draft.oneOf(before));
    for (String client : before) {
      int sequence = latest.merge(client, first, (last, _) -> last + 1);
      draft.row("%-6s   %d", client, sequence);
      draft.step("%s %d is new: %s.", client, sequence, store.apply(0, incr(client, sequence)));
    }
    draft.say("It then takes a snapshot, restarts from it, and applies four more:");
    var forgetful = new Store();
    forgetful.apply(0, "SET n " + store.apply(0, "GET n"));
    boolean hasOldReply = false;
    for (String event : draft.shuffled(List.of("A new", "A retry", "B new", "B retry"))) {
      String client = event.substring(0, 1);
      boolean isNew = event.endsWith("new");
      int sequence = latest.merge(client, isNew ? 1 : 0, Integer::sum);
      draft.row("%-6s   %d", client, sequence);
      String reply = store.apply(0, incr(client, sequence));
      String kind = isNew ? "is new" : "is a duplicate, so it gets the saved reply";
      draft.step("%s %d %s: %s.", client, sequence, kind, reply);
      draft.append(sequence, reply, forgetful.apply(0, incr(client, sequence)));
      hasOldReply |= !reply.equals(store.apply(0, "GET n"));
    }
    draft.require(hasOldReply); // A saved reply differs from the current value on every sheet.
    draft.say("What are the replies to these four entries?");
  }

  private static String incr(String client, int sequence) {
    return "ONCE " + client + " " + sequence + " INCR n";
  }

  private static void timestamps(Draft draft) {
    var commands = new ArrayList<String>();
    for (String key : List.of("a", "b")) {
      // Times end in 0 and TTLs in 5, so no entry meets a key exactly at its deadline.
      int ttl = 10 * draft.between(9, 40) + 5;
      commands.add("PSETEX " + key + " " + ttl + " " + draft.between(10, 90));
    }
    commands.addAll(draft.shuffled(List.of("INCR a", "INCR a", "INCR b", "INCR b")));
    draft.say(
        """
        PSETEX takes a key, a TTL in ms and a value. INCR keeps a key's TTL, and creates a missing \
        key with the value 1 and no TTL. A follower's store has no keys, and applies these entries:\
        """);
    draft.row("timestamp   follower's clock   command");
    long clock = 1000 + 10L * draft.between(1, 30);
    var follower = new Store();
    var unfaithful = new Store();
    long timestamp = 1000;
    for (String command : commands) {
      draft.row("%6d ms   %13d ms   %s", timestamp, clock, command);
      String reply = follower.apply(timestamp, command);
      String other = unfaithful.apply(clock, command);
      if (command.startsWith("INCR")) {
        String why = reply.equals("1") ? ", because the key has expired" : "";
        draft.step("At %d, %s replies %s%s.", timestamp, command, reply, why);
        draft.append(timestamp, reply, other);
      } else {
        long deadline = timestamp + Long.parseLong(command.split(" ", -1)[2]);
        draft.step("At %d, %s sets the deadline %d.", timestamp, command, deadline);
      }
      timestamp += 10L * draft.between(2, 12);
      clock = Math.max(clock, timestamp) + 10L * draft.oneOf(List.of(1, 2, 3, 15, 25));
    }
    draft.require(draft.answer.contains("1")); // A key expires on every sheet.
    draft.say("What are the results of the four INCR commands?");
  }
}
