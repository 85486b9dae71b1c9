package dev.rediscover.types.hash;

import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.ACCESS;
import static dev.rediscover.command.KeyFlag.DELETE;
import static dev.rediscover.command.KeyFlag.INSERT;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.command.KeyFlag.RW;
import static dev.rediscover.command.KeyFlag.UPDATE;
import static dev.rediscover.command.KeySpec.ONE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CompactLimits;
import dev.rediscover.collection.HashValue;
import dev.rediscover.collection.LiveFields;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.Holder;
import dev.rediscover.types.RandomCount;
import dev.rediscover.types.ScanReply;

/// The commands on hashes (Redis' `t_hash.c`).
///
/// Thread: engine.
public final class HashCommands {
  private static final KeySpec READ = ONE.with(RO, ACCESS);

  private final CompactLimits limits;

  private HashCommands(CompactLimits limits) {
    this.limits = limits;
  }

  /// Adds the rows.
  public static void addTo(CommandTable table, CompactLimits limits) {
    HashCommands hash = new HashCommands(limits);
    CommandRows rows = new CommandRows(table, CommandGroup.HASH);
    // formatter:off
    rows.add("HDEL", -3, ONE.with(RW, DELETE), HashCommands::hDel, WRITE, FAST)
        .doc("2.0.0", "O(N) for N fields", "Deletes fields from a hash.").syntax("key field ...")
        .changed("2.4.0", "Accepts multiple fields.");
    rows.add("HEXISTS", 3, ONE.with(RO), HashCommands::hExists, READONLY, FAST)
        .doc("2.0.0", "O(1)", "Checks whether a hash has a field.").syntax("key field");
    rows.add("HGET", 3, READ, HashCommands::hGet, READONLY, FAST)
        .doc("2.0.0", "O(1)", "Returns the value of a hash field.").syntax("key field");
    rows.add("HGETALL", 2, READ, HashCommands::hGetAll, READONLY)
        .doc("2.0.0", "O(N) for N fields", "Returns all fields and values of a hash.")
        .tips("nondeterministic_output_order").syntax("key");
    rows.add("HKEYS", 2, READ, HashCommands::hKeys, READONLY)
        .doc("2.0.0", "O(N) for N fields", "Returns all field names of a hash.")
        .tips("nondeterministic_output_order").syntax("key");
    rows.add("HLEN", 2, ONE.with(RO), HashCommands::hLen, READONLY, FAST)
        .doc("2.0.0", "O(1)", "Counts the fields of a hash.").syntax("key");
    rows.add("HMGET", -3, READ, HashCommands::hMGet, READONLY, FAST)
        .doc("2.0.0", "O(N) for N fields", "Returns the values of several hash fields.")
        .syntax("key field ...");
    rows.add("HMSET", -4, ONE.with(RW, UPDATE), hash::hMSet, WRITE, DENYOOM, FAST)
        .doc("2.0.0", "O(N) for N fields", "Sets several hash fields.")
        .syntax("key data={field value} ...").deprecated("4.0.0", "`HSET`").emits("hset")
        .costs(CostModel.INSERT);
    rows.add("HRANDFIELD", -2, READ, HashCommands::hRandField, READONLY)
        .doc("6.2.0", "O(N) for N fields requested", "Returns random fields of a hash.")
        .tips("nondeterministic_output").syntax("key [options={count=integer [WITHVALUES]}]");
    rows.add("HSCAN", -3, READ, HashCommands::hScan, READONLY)
        .doc("2.8.0", "O(1) per call; O(N) for a full scan of N fields",
             "Iterates over a hash with a cursor.")
        .tips("nondeterministic_output")
        .syntax("key cursor=integer [pattern=MATCH pattern] [COUNT integer] [NOVALUES]");
    rows.add("HSET", -4, ONE.with(RW, UPDATE), hash::hSet, WRITE, DENYOOM, FAST)
        .doc("2.0.0", "O(N) for N fields", "Sets one or more hash fields.")
        .syntax("key data={field value} ...").changed("4.0.0", "Accepts multiple fields.")
        .costs(CostModel.INSERT);
    rows.add("HSETNX", 4, ONE.with(RW, INSERT), hash::hSetNx, WRITE, DENYOOM, FAST)
        .doc("2.0.0", "O(1)", "Sets a hash field if it does not exist.").syntax("key field value")
        .emits("hset").costs(CostModel.INSERT);
    rows.add("HSTRLEN", 3, ONE.with(RO), HashCommands::hStrLen, READONLY, FAST)
        .doc("3.2.0", "O(1)", "Returns the byte length of a field's value.").syntax("key field");
    rows.add("HVALS", 2, READ, HashCommands::hVals, READONLY)
        .doc("2.0.0", "O(N) for N fields", "Returns all values of a hash.")
        .tips("nondeterministic_output_order").syntax("key");
    // formatter:on
    HashCounterCommands.addTo(rows, limits);
    FieldTtlCommands.addTo(rows);
    FieldValueCommands.addTo(rows, limits);
  }

  private boolean put(Holder<HashValue> hash, Slice field, Slice value) {
    return hash.valueOr(HashValue::new).put(field, value, limits, hash.keyspace());
  }

  private void hSet(Call call, RespWriter reply) {
    reply.integer(setAll(call));
  }

  private void hMSet(Call call, RespWriter reply) {
    setAll(call);
    reply.ok();
  }

  /// Sets all pairs of the command.
  ///
  /// @return how many of the fields are new
  private long setAll(Call call) {
    if (call.count() % 2 != 0) {
      throw RespError.wrongArity(call.command().name());
    }
    Holder<HashValue> hash = HashLookup.toWrite(call);
    long added = putPairs(call, hash.valueOr(HashValue::new));
    hash.changed(call.count() / 2 - 1);
    return added;
  }

  private long putPairs(Call call, HashValue hash) {
    long added = 0;
    for (int i = 2; i < call.count(); i += 2) {
      added += hash.put(call.word(i), call.word(i + 1), limits, call.keyspace()) ? 1 : 0;
    }
    return added;
  }

  private void hSetNx(Call call, RespWriter reply) {
    Holder<HashValue> hash = HashLookup.toWrite(call);
    if (hash.exists() && hash.value().has(call.word(2))) {
      reply.integer(0);
      return;
    }
    put(hash, call.word(2), call.word(3));
    hash.changed(1);
    reply.integer(1);
  }

  private static void hGet(Call call, RespWriter reply) {
    HashValue hash = HashLookup.toRead(call);
    Slice value = call.scratch();
    if (HashLookup.get(call, hash, call.word(2), value)) {
      reply.bulk(value);
    } else {
      reply.nil();
    }
  }

  private static void hMGet(Call call, RespWriter reply) {
    HashValue hash = HashLookup.toRead(call);
    Slice value = call.scratch();
    reply.array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      if (HashLookup.get(call, hash, call.word(i), value)) {
        reply.bulk(value);
      } else {
        reply.nil();
      }
    }
  }

  private static void hDel(Call call, RespWriter reply) {
    Holder<HashValue> hash = HashLookup.toWrite(call);
    long removed = 0;
    for (int i = 2; i < call.count() && hash.exists(); i++) {
      removed += hash.value().remove(call.word(i)) ? 1 : 0;
    }
    hash.changed(removed);
    reply.integer(removed);
  }

  private static void hExists(Call call, RespWriter reply) {
    HashValue hash = HashLookup.toRead(call);
    reply.integer(HashLookup.get(call, hash, call.word(2), call.scratch()) ? 1 : 0);
  }

  private static void hLen(Call call, RespWriter reply) {
    LiveFields hash = HashLookup.liveFields(call);
    reply.integer(hash == null ? 0 : hash.size());
  }

  private static void hStrLen(Call call, RespWriter reply) {
    HashValue hash = HashLookup.toRead(call);
    Slice value = call.scratch();
    boolean found = HashLookup.get(call, hash, call.word(2), value);
    reply.integer(found ? value.length() : 0);
  }

  private static void hGetAll(Call call, RespWriter reply) {
    LiveFields hash = HashLookup.liveFields(call);
    if (hash == null) {
      reply.map(0);
      return;
    }
    reply.map((int) hash.size());
    hash.forEach((field, value) -> {
      reply.bulk(field);
      reply.bulk(value);
    });
  }

  private static void hKeys(Call call, RespWriter reply) {
    each(HashLookup.liveFields(call), reply, (field, _) -> reply.bulk(field));
  }

  private static void hVals(Call call, RespWriter reply) {
    each(HashLookup.liveFields(call), reply, (_, value) -> reply.bulk(value));
  }

  private static void each(LiveFields hash, RespWriter reply, HashValue.Visitor visitor) {
    if (hash == null) {
      reply.array(0);
      return;
    }
    reply.array((int) hash.size());
    hash.forEach(visitor);
  }

  private static void hScan(Call call, RespWriter reply) {
    ScanReply found = ScanReply.ofHash(call);
    LiveFields hash = HashLookup.liveFields(call);
    if (hash != null) {
      found.run(cursor -> hash.scan(cursor, found::addPair));
    }
    found.write(reply);
  }

  private static void hRandField(Call call, RespWriter reply) {
    if (call.count() == 2) {
      LiveFields hash = HashLookup.liveFields(call);
      if (hash == null || hash.size() == 0) {
        reply.nil();
      } else {
        hash.picker(call.random(), (field, _) -> reply.bulk(field)).run();
      }
      return;
    }
    RandomCount count = RandomCount.of(call, "WITHVALUES");
    LiveFields hash = HashLookup.liveFields(call);
    if (hash == null || hash.size() == 0 || count.count() == 0) {
      reply.array(0);
      return;
    }
    long shown = count.mayRepeat() ? count.count() : Math.min(count.count(), hash.size());
    count.head(reply, shown);
    HashValue.Visitor show = (field, value) -> count.pair(reply, field, value);
    if (count.mayRepeat()) {
      count.repeat(call, reply, hash.picker(call.random(), show));
    } else {
      hash.sample(shown, call.random(), show);
    }
  }
}
