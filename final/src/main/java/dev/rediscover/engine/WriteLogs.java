package dev.rediscover.engine;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.WriteLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// Tells every change to all who keep or send changes: the file and the replicas. Each is told only while it
/// listens.
///
/// Thread: engine.
public final class WriteLogs implements WriteLog {
  /// Copies that are made once for all logs: a write is encoded into a buffer that may double, and
  /// is held until its command ends.
  private static final int ENCODING_COPIES = 3;

  private record Cost(WriteLog log, int copies, LongSupplier bufferedBytes) {}

  private final List<Cost> costs = new ArrayList<>();
  private final List<WriteLog> logs = new ArrayList<>();
  private WriteLog file = WriteLog.NONE;
  private WriteLog mandatory = WriteLog.NONE;
  private LongSupplier mandatoryBytes = () -> 0;
  private LongSupplier replicaBytes = () -> 0;
  private boolean tellsFile = true;
  private boolean tellsOthers = true;

  /// Tells this one, too, from now on.
  public void add(WriteLog log) {
    add(log, 1, () -> 0);
  }

  /// As [#add(WriteLog)], for a log that declares what it costs in memory.
  ///
  /// @param copies how many copies of a write it holds at one time, at most
  /// @param bufferedBytes the memory that it holds now for earlier writes
  public void add(WriteLog log, int copies, LongSupplier bufferedBytes) {
    logs.add(log);
    costs.add(new Cost(log, copies, bufferedBytes));
  }

  /// As [#add(WriteLog)], for the one that goes to the disk.
  ///
  /// @param bufferedBytes the memory that it holds now for earlier writes
  public void addFile(WriteLog log, LongSupplier bufferedBytes) {
    file = log;
    add(log, 1, bufferedBytes);
  }

  /// Returns how many temporary copies of a write the active logs need together.
  public int copies() {
    int sum = 0;
    for (int i = 0; i < costs.size(); i++) {
      sum += costs.get(i).log().isOn() ? costs.get(i).copies() : 0;
    }
    return sum == 0 ? 0 : ENCODING_COPIES + sum;
  }

  /// Returns the memory that all logs hold for earlier writes.
  public long bufferedBytes() {
    long sum = 0;
    for (int i = 0; i < costs.size(); i++) {
      sum += costs.get(i).bufferedBytes().getAsLong();
    }
    return sum;
  }

  /// Sets by how much the slowest replica's lag exceeds the backlog, which may be negative.
  public void setReplicaBytes(LongSupplier bytes) {
    replicaBytes = bytes;
  }

  /// Returns what waits for other nodes, less the room that the backlog has for it.
  public long unsentBytes() {
    return mandatoryBytes.getAsLong() + replicaBytes.getAsLong();
  }

  /// Adds a log that receives every change, whatever a script selects with `redis.set_repl`.
  /// The costs are those of [#add(WriteLog, int, LongSupplier)].
  public void addMandatory(WriteLog log, int copies, LongSupplier bufferedBytes) {
    mandatory = log;
    mandatoryBytes = bufferedBytes;
    add(log, copies, bufferedBytes);
  }

  /// Tells only these from now on: a script may want that.
  public void tell(boolean theFile, boolean others) {
    tellsFile = theFile;
    tellsOthers = others;
  }

  private boolean isTold(WriteLog log) {
    return (log == mandatory || (log == file ? tellsFile : tellsOthers)) && log.isOn();
  }

  @Override
  public boolean isOn() {
    for (int i = 0; i < logs.size(); i++) {
      if (isTold(logs.get(i))) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void append(int database, Slice resp) {
    for (int i = 0; i < logs.size(); i++) {
      if (isTold(logs.get(i))) {
        logs.get(i).append(database, resp);
      }
    }
  }
}
