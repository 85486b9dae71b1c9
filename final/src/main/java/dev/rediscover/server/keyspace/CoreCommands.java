package dev.rediscover.server.keyspace;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.CommandCommand;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.ConnectionCommands;
import dev.rediscover.command.Handler;
import dev.rediscover.command.KeyCommands;
import dev.rediscover.command.StringCommands;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.command.traits.RowBuilder;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.config.Config;
import dev.rediscover.engine.AsyncFlush;
import dev.rediscover.engine.Engine;
import dev.rediscover.manual.Manual;
import dev.rediscover.types.string.CompareAndSetCommands;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Adds the commands that the course implements, and extends each row with the server's columns,
/// options and limits. Week 2 follows Redis 7.0, so a few tips and arities are updated to 7.4.
///
/// Thread: the one that sets up the server.
@NullMarked
public final class CoreCommands {
  private static final String CONDITION = " [condition=(NX | XX | GT | LT) @7.0.0]";
  private static final String ACCEPTS_CONDITION = "Accepts `NX`, `XX`, `GT` and `LT`.";

  private final CommandTable table;

  private CoreCommands(CommandTable table) {
    this.table = table;
  }

  /// Adds the commands to the engine's table.
  public static void addTo(Engine engine, Config config) {
    var it = new CoreCommands(engine.table());
    it.addStrings(handler -> StringGrowthLimit.apply(handler, config));
    it.addKeys(engine, config);
    it.addConnection();
    addIntrospectionTo(engine.table());
  }

  private void addStrings(UnaryOperator<Handler> growthLimit) {
    StringCommands.addTo(table);
    var compareAndSet = new CompareAndSetCommands(CoreCommands::xxh3);
    compareAndSet.addTo(table);
    // formatter:off
    extend("APPEND").wrap(growthLimit).syntax("key value").traits(Trait.ONE_EVENT_PER_KEY)
        .costs(CostModel.APPEND);
    extend("DECR").syntax("key").emits("incrby");
    extend("DECRBY").syntax("key decrement=integer").emits("incrby");
    extend("GET").syntax("key");
    extend("GETDEL").syntax("key");
    extend("GETEX")
        .syntax("key [expiration=(seconds=EX integer | milliseconds=PX integer"
            + " | unix-time-seconds=EXAT unix-time | unix-time-milliseconds=PXAT unix-time"
            + " | PERSIST)]")
        .emitsBy(EventRule.GETEX).costs(CostModel.PLAIN);
    extend("GETRANGE").syntax("key start=integer end=integer");
    extend("GETSET").syntax("key value").deprecated("6.2.0", "`SET` with `GET`").emits("set");
    extend("INCR").syntax("key").emits("incrby");
    extend("INCRBY").syntax("key increment=integer");
    extend("INCRBYFLOAT").syntax("key increment=double");
    extend("LCS")
        .syntax("key1=key key2=key [LEN] [IDX] [min-match-len=MINMATCHLEN integer] [WITHMATCHLEN]");
    extend("MGET").syntax("key ...");
    extend("MSET").syntax("data={key value} ...").emits("set");
    extend("MSETNX").tips().syntax("data={key value} ...").emits("set");
    extend("PSETEX").syntax("key milliseconds=integer value")
        .deprecated("2.6.12", "`SET` with `PX`").emits("set").emitsBy(EventRule.THEN_EXPIRE);
    extend("SET").wrap(compareAndSet::extendSet)
        .syntax("key value [condition=(NX | XX | ifeq-value=IFEQ string @8.4.0"
            + " | ifne-value=IFNE string @8.4.0 | ifdeq-digest=IFDEQ integer @8.4.0"
            + " | ifdne-digest=IFDNE integer @8.4.0) @2.6.12] [GET @6.2.0]"
            + " [expiration=(seconds=EX integer @2.6.12 | milliseconds=PX integer @2.6.12"
            + " | unix-time-seconds=EXAT unix-time @6.2.0"
            + " | unix-time-milliseconds=PXAT unix-time @6.2.0 | KEEPTTL @6.0.0)]")
        .changed("2.6.12", "Accepts `EX`, `PX`, `NX` and `XX`.")
        .changed("6.0.0", "Accepts `KEEPTTL`.")
        .changed("6.2.0", "Accepts `GET`, `EXAT` and `PXAT`.")
        .changed("7.0.0", "`NX` and `GET` can be combined.").emitsBy(EventRule.THEN_EXPIRE);
    extend("SETEX").syntax("key seconds=integer value").deprecated("2.6.12", "`SET` with `EX`")
        .emits("set").emitsBy(EventRule.THEN_EXPIRE);
    extend("SETNX").syntax("key value").deprecated("2.6.12", "`SET` with `NX`").emits("set");
    extend("SETRANGE").wrap(growthLimit).syntax("key offset=integer value")
        .costs(CostModel.SETRANGE);
    extend("STRLEN").syntax("key");
    extend("SUBSTR").syntax("key start=integer end=integer").deprecated("2.0.0", "`GETRANGE`");
    // formatter:on
  }

  private void addKeys(Engine engine, Config config) {
    KeyCommands.addTo(table);
    UnaryOperator<Handler> async = flush -> AsyncFlush.apply(flush, engine);
    // formatter:off
    extend("COPY").syntax("source=key destination=key2 [destination-db=DB integer] [REPLACE]")
        .traits(Trait.RECREATES_SECOND_KEY).emits("copy_to").costs(CostModel.COPY);
    extend("DEL").syntax("key ...");
    extend("EXISTS").syntax("key ...").changed("3.0.3", "Accepts multiple keys.");
    extend("EXPIRE").syntax("key seconds=integer" + CONDITION).changed("7.0.0", ACCEPTS_CONDITION)
        .costs(CostModel.PLAIN);
    extend("EXPIREAT").syntax("key unix-time-seconds=unix-time" + CONDITION)
        .changed("7.0.0", ACCEPTS_CONDITION).emits("expire").costs(CostModel.PLAIN);
    extend("EXPIRETIME").syntax("key");
    extend("FLUSHALL").wrap(async).syntax("[flush-type=(ASYNC @4.0.0 | SYNC @6.2.0)]")
        .changed("4.0.0", "Accepts `ASYNC`.").changed("6.2.0", "Accepts `SYNC`.");
    extend("FLUSHDB").wrap(async).syntax("[flush-type=(ASYNC @4.0.0 | SYNC @6.2.0)]")
        .changed("4.0.0", "Accepts `ASYNC`.").changed("6.2.0", "Accepts `SYNC`.");
    extend("KEYS").syntax("pattern");
    extend("MOVE").syntax("key db=integer").traits(Trait.SOURCE_EVENT_FIRST).emits("move_to")
        .emitsOnDelete("move_from").costs(CostModel.MOVE);
    extend("OBJECT|ENCODING").syntax("key");
    extend("OBJECT|FREQ").syntax("key");
    extend("OBJECT|IDLETIME").syntax("key");
    extend("OBJECT|REFCOUNT").wrap(_ -> new ReferenceCount(config)::run)
        .doc("2.2.3", "O(1)", "Returns the reference count that Redis would report for a value.")
        .syntax("key");
    extend("PERSIST").syntax("key");
    extend("PEXPIRE").syntax("key milliseconds=integer" + CONDITION)
        .changed("7.0.0", ACCEPTS_CONDITION).emits("expire").costs(CostModel.PLAIN);
    extend("PEXPIREAT").syntax("key unix-time-milliseconds=unix-time" + CONDITION)
        .changed("7.0.0", ACCEPTS_CONDITION).emits("expire").costs(CostModel.PLAIN);
    extend("PEXPIRETIME").syntax("key");
    extend("PTTL").syntax("key").changed("2.8.0", "Returns -2 for a missing key.");
    extend("RANDOMKEY")
        .tips("request_policy:all_shards", "response_policy:special", "nondeterministic_output");
    extend("RENAME").syntax("key newkey=key2")
        .traits(Trait.SOURCE_EVENT_FIRST, Trait.RECREATES_SECOND_KEY).emits("rename_to")
        .emitsOnDelete("rename_from").costs(CostModel.MOVE);
    extend("RENAMENX").syntax("key newkey=key2")
        .changed("3.2.0", "Accepts the same key as source and destination.")
        .traits(Trait.SOURCE_EVENT_FIRST).emits("rename_to").emitsOnDelete("rename_from")
        .costs(CostModel.MOVE);
    extend("SCAN")
        .tips("nondeterministic_output", "request_policy:special", "response_policy:special")
        .syntax("cursor=integer [pattern=MATCH pattern] [COUNT integer] [TYPE string @6.0.0]")
        .changed("6.0.0", "Accepts `TYPE`.");
    extend("SWAPDB").syntax("index1=integer index2=integer");
    extend("TOUCH").wrap(engine.housekeeping()::countingAccesses).syntax("key ...");
    extend("TTL").syntax("key").changed("2.8.0", "Returns -2 for a missing key.");
    extend("TYPE").syntax("key");
    extend("UNLINK").syntax("key ...");
    // formatter:on
  }

  private void addConnection() {
    ConnectionCommands.addTo(table);
    // formatter:off
    extend("ECHO").syntax("message");
    extend("PING").syntax("[message]")
        .traits(Trait.ALLOWED_WHILE_SUBSCRIBED, Trait.REPORTS_DISK_ERRORS, Trait.ECHOES_MARKER);
    extend("QUIT").deprecated("7.2.0", "closing the connection")
        .traits(Trait.ALLOWED_WHILE_SUBSCRIBED, Trait.ENDS_TRANSACTION, Trait.NEVER_QUEUED);
    extend("SELECT").syntax("index=integer").traits(Trait.SELECTS_DATABASE);
    // formatter:on
  }

  /// Adds COMMAND, which describes this table.
  static void addIntrospectionTo(CommandTable table) {
    CommandCommand.addTo(table, new Manual()::page);
    var it = new CoreCommands(table);
    // formatter:off
    it.extend("COMMAND|DOCS").syntax("[command-name ...]");
    it.extend("COMMAND|GETKEYS").arity(-3).syntax("command [arg ...]");
    it.extend("COMMAND|GETKEYSANDFLAGS").arity(-3).syntax("command [arg ...]");
    it.extend("COMMAND|INFO").syntax("[command-name ...]")
        .changed("7.0.0", "Returns all commands if no name is given.");
    it.extend("COMMAND|LIST")
        .syntax("[FILTERBY (module-name=MODULE string | category=ACLCAT string"
            + " | PATTERN pattern)]");
    // formatter:on
  }

  private RowBuilder extend(String name) {
    return new RowBuilder(table, name);
  }

  private static String xxh3(Slice value) {
    long hash = Hashing.xxh3_64().hashBytesToLong(value.array(), value.offset(), value.length());
    return HexFormat.of().toHexDigits(hash);
  }
}
