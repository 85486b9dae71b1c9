package dev.rediscover.types.hyperloglog;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.MAY_REPLICATE;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.ACCESS;
import static dev.rediscover.command.KeyFlag.INSERT;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.command.KeyFlag.RW;
import static dev.rediscover.command.KeySpec.ALL;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.command.KeySpec.ONE;
import static dev.rediscover.command.KeySpec.at;
import static dev.rediscover.command.KeySpec.range;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CompactLimits;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.hyperloglog.HyperLogLog;
import dev.rediscover.hyperloglog.SelfTest;
import dev.rediscover.hyperloglog.Union;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.store.Keyspace;
import java.util.function.Consumer;

/// The commands that count different elements (Redis' `hyperloglog.c`). The letters are for Philippe Flajolet.
///
/// What they count with is an ordinary string: GET and SET take it from one server to another.
///
/// Thread: engine.
public final class HyperLogLogCommands {
  private final CompactLimits limits;
  private final Consumer<Runnable> guard;

  /// Reused, because allocating it would take longer than a merge. Null until it is needed.
  private Union union;

  private HyperLogLogCommands(CompactLimits limits, Consumer<Runnable> guard) {
    this.limits = limits;
    this.guard = guard;
  }

  /// Adds the rows.
  ///
  /// @param guard runs the write that PFCOUNT makes although it is flagged as a read
  public static void addTo(CommandTable table, CompactLimits limits, Consumer<Runnable> guard) {
    HyperLogLogCommands commands = new HyperLogLogCommands(limits, guard);
    CommandRows rows = new CommandRows(table, CommandGroup.HYPERLOGLOG);
    // formatter:off
    rows.add("PFADD", -2, ONE.with(RW, INSERT), commands::pfAdd, WRITE, DENYOOM, FAST)
        .doc("2.8.9", "O(1) for each element", "Records elements in a HyperLogLog for cardinality estimation.")
        .syntax("key [element ...]").traits(Trait.ONE_EVENT_PER_KEY);
    rows.add("PFCOUNT", -2,
             ALL.with(RW, ACCESS).note("May update the cardinality cached in the value."),
             commands::pfCount, READONLY, MAY_REPLICATE)
        .doc("2.8.9", "O(1) for one key; O(N) for N keys, and much slower",
             "Estimates the cardinality of the union of HyperLogLogs.")
        .syntax("key ...").emitsBy(EventRule.SILENT);
    rows.add("PFDEBUG", 3, at(2).with(RW, ACCESS), commands::pfDebug, WRITE, DENYOOM, ADMIN)
        .doc("2.8.9", "O(1)", "Internal: inspects a HyperLogLog's registers.")
        .syntax("subcommand key").traits(Trait.INTERNAL).emitsBy(EventRule.SILENT);
    rows.add("PFMERGE", -2,
             at(1).with(RW, ACCESS, INSERT).and(range(2, -1, 1)).with(RO, ACCESS),
             commands::pfMerge, WRITE, DENYOOM)
        .doc("2.8.9", "O(N) for N keys", "Stores the union of HyperLogLogs.")
        .syntax("destkey=key [sourcekey=key2 ...]").traits(Trait.ONE_EVENT_PER_KEY).emits("pfadd");
    rows.add("PFSELFTEST", 1, NONE, commands::pfSelfTest, ADMIN)
        .doc("2.8.9", "O(1)", "Internal: tests the HyperLogLog implementation.")
        .traits(Trait.INTERNAL);
    // formatter:on
  }

  private int sparseBytesMax() {
    return (int) Math.min(Integer.MAX_VALUE, limits.hyperLogLogBytes());
  }

  /// What a key holds, or null if there is no such key.
  private HyperLogLog toWrite(Call call, Slice key) {
    Keyspace keyspace = call.keyspace();
    int handle = keyspace.find(key);
    if (handle == Keyspace.NONE) {
      return null;
    }
    Slice value = keyspace.string(handle, new Slice());
    Runnable beforeWrite = () -> keyspace.writableString(handle, value.length(), value);
    return HyperLogLog.of(value, sparseBytesMax(), beforeWrite);
  }

  /// What a key holds, or null if there is no such key, for a command that reads: it counts as a hit or a miss.
  private HyperLogLog toRead(Call call, Slice key) {
    Slice value = call.scratch();
    return call.string(key, value) ? HyperLogLog.of(value, sparseBytesMax()) : null;
  }

  /// Writes a changed one to its key. A deadline stays.
  private static void write(Call call, Slice key, HyperLogLog changed) {
    Slice value = changed.value();
    boolean exists = call.keyspace().get(key, call.scratch());
    if (exists && call.scratch().length() > value.length()) {
      call.keyspace().putKeepingDeadline(key, value);
    }
    call.keyspace().setRange(key, 0, value);
  }

  private void pfAdd(Call call, RespWriter reply) {
    Slice key = call.word(1);
    HyperLogLog seen = toWrite(call, key);
    long changes = 0;
    if (seen == null) {
      seen = HyperLogLog.empty(sparseBytesMax());
      seen.forgetEstimate();
      changes++;
    }
    for (int i = 2; i < call.count(); i++) {
      changes += seen.add(call.word(i)) ? 1 : 0;
    }
    if (changes > 0) {
      write(call, key, seen);
      call.changed(changes);
    }
    reply.integer(changes > 0 ? 1 : 0);
  }

  private void pfCount(Call call, RespWriter reply) {
    if (call.count() > 2) {
      reply.integer(union(call).count());
      return;
    }
    Slice key = call.word(1);
    HyperLogLog seen = toRead(call, key);
    if (seen == null) {
      reply.integer(0);
      return;
    }
    reply.integer(seen.count());
    if (seen.isChanged()) {
      guard.accept(() -> {
        write(call, key, seen);
        call.changed(1);
        call.effect("PFCOUNT", key);
      });
    }
  }

  /// What all keys have seen.
  private Union union(Call call) {
    union = union == null ? new Union() : union;
    union.clear();
    for (int i = 1; i < call.count(); i++) {
      HyperLogLog one = toRead(call, call.word(i));
      if (one != null) {
        union.add(one);
      }
    }
    return union;
  }

  private void pfMerge(Call call, RespWriter reply) {
    Union all = union(call);
    HyperLogLog target = toWrite(call, call.word(1));
    if (target == null) {
      target = HyperLogLog.empty(sparseBytesMax());
    }
    all.addTo(target);
    write(call, call.word(1), target);
    call.changed(1);
    reply.ok();
  }

  private void pfDebug(Call call, RespWriter reply) {
    Slice key = call.word(2);
    HyperLogLog seen = toWrite(call, key);
    if (seen == null) {
      throw new RespError("ERR The specified key does not exist");
    }
    if (call.is(1, "GETREG")) {
      seen.makeDense();
      byte[] values = seen.values();
      reply.array(values.length);
      for (byte value : values) {
        reply.integer(value);
      }
    } else if (call.is(1, "DECODE")) {
      if (seen.isDense()) {
        throw new RespError("ERR HLL encoding is not sparse");
      }
      reply.bulk(seen.describe());
    } else if (call.is(1, "ENCODING")) {
      reply.simple(seen.isDense() ? "dense" : "sparse");
    } else if (call.is(1, "TODENSE")) {
      seen.makeDense();
      reply.integer(seen.isChanged() ? 1 : 0);
    } else {
      throw new RespError("ERR Unknown PFDEBUG subcommand '" + call.word(1) + "'");
    }
    if (seen.isChanged()) {
      write(call, key, seen);
      call.changed(1);
    }
  }

  private void pfSelfTest(Call call, RespWriter reply) {
    SelfTest.run(call.random(), sparseBytesMax());
    reply.ok();
  }
}
