package dev.rediscover.engine;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.WriteLog;
import java.util.ArrayList;
import java.util.List;

/// Tells every change to all who keep or send changes: the file and the replicas. Each is told only while it
/// listens.
///
/// Thread: engine.
public final class WriteLogs implements WriteLog {
  private final List<WriteLog> logs = new ArrayList<>();
  private WriteLog file = WriteLog.NONE;
  private WriteLog mandatory = WriteLog.NONE;
  private boolean tellsFile = true;
  private boolean tellsOthers = true;

  /// Tells this one, too, from now on.
  public void add(WriteLog log) {
    logs.add(log);
  }

  /// As [#add(WriteLog)], for the one that goes to the disk.
  public void addFile(WriteLog log) {
    file = log;
    logs.add(log);
  }

  /// Adds a log that receives every change, whatever a script selects with `redis.set_repl`.
  public void addMandatory(WriteLog log) {
    mandatory = log;
    logs.add(log);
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
