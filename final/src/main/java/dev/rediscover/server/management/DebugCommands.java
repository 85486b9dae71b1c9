package dev.rediscover.server.management;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Help;
import dev.rediscover.command.ObjectCommands;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.config.Config;
import dev.rediscover.config.SettingKind;
import dev.rediscover.connection.Client;
import dev.rediscover.engine.Engine;
import dev.rediscover.eviction.RankedEviction;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.scripting.ScriptCalls;
import dev.rediscover.server.cluster.ClusterBus;
import dev.rediscover.server.cluster.DebugBus;
import dev.rediscover.server.core.LeadingNumber;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.keyspace.KeyspaceDigest;
import dev.rediscover.server.persistence.DebugStorage;
import dev.rediscover.server.persistence.PersistenceSubsystem;
import dev.rediscover.server.persistence.StorageGate;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.TableStatistics;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// DEBUG: what test suites use to look inside and to make trouble. Off unless
/// `enable-debug-command` says otherwise.
///
/// Thread: engine.
///
/// @param pauseCron lets what is done again and again rest, or go on
public record DebugCommands(
    Engine engine,
    Config config,
    DebugStorage storage,
    Replication node,
    Consumer<Boolean> pauseCron,
    DumpPayload payload,
    DebugBus bus,
    ScriptCalls scriptCalls)
    implements Subsystem {
  private static final Logger LOG = LoggerFactory.getLogger(DebugCommands.class);

  private static final long PACKED_THRESHOLD_MAX = (4L << 30) - (1 << 20);
  private static final long VALUE_BYTES_MAX = 512 << 20;

  public DebugCommands(
      ServerCore core,
      PersistenceSubsystem files,
      Replication node,
      ClusterBus bus,
      ScriptCalls scriptCalls,
      Consumer<Boolean> pauseCron) {
    this(
        core.context().engine(),
        core.context().config(),
        files.debugCommands(core.environment().disk()),
        node,
        pauseCron,
        files.payload(),
        new DebugBus(bus),
        scriptCalls);
  }

  @Override
  public void addCommands(CommandTable table) {
    new CommandRows(table, CommandGroup.SERVER)
        .add("DEBUG", -2, NONE, this::debug, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("1.0.0", "Depends on subcommand.", "Inspects or alters server internals, for testing.")
        .traits(Trait.DEBUG_ACTIONS, Trait.INTERNAL);
  }

  private void debug(Call call, RespWriter reply) {
    if (!Client.of(call.session()).passes(config.security.enableDebugCommand.get())) {
      throw new RespError(
          "ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\","
              + " you can run it from a local connection, otherwise you need to set this option in"
              + " the configuration file, and then restart the server.");
    }
    String what = call.word(1).toString().toUpperCase(Locale.ROOT);
    switch (hasItsWords(what, call.count()) ? what : "") {
      case "HELP" -> help(reply);
      case "CHANGE-REPL-ID" -> {
        node.changeId();
        reply.ok();
      }
      case "QUICKLIST-PACKED-THRESHOLD" -> packedThreshold(call, reply);
      case "SET-ACTIVE-EXPIRE" -> {
        engine.housekeeping().activeExpiry(LeadingNumber.integer(call.word(2)) != 0);
        reply.ok();
      }
      case "SET-DISABLE-DENY-SCRIPTS" -> {
        scriptCalls.allowAll(LeadingNumber.integer(call.word(2)) != 0);
        reply.ok();
      }
      case "SET-SKIP-CHECKSUM-VALIDATION" -> {
        payload.believe(LeadingNumber.integer(call.word(2)) != 0);
        reply.ok();
      }
      case "SLEEP" -> sleep(call, reply);
      case "OBJECT" -> object(call, reply);
      case "HTSTATS" -> htstats(call, reply);
      case "HTSTATS-KEY" -> htstatsOfKey(call);
      case "POPULATE" -> populate(call, reply);
      case "DIGEST" -> reply.simple(KeyspaceDigest.of(engine.databases()));
      case "DIGEST-VALUE" -> digestValue(call, reply);
      case "RELOAD" -> {
        if (node.isIncomplete()) {
          throw new RespError(StorageGate.LOADING);
        }
        storage.reload(call, reply);
      }
      case "REPLYBUFFER" -> replyBuffer(call, reply);
      case "LOADAOF" -> storage.loadLog(reply);
      case "AOF-FLUSH-SLEEP" -> storage.flushSleep(call, reply);
      case "PAUSE-CRON" -> {
        pauseCron.accept(LeadingNumber.integer(call.word(2)) != 0);
        reply.ok();
      }
      case "CLUSTERLINK" -> bus.cut(call, reply);
      case "DROP-CLUSTER-PACKET-FILTER" -> bus.drop(call, reply);
      case "ERROR" -> throw new RespError(call.word(2).toString());
      case "PROTOCOL" -> DebugProtocol.show(call, reply);
      case "LOG" -> {
        LOG.warn("DEBUG LOG: {}", call.word(2));
        reply.ok();
      }
      default -> throw RespError.wrongSubcommand("DEBUG", call.word(1));
    }
  }

  private static boolean hasItsWords(String what, int count) {
    return switch (what) {
      case "SET-ACTIVE-EXPIRE", "SLEEP", "OBJECT", "ERROR", "PROTOCOL", "LOG" -> count == 3;
      case "HTSTATS", "HTSTATS-KEY" -> count == 3;
      case "POPULATE" -> count >= 3 && count <= 5;
      case "REPLYBUFFER" -> count == 4;
      case "CLUSTERLINK" -> count == 5;
      case "DIGEST", "CHANGE-REPL-ID", "HELP", "LOADAOF" -> count == 2;
      case "QUICKLIST-PACKED-THRESHOLD",
          "AOF-FLUSH-SLEEP",
          "PAUSE-CRON",
          "DROP-CLUSTER-PACKET-FILTER",
          "SET-DISABLE-DENY-SCRIPTS",
          "SET-SKIP-CHECKSUM-VALIDATION" ->
          count == 3;
      default -> true;
    };
  }

  /// Holds the whole server up: that is what it is for.
  private static void sleep(Call call, RespWriter reply) {
    long nanos = (long) (LeadingNumber.real(call.word(2)) * 1e9);
    long end = System.nanoTime() + nanos;
    for (long left = nanos; left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
    reply.ok();
  }

  private void object(Call call, RespWriter reply) {
    Keyspace keyspace = call.keyspace();
    int handle = keyspace.record(call.word(2));
    if (handle == Keyspace.NONE) {
      throw RespError.noSuchKey();
    }
    // The LFU policies keep a counter in place of the time of the last access.
    long idle = ((RankedEviction) keyspace.eviction()).idleSeconds(handle);
    long lru =
        idle == RankedEviction.UNKNOWN
            ? idle
            : ServerSection.lruClock(call.nowMillis() - idle * 1000);
    reply.simple(
        String.format(
            Locale.ROOT,
            "Value at:0x%08x refcount:1 encoding:%s serializedlength:%d lru:%d lru_seconds_idle:%d",
            handle,
            ObjectCommands.encoding(keyspace, handle, call.scratch()),
            payload.valueLength(keyspace, handle, config.snapshots.rdbCompression.get()),
            lru,
            idle));
  }

  /// Of one database.
  private void htstats(Call call, RespWriter reply) {
    long number = call.integer(2);
    var databases = engine.databases();
    if (number < 0 || number >= databases.count()) {
      throw new RespError("ERR Out of range database");
    }
    String text =
        "[Dictionary HT]\n" + describe(databases.get((int) number).tableStatistics()) + "\n";
    reply.verbatim("txt", Slice.of(text));
  }

  /// The tables of values are not described: of all is said what Redis says of one that has none.
  private static void htstatsOfKey(Call call) {
    if (call.keyspace().peek(call.word(2)) == Keyspace.NONE) {
      throw RespError.noSuchKey();
    }
    throw new RespError(
        "ERR The value stored at the specified key is not represented using an hash table");
  }

  /// The setting is of a layout that lists don't have here: it is read, and changes nothing.
  private static void packedThreshold(Call call, RespWriter reply) {
    try {
      long bytes = SettingKind.parseMemory(call.word(2).toString());
      SettingKind.within(bytes, 0, PACKED_THRESHOLD_MAX);
    } catch (IllegalArgumentException wrong) {
      throw new RespError("ERR argument must be a memory value bigger than 1 and smaller than 4gb");
    }
    reply.ok();
  }

  /// The settings are of a buffer that each client has in Redis and none has here: they are read, and
  /// change nothing.
  private static void replyBuffer(Call call, RespWriter reply) {
    if (call.is(2, "PEAK-RESET-TIME")) {
      if (!call.is(3, "NEVER") && !call.is(3, "RESET")) {
        call.integer(3);
      }
    } else if (!call.is(2, "RESIZING")) {
      throw RespError.wrongSubcommand("DEBUG", call.word(1));
    }
    reply.ok();
  }

  private static String describe(TableStatistics table) {
    return String.format(
        Locale.ROOT,
        "%d keys in %d buckets, %d more to move, longest chain %d",
        table.keys(),
        table.buckets(),
        table.bucketsLeft(),
        table.longestChain());
  }

  /// `DEBUG POPULATE count [prefix] [size]`: keys that are not there yet.
  private static void populate(Call call, RespWriter reply) {
    long count = call.positive(2);
    String prefix = call.count() > 3 ? call.word(3).toString() : "key";
    int size = call.count() > 4 ? (int) Math.min(call.positive(4), VALUE_BYTES_MAX) : 0;
    for (long i = 0; i < count; i++) {
      Slice key = Slice.of(prefix + ":" + i);
      if (!call.keyspace().exists(key)) {
        byte[] value = ("value:" + i).getBytes(StandardCharsets.US_ASCII);
        call.keyspace().put(key, Slice.of(size == 0 ? value : Arrays.copyOf(value, size)));
      }
    }
    reply.ok();
  }

  private static void digestValue(Call call, RespWriter reply) {
    reply.array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      reply.bulk(KeyspaceDigest.ofValue(call.keyspace(), call.word(i)));
    }
  }

  private static void help(RespWriter reply) {
    Help.write(
        reply,
        "DEBUG",
        "AOF-FLUSH-SLEEP <microseconds>",
        "Delay AOF writes by the given time.",
        "CLUSTERLINK KILL (TO|FROM|ALL) <node>",
        "Close the cluster bus links to or from a node.",
        "DIGEST",
        "Return a digest of the whole dataset.",
        "DIGEST-VALUE <key> [<key> ...]",
        "Return a digest of each key's value.",
        "DROP-CLUSTER-PACKET-FILTER <type>",
        "Drop all cluster bus messages of this type; -1 disables the filter.",
        "ERROR <text>",
        "Reply with <text> as an error.",
        "HTSTATS <database>",
        "Return hash table statistics of the database.",
        "LOADAOF",
        "Replace the dataset with the contents of the AOF.",
        "LOG <text>",
        "Write a line to the server's log.",
        "OBJECT <key>",
        "Return low-level details of the key's value.",
        "PAUSE-CRON (0|1)",
        "Pause or resume periodic background tasks.",
        "POPULATE <count> [<prefix>] [<bytes>]",
        "Create <count> string keys.",
        "PROTOCOL <type>",
        "Return a sample reply of the given RESP type.",
        "REPLYBUFFER (PEAK-RESET-TIME (NEVER|RESET|<milliseconds>) | RESIZING (0|1))",
        "Accepted, but has no effect: clients share their reply buffers.",
        "SET-ACTIVE-EXPIRE (0|1)",
        "Disable or enable active expiration.",
        "SET-SKIP-CHECKSUM-VALIDATION (0|1)",
        "Set whether RESTORE skips checksum validation.",
        "SLEEP <seconds>",
        "Block the server for the given time.");
  }
}
