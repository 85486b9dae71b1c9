package dev.rediscover.consensus;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.jspecify.annotations.NullMarked;

/// The leader's timestamp in a log entry. It is a protobuf field beside the command, which Ratis
/// stores and replicates with the entry. A client controls only the command, so it cannot forge it.
@NullMarked
final class EntryTime {
  /// Far above the numbers of Ratis' own fields.
  private static final int FIELD = 1_000;

  private EntryTime() {}

  /// The entry's timestamp in milliseconds, or 0 if it has none.
  static long of(LogEntryProto entry) {
    List<Long> values =
        entry.getStateMachineLogEntry().getUnknownFields().getField(FIELD).getVarintList();
    return values.isEmpty() ? 0 : values.getFirst();
  }

  /// The leader's new transaction, with a timestamp in its entry.
  static TransactionContext stamp(
      StateMachine machine, TransactionContext transaction, long millis) {
    return TransactionContext.newBuilder()
        .setStateMachine(machine)
        .setClientRequest(transaction.getClientRequest())
        .setStateMachineLogEntry(stamp(transaction.getStateMachineLogEntry(), millis))
        .build();
  }

  static StateMachineLogEntryProto stamp(StateMachineLogEntryProto entry, long millis) {
    var field = UnknownFieldSet.Field.newBuilder().addVarint(millis).build();
    return entry.toBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD, field).build())
        .build();
  }
}
