package dev.rediscover.types.hash;

import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.ACCESS;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.command.KeyFlag.RW;
import static dev.rediscover.command.KeyFlag.UPDATE;
import static dev.rediscover.command.KeySpec.ONE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.HashValue;
import dev.rediscover.collection.LiveFields;
import dev.rediscover.command.Call;
import dev.rediscover.command.Handler;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.expiry.ExpireTime;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.Holder;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// The commands that set, read and remove the TTLs of hash fields. Each replies with one integer
/// per field.
///
/// Thread: engine.
@NullMarked
final class FieldTtlCommands {
  private static final String SINCE = "7.4.0";
  private static final String COMPLEXITY = "O(N*log(M)) for N fields, where M fields have a TTL";

  private static final int NO_SUCH_FIELD = -2;
  private static final int NO_TTL = -1;
  private static final int CONDITION_NOT_MET = 0;
  private static final int CHANGED = 1;
  private static final int DELETED = 2;

  private FieldTtlCommands() {}

  static void addTo(CommandRows rows) {
    KeySpec write = ONE.with(RW, UPDATE);
    KeySpec read = ONE.with(RO, ACCESS);
    String condition = " [condition=(NX | XX | GT | LT)]";
    String fields = " FIELDS {numfields=integer field ...}";
    // formatter:off
    rows.add("HEXPIRE",    -6, write, expire(ExpireTime.IN_SECONDS), WRITE, DENYOOM, FAST)
        .doc(SINCE, COMPLEXITY, "Sets the TTL of hash fields in seconds.")
        .syntax("key seconds=integer" + condition + fields).emitsBy(EventRule.HEXPIRE);
    rows.add("HPEXPIRE",   -6, write, expire(ExpireTime.IN_MILLIS),  WRITE, DENYOOM, FAST)
        .doc(SINCE, COMPLEXITY, "Sets the TTL of hash fields in milliseconds.")
        .syntax("key milliseconds=integer" + condition + fields).emitsBy(EventRule.HPEXPIRE);
    rows.add("HEXPIREAT",  -6, write, expire(ExpireTime.AT_SECOND),  WRITE, DENYOOM, FAST)
        .doc(SINCE, COMPLEXITY, "Sets hash fields to expire at a Unix time in seconds.")
        .syntax("key unix-time-seconds=unix-time" + condition + fields)
        .emitsBy(EventRule.HEXPIREAT);
    rows.add("HPEXPIREAT", -6, write, expire(ExpireTime.AT_MILLI),   WRITE, DENYOOM, FAST)
        .doc(SINCE, COMPLEXITY, "Sets hash fields to expire at a Unix time in milliseconds.")
        .syntax("key unix-time-milliseconds=unix-time" + condition + fields)
        .emitsBy(EventRule.HPEXPIREAT);
    rows.add("HPERSIST",   -5, write, FieldTtlCommands::persist,     WRITE, FAST)
        .doc(SINCE, COMPLEXITY, "Removes the TTL of hash fields.").syntax("key" + fields);
    rows.add("HTTL",         -5, read, time(true, 1000),  READONLY, FAST)
        .doc(SINCE, "O(N) for N fields", "Returns the remaining TTL of hash fields in seconds.")
        .syntax("key" + fields);
    rows.add("HPTTL",        -5, read, time(true, 1),     READONLY, FAST)
        .doc(SINCE, "O(N) for N fields",
             "Returns the remaining TTL of hash fields in milliseconds.")
        .syntax("key" + fields);
    rows.add("HEXPIRETIME",  -5, read, time(false, 1000), READONLY, FAST)
        .doc(SINCE, "O(N) for N fields",
             "Returns the expiration of hash fields as a Unix time in seconds.")
        .syntax("key" + fields);
    rows.add("HPEXPIRETIME", -5, read, time(false, 1),    READONLY, FAST)
        .doc(SINCE, "O(N) for N fields",
             "Returns the expiration of hash fields as a Unix time in milliseconds.")
        .syntax("key" + fields);
    // formatter:on
  }

  private static Handler expire(ExpireTime unit) {
    return (call, reply) -> {
      Holder<HashValue> hash = HashLookup.toWrite(call);
      FieldArguments arguments = FieldArguments.ofExpire(call, unit);
      FieldChanges changes = FieldChanges.expiring(call, hash, arguments);
      List<Slice> fields = arguments.fields();
      reply.array(fields.size());
      for (Slice field : fields) {
        int id = hash.exists() ? hash.value().idOf(field) : HashValue.NO_ID;
        if (id == HashValue.NO_ID) {
          reply.integer(NO_SUCH_FIELD);
        } else if (arguments
            .condition()
            .allow(hash.value().deadlineOfId(id), arguments.deadline())) {
          changes.apply(field, id);
          reply.integer(changes.deletes() ? DELETED : CHANGED);
        } else {
          reply.integer(CONDITION_NOT_MET);
        }
      }
      changes.finish();
    };
  }

  private static void persist(Call call, RespWriter reply) {
    Holder<HashValue> hash = HashLookup.toWrite(call);
    FieldArguments arguments = FieldArguments.plain(call);
    FieldChanges changes = FieldChanges.expiring(call, hash, arguments);
    List<Slice> fields = arguments.fields();
    reply.array(fields.size());
    for (Slice field : fields) {
      int id = hash.exists() ? hash.value().idOf(field) : HashValue.NO_ID;
      if (id != HashValue.NO_ID) {
        reply.integer(changes.apply(field, id) ? CHANGED : NO_TTL);
      } else {
        reply.integer(NO_SUCH_FIELD);
      }
    }
    changes.finish();
  }

  /// Unlike TTL and EXPIRETIME, these commands round up to whole seconds.
  private static Handler time(boolean isRelative, long unitMillis) {
    return (call, reply) -> {
      LiveFields hash = HashLookup.liveFields(call);
      List<Slice> fields = FieldArguments.plain(call).fields();
      long base = isRelative ? call.nowMillis() : 0;
      reply.array(fields.size());
      for (Slice field : fields) {
        OptionalLong deadline = hash == null ? OptionalLong.empty() : hash.deadline(field);
        if (deadline.isEmpty()) {
          reply.integer(NO_SUCH_FIELD);
        } else if (deadline.getAsLong() == HashValue.NO_DEADLINE) {
          reply.integer(NO_TTL);
        } else {
          reply.integer(Math.ceilDiv(Math.max(0, deadline.getAsLong() - base), unitMillis));
        }
      }
    };
  }
}
