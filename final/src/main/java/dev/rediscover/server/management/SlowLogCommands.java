package dev.rediscover.server.management;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.ops.SlowLog;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.Arguments;
import java.util.List;

/// SLOWLOG: the commands that took long.
///
/// Thread: engine.
record SlowLogCommands(SlowLog slowLog) {
  private static final int SHOWN = 10;
  private static final String BAD_COUNT = "ERR count should be greater than or equal to -1";

  void addTo(CommandTable table) {
    CommandRows rows =
        new CommandRows(table, CommandGroup.SERVER)
            .container("SLOWLOG", "2.2.12", "Reads and clears the slow log.");
    rows.add("GET", -2, NONE, this::get, ADMIN, LOADING, STALE)
        .doc("2.2.12", "O(N) for N entries returned", "Returns the newest slow log entries.")
        .tips("request_policy:all_nodes", "nondeterministic_output")
        .syntax("[count=integer]")
        .changed("4.0.0", "Reports the client's address and name.")
        .traits(Trait.SURVIVES_OUT_OF_MEMORY);
    rows.add("LEN", 2, NONE, this::len, ADMIN, LOADING, STALE)
        .doc("2.2.12", "O(1)", "Counts the slow log entries.")
        .tips("request_policy:all_nodes", "response_policy:agg_sum", "nondeterministic_output");
    rows.add("RESET", 2, NONE, this::reset, ADMIN, LOADING, STALE)
        .doc("2.2.12", "O(N) for N entries", "Clears the slow log.")
        .tips("request_policy:all_nodes", "response_policy:all_succeeded");
    rows.add("HELP", 2, NONE, SlowLogCommands::help, LOADING, STALE)
        .doc("6.2.0", "O(1)", "Describes the subcommands.");
  }

  private void get(Call call, RespWriter reply) {
    long count = SHOWN;
    if (call.count() > 3) {
      throw RespError.wrongSubcommand("SLOWLOG", call.word(1));
    }
    if (call.count() == 3) {
      count = Arguments.atLeast(call, 2, -1, BAD_COUNT);
    }
    List<SlowLog.Entry> entries =
        slowLog.newest(count == -1 ? slowLog.size() : (int) Math.min(count, slowLog.size()));
    reply.array(entries.size());
    for (SlowLog.Entry entry : entries) {
      reply.array(6);
      reply.integer(entry.id());
      reply.integer(entry.unixSeconds());
      reply.integer(entry.micros());
      reply.array(entry.words().size());
      entry.words().forEach(text -> reply.bulk(text));
      reply.bulk(entry.address());
      reply.bulk(entry.clientName());
    }
  }

  private void len(Call call, RespWriter reply) {
    reply.integer(slowLog.size());
  }

  private void reset(Call call, RespWriter reply) {
    slowLog.reset();
    reply.ok();
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "SLOWLOG",
        "GET [<count>]",
        "Return the newest <count> entries (default: 10, -1 for all): ID, timestamp, duration in microseconds, arguments, client address and client name.",
        "LEN",
        "Return the number of entries.",
        "RESET",
        "Clear the slow log.");
  }
}
