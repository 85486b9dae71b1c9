package dev.rediscover.server.management;

import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.RowBuilder;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.engine.FailStop;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Stops the server when an allocation fails in an administrative command. Such a command is not
/// flagged as a write, but it may reload the data, start a snapshot or change the server's role.
/// Only a command with [Trait#SURVIVES_OUT_OF_MEMORY] gets an error instead.
///
/// Thread: the one that sets up the server.
@NullMarked
public final class AdminFailStop {
  private AdminFailStop() {}

  /// Wraps the handlers of the administrative commands in a complete table.
  public static void applyTo(CommandTable table, FailStop failStop) {
    for (CommandTable.Row row : List.copyOf(table.all())) {
      List<CommandTable.Row> rows =
          row.subcommands() == null ? List.of(row) : List.copyOf(row.subcommands().all());
      for (CommandTable.Row each : rows) {
        if (mustStop(each.command())) {
          new RowBuilder(table, each.command().name()).wrap(handler -> guard(handler, failStop));
        }
      }
    }
  }

  private static boolean mustStop(Command command) {
    return command.is(CommandFlag.ADMIN)
        && !CommandTraits.has(command, Trait.SURVIVES_OUT_OF_MEMORY);
  }

  private static Handler guard(Handler handler, FailStop failStop) {
    return (call, reply) -> failStop.guardAllocations(() -> handler.run(call, reply));
  }
}
