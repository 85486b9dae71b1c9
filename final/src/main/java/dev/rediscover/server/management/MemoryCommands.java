package dev.rediscover.server.management;

import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeyFlag.RO;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Help;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.engine.Engine;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.info.MemoryFigures;
import dev.rediscover.store.Keyspace;
import java.util.Locale;
import java.util.function.Supplier;

/// MEMORY: what keys cost.
///
/// Thread: engine.
///
/// @param purge implements MEMORY PURGE
record MemoryCommands(Engine engine, Supplier<MemoryOverheads> overheads, Runnable purge) {
  void addTo(CommandTable table) {
    CommandRows rows =
        new CommandRows(table, CommandGroup.SERVER)
            .container("MEMORY", "4.0.0", "Reports memory usage.");
    rows.add("DOCTOR", 2, KeySpec.NONE, this::doctor)
        .doc("4.0.0", "O(1)", "Reports memory problems.")
        .tips("nondeterministic_output", "request_policy:all_shards", "response_policy:special");
    rows.add("MALLOC-STATS", 2, KeySpec.NONE, this::mallocStats)
        .doc("4.0.0", "O(1)", "Returns allocator and heap statistics.")
        .tips("nondeterministic_output", "request_policy:all_shards", "response_policy:special");
    rows.add("PURGE", 2, KeySpec.NONE, this::purge)
        .doc("4.0.0", "O(1)", "Asks the JVM to release unused memory.")
        .tips("request_policy:all_shards", "response_policy:all_succeeded");
    rows.add("STATS", 2, KeySpec.NONE, this::stats)
        .doc("4.0.0", "O(1)", "Returns memory usage statistics.")
        .tips("nondeterministic_output", "request_policy:all_shards", "response_policy:special");
    rows.add("USAGE", -3, KeySpec.at(2).with(RO), this::usage, READONLY)
        .doc("4.0.0", "O(1)", "Estimates the bytes used by a key and its value.")
        .syntax("key [count=SAMPLES integer]");
    rows.add("HELP", 2, KeySpec.NONE, MemoryCommands::help, LOADING, STALE)
        .doc("4.0.0", "O(1)", "Describes the subcommands.");
  }

  private void usage(Call call, RespWriter reply) {
    for (int i = 3; i < call.count(); i += 2) {
      if (!call.is(i, "SAMPLES") || i + 1 == call.count() || call.integer(i + 1) < 0) {
        throw RespError.syntax();
      }
    }
    Keyspace keyspace = call.keyspace();
    int handle = call.counted(keyspace.peek(call.word(2)));
    if (handle == Keyspace.NONE) {
      reply.nil();
    } else {
      reply.integer(keyspace.usedBytes(handle));
    }
  }

  private void stats(Call call, RespWriter reply) {
    MemoryStats.write(
        MemoryFigures.of(engine.memory()), overheads.get(), engine.databases(), reply);
  }

  private void mallocStats(Call call, RespWriter reply) {
    Runtime jvm = Runtime.getRuntime();
    reply.verbatim(
        "txt",
        Slice.of(
            String.format(
                Locale.ROOT,
                """
                pages: %d bytes of keys and values, %d bytes reserved
                heap: %d bytes used, %d bytes reserved, %d bytes at most
                """,
                engine.databases().usedBytes(),
                engine.memory().reservedBytes(),
                jvm.totalMemory() - jvm.freeMemory(),
                jvm.totalMemory(),
                jvm.maxMemory())));
  }

  private void doctor(Call call, RespWriter reply) {
    long used = engine.memory().usedBytes();
    long reserved = engine.memory().reservedBytes();
    boolean sparse = reserved > 2 * used && reserved > 64L << 20;
    reply.verbatim(
        "txt",
        Slice.of(
            sparse
                ? "High fragmentation: pages are less than half full after many deletes or size changes.\n"
                : "No memory problems detected.\n"));
  }

  private void purge(Call call, RespWriter reply) {
    purge.run();
    reply.ok();
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "MEMORY",
        "DOCTOR",
        "Report memory problems.",
        "MALLOC-STATS",
        "Return statistics of the page allocator and the JVM heap.",
        "PURGE",
        "Ask the JVM to release unused memory.",
        "STATS",
        "Return memory usage statistics.",
        "USAGE <key> [SAMPLES <count>]",
        "Estimate the bytes used by the key and its value.");
  }
}
