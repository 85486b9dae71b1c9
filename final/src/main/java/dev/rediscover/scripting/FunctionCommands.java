package dev.rediscover.scripting;

import static dev.rediscover.command.CommandFlag.ALLOW_BUSY;
import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.MAY_REPLICATE;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.NO_MANDATORY_KEYS;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.SKIP_MONITOR;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.GlobPattern;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// FUNCTION, FCALL and FCALL_RO: libraries of functions that are a part of the data.
///
/// Thread: engine.
public record FunctionCommands(Functions functions, ScriptRunner runner, ScriptRules rules) {
  private static final String ALL = "request_policy:all_shards";
  private static final String ALL_SUCCEED = "response_policy:all_succeeded";
  private static final String ENGINE = "LUA";

  public void addTo(CommandTable table, boolean isInCluster) {
    CommandRows rows = new CommandRows(table, CommandGroup.SCRIPTING);
    // formatter:off
    rows.add("FCALL", -3, ScriptCommands.KEYS.note(ScriptCommands.NOTE + "RW and UPDATE"),
             runner.told((call, reply) -> functions.run(call, reply, false, isInCluster)),
             NOSCRIPT, SKIP_MONITOR, MAY_REPLICATE, NO_MANDATORY_KEYS, STALE)
        .doc("7.0.0", "Depends on the function.", "Calls a function.")
        .syntax("function numkeys=integer [key ...] [arg ...]").traits(Trait.RUNS_FUNCTION);
    rows.add("FCALL_RO", -3, ScriptCommands.READ_KEYS.note(ScriptCommands.NOTE + "RO and ACCESS"),
             runner.told((call, reply) -> functions.run(call, reply, true, isInCluster)), NOSCRIPT,
             SKIP_MONITOR, NO_MANDATORY_KEYS, STALE, READONLY)
        .doc("7.0.0", "Depends on the function.", "Calls a read-only function.")
        .syntax("function numkeys=integer [key ...] [arg ...]").traits(Trait.RUNS_FUNCTION);
    // formatter:on
    CommandRows function =
        rows.container("FUNCTION", "7.0.0", "Manages function libraries.", Trait.MANAGES_FUNCTIONS);
    addReading(function);
    addWriting(function);
  }

  private void addReading(CommandRows rows) {
    rows.add("LIST", -2, NONE, this::list, NOSCRIPT)
        .doc("7.0.0", "O(N) for N functions", "Lists the libraries and their functions.")
        .tips("nondeterministic_output_order")
        .syntax("[library-name-pattern=LIBRARYNAME string] [WITHCODE]")
        .traits(Trait.READS_WITHOUT_KEYS);
    rows.add("STATS", 2, NONE, this::stats, NOSCRIPT, ALLOW_BUSY)
        .doc("7.0.0", "O(1)", "Reports the running function and engine statistics.")
        .tips("nondeterministic_output", ALL, "response_policy:special");
    rows.add("DUMP", 2, NONE, this::dump, NOSCRIPT)
        .doc("7.0.0", "O(N) for N functions", "Serializes all libraries for FUNCTION RESTORE.")
        .traits(Trait.READS_WITHOUT_KEYS);
    rows.add("HELP", 2, NONE, FunctionCommands::help, LOADING, STALE)
        .doc("7.0.0", "O(1)", "Describes the subcommands.");
  }

  private void addWriting(CommandRows rows) {
    // formatter:off
    rows.add("RESTORE", -3, NONE, this::restore, WRITE, DENYOOM, NOSCRIPT)
        .doc("7.0.0", "O(N) for N functions", "Loads libraries from a FUNCTION DUMP payload.")
        .tips(ALL, ALL_SUCCEED).syntax("serialized-value [policy=(FLUSH | APPEND | REPLACE)]");
    rows.add("FLUSH", -2, NONE, this::flush, WRITE, NOSCRIPT)
        .doc("7.0.0", "O(N) for N functions", "Deletes all libraries.").tips(ALL, ALL_SUCCEED)
        .syntax("[flush-type=(ASYNC | SYNC)]");
    rows.add("LOAD", -3, NONE, this::load, WRITE, DENYOOM, NOSCRIPT)
        .doc("7.0.0", "O(1)", "Loads a library from source code.").tips(ALL, ALL_SUCCEED)
        .syntax("[REPLACE] function-code");
    rows.add("DELETE", 3, NONE, this::delete, WRITE, NOSCRIPT)
        .doc("7.0.0", "O(1)", "Deletes a library.").tips(ALL, ALL_SUCCEED).syntax("library-name");
    rows.add("KILL", 2, NONE, this::kill, NOSCRIPT, ALLOW_BUSY)
        .doc("7.0.0", "O(1)", "Stops the running function, unless it has written.")
        .tips(ALL, "response_policy:one_succeeded");
    // formatter:on
  }

  private void list(Call call, RespWriter reply) {
    boolean withCode = false;
    GlobPattern pattern = null;
    for (int i = 2; i < call.count(); i++) {
      if (!withCode && call.is(i, "WITHCODE")) {
        withCode = true;
      } else if (pattern == null && call.is(i, "LIBRARYNAME")) {
        if (++i == call.count()) {
          throw new RespError("ERR library name argument was not given");
        }
        pattern = GlobPattern.of(Slice.of(call.word(i).toString().toLowerCase(Locale.ROOT)));
      } else {
        throw new RespError("ERR Unknown argument " + call.word(i));
      }
    }
    GlobPattern wanted = pattern;
    List<FunctionLibrary> shown =
        functions.libraries().stream().filter(library -> isWanted(library, wanted)).toList();
    reply.array(shown.size());
    for (FunctionLibrary library : shown) {
      show(library, withCode, reply);
    }
  }

  private static boolean isWanted(FunctionLibrary library, GlobPattern pattern) {
    return pattern == null || pattern.matches(Slice.of(library.name().toLowerCase(Locale.ROOT)));
  }

  private static void show(FunctionLibrary library, boolean withCode, RespWriter reply) {
    reply.map(withCode ? 4 : 3);
    field(reply, "library_name", library.name());
    field(reply, "engine", ENGINE);
    reply.bulk("functions");
    Collection<FunctionLibrary.Function> all = library.functions().values();
    reply.array(all.size());
    for (FunctionLibrary.Function function : all) {
      reply.map(3);
      field(reply, "name", function.name());
      reply.bulk("description");
      if (function.description() == null) {
        reply.nil();
      } else {
        reply.bulk(function.description());
      }
      reply.bulk("flags");
      Set<ScriptFlag> flags = function.kind().flags();
      reply.set(flags.size());
      flags.forEach(flag -> reply.simple(flag.text()));
    }
    if (withCode) {
      field(reply, "library_code", library.code());
    }
  }

  private void stats(Call call, RespWriter reply) {
    ScriptRun run = runner.running();
    if (run != null && !run.isFunction()) {
      throw new RespError(runner.busy());
    }
    reply.map(2);
    reply.bulk("running_script");
    if (run == null) {
      reply.nil();
    } else {
      reply.map(3);
      field(reply, "name", run.name());
      reply.bulk("command");
      Words command = run.command();
      reply.array(command.count());
      for (int i = 0; i < command.count(); i++) {
        reply.bulk(command.word(i));
      }
      field(reply, "duration_ms", run.millis());
    }
    reply.bulk("engines");
    reply.map(1);
    reply.bulk(ENGINE);
    reply.map(2);
    field(reply, "libraries_count", functions.count());
    field(reply, "functions_count", functions.countFunctions());
  }

  private void dump(Call call, RespWriter reply) {
    reply.bulk(DumpPayload.ofLibraries(call.databases().libraries()));
  }

  private void restore(Call call, RespWriter reply) {
    if (call.count() > 4) {
      throw RespError.wrongSubcommand("FUNCTION", Slice.of("restore"));
    }
    boolean flushes = call.count() == 4 && call.is(3, "FLUSH");
    boolean replaces = call.count() == 4 && call.is(3, "REPLACE");
    if (call.count() == 4 && !flushes && !replaces && !call.is(3, "APPEND")) {
      throw new RespError(
          "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
    }
    if (!DumpPayload.isSound(call.word(2))) {
      throw new RespError("ERR DUMP payload version or checksum are wrong");
    }
    functions.restore(DumpPayload.libraries(call.word(2)), flushes, replaces);
    call.changed(1);
    reply.ok();
  }

  private void flush(Call call, RespWriter reply) {
    if (call.count() > 3) {
      throw RespError.wrongSubcommand("FUNCTION", Slice.of("flush"));
    }
    if (call.count() == 3 && !call.is(2, "SYNC") && !call.is(2, "ASYNC")) {
      throw new RespError("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
    }
    functions.flush();
    call.changed(1);
    reply.ok();
  }

  private void load(Call call, RespWriter reply) {
    int last = call.count() - 1;
    boolean replaces = false;
    for (int i = 2; i < last; i++) {
      if (!call.is(i, "REPLACE")) {
        throw new RespError("ERR Unknown option given: " + call.word(i));
      }
      replaces = true;
    }
    boolean isLimited = !rules.isObeyed(call.session());
    reply.bulk(functions.load(call.word(last), replaces, isLimited));
    call.changed(1);
  }

  private void delete(Call call, RespWriter reply) {
    functions.delete(call.word(2).toString());
    call.changed(1);
    reply.ok();
  }

  private void kill(Call call, RespWriter reply) {
    ScriptRun run = runner.running();
    runner.stop(true, run != null && rules.isObeyed(run.caller()));
    reply.ok();
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "FUNCTION",
        "LOAD [REPLACE] <code>",
        "Load a library from source code.",
        "DELETE <library>",
        "Delete a library.",
        "LIST [LIBRARYNAME <pattern>] [WITHCODE]",
        "List the libraries and their functions.",
        "STATS",
        "Report the running function and the number of libraries and functions.",
        "KILL",
        "Stop the running function, unless it has written.",
        "FLUSH [ASYNC|SYNC]",
        "Delete all libraries.",
        "DUMP",
        "Serialize all libraries for FUNCTION RESTORE.",
        "RESTORE <payload> [FLUSH|APPEND|REPLACE]",
        "Load libraries from a FUNCTION DUMP payload.");
  }
}
