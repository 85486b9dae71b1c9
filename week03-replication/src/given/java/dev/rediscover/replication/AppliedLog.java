package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.WriteLog;
import dev.rediscover.resp.Words;
import java.util.List;
import java.util.function.Consumer;

/// Puts what comes from a primary into this node's own log, as it came: a replica's log has the effects that
/// its primary's has.
///
/// Thread: engine.
public final class AppliedLog {
  private static final Slice MULTI = Slice.of("*1\r\n$5\r\nMULTI\r\n");
  private static final Slice EXEC = Slice.of("*1\r\n$4\r\nEXEC\r\n");

  private final WriteLog log;
  private final CommandBytes bytes = new CommandBytes();

  /// Writes to a log.
  public AppliedLog(WriteLog log) {
    this.log = log;
  }

  /// @param commands of one entry; a SELECT among them is not an effect, but where those behind it are
  public void write(List<Words> commands, int database) {
    write(commands, database, _ -> {});
  }

  /// As [#write(List, int)], and gives each command to `logged` before it logs the next one.
  public void write(List<Words> commands, int database, Consumer<Words> logged) {
    if (!log.isOn()) {
      commands.forEach(logged);
      return;
    }
    boolean together = commands.size() > 1;
    if (together) {
      log.append(database, MULTI);
    }
    int where = database;
    for (Words command : commands) {
      if (command.word(0).equalsIgnoreCase("SELECT")) {
        where = Integer.parseInt(command.word(1).toString());
      } else if (!isMessage(command)) {
        log.append(where, bytes.of(command));
      }
      logged.accept(command);
    }
    if (together) {
      log.append(where, EXEC);
    }
  }

  private static boolean isMessage(Words command) {
    Slice name = command.word(0);
    return name.equalsIgnoreCase("PUBLISH")
        || name.equalsIgnoreCase("SPUBLISH")
        || name.equalsIgnoreCase("CLUSTER");
  }
}
