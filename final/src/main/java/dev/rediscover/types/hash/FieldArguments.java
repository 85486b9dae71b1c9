package dev.rediscover.types.hash;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.FieldExpiry;
import dev.rediscover.collection.HashValue;
import dev.rediscover.command.Call;
import dev.rediscover.expiry.ExpireOptions;
import dev.rediscover.expiry.ExpireTime;
import dev.rediscover.resp.RespError;
import dev.rediscover.types.Arguments;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The arguments of a command with a `FIELDS numfields field ...` block. As in Redis 8.8, options
/// may stand before or after the block.
///
/// Thread: engine.
@NullMarked
final class FieldArguments {
  /// The latest deadline that Redis accepts for a field, in the year 4199.
  private static final long DEADLINE_MAX = (1L << 46) - 1;

  private final Call call;
  private int first;
  private int count;
  private int stride = 1;
  private long deadline = HashValue.NO_DEADLINE;
  private ExpireOptions condition = ExpireOptions.NONE;
  private boolean hasTtlFlag;
  private boolean onlyNew;
  private boolean onlyExisting;

  private FieldArguments(Call call) {
    this.call = call;
  }

  /// Parses `key FIELDS numfields field ...`.
  static FieldArguments plain(Call call) {
    if (!call.is(2, "FIELDS")) {
      throw new RespError("ERR Mandatory argument FIELDS is missing or not at the right position");
    }
    FieldArguments arguments = new FieldArguments(call);
    long count = Numbers.parseLong(call.word(3)).orElse(0);
    if (count < 1) {
      throw new RespError("ERR Number of fields must be a positive integer");
    }
    if (count != call.count() - 4L) {
      throw new RespError("ERR The `numfields` parameter must match the number of arguments");
    }
    arguments.first = 4;
    arguments.count = (int) count;
    return arguments;
  }

  /// Parses the arguments of HEXPIRE and its variants.
  static FieldArguments ofExpire(Call call, ExpireTime unit) {
    FieldArguments arguments = new FieldArguments(call);
    arguments.readDeadline(2, unit);
    ExpireOptions options = ExpireOptions.NONE;
    int at = 3;
    while (at < call.count()) {
      if (call.is(at, "FIELDS")) {
        arguments.requireFirstBlock();
        if (at + 2 >= call.count()) {
          throw new RespError("ERR FIELDS requires at least numfields and one field argument");
        }
        at = arguments.readBlock(at, "ERR Parameter `numFields` should be greater than 0");
      } else if (isCondition(call, at)) {
        options = options.with(call.word(at++));
      } else {
        throw unknown(call, at);
      }
    }
    arguments.requireBlock();
    if (options.nx() ? options.xx() || options.gt() || options.lt() : hasTwoOthers(options)) {
      throw new RespError("ERR Multiple condition flags specified");
    }
    arguments.condition = options;
    return arguments;
  }

  private static boolean isCondition(Call call, int at) {
    return call.is(at, "NX") || call.is(at, "XX") || call.is(at, "GT") || call.is(at, "LT");
  }

  private static boolean hasTwoOthers(ExpireOptions options) {
    return options.xx() ? options.gt() || options.lt() : options.gt() && options.lt();
  }

  /// Parses the arguments of HGETEX.
  static FieldArguments ofGet(Call call) {
    FieldArguments arguments = new FieldArguments(call);
    arguments.readOptions("PERSIST");
    return arguments;
  }

  /// Parses the arguments of HSETEX, whose block holds a value after each field.
  static FieldArguments ofSet(Call call) {
    FieldArguments arguments = new FieldArguments(call);
    arguments.stride = 2;
    arguments.readOptions("KEEPTTL");
    return arguments;
  }

  /// @param ttlFlag the option that may replace an expiration time
  private void readOptions(String ttlFlag) {
    int at = 2;
    while (at < call.count()) {
      ExpireTime unit = Arguments.expireUnit(call, at);
      if (call.is(at, "FIELDS")) {
        requireFirstBlock();
        if (at + 1 == call.count()) {
          throw RespError.wrongArity(call.command().name());
        }
        at = readBlock(at, "ERR invalid number of fields");
      } else if (unit != null || call.is(at, ttlFlag)) {
        at = readExpiration(at, unit, ttlFlag);
      } else if (stride == 2 && (call.is(at, "FNX") || call.is(at, "FXX"))) {
        if (onlyNew || onlyExisting) {
          throw new RespError("ERR Only one of FXX or FNX arguments can be specified");
        }
        onlyNew = call.is(at++, "FNX");
        onlyExisting = !onlyNew;
      } else {
        throw unknown(call, at);
      }
    }
    requireBlock();
  }

  /// Returns the position of the next argument.
  private int readExpiration(int at, @Nullable ExpireTime unit, String ttlFlag) {
    if (hasTtlFlag || hasDeadline()) {
      throw new RespError(
          "ERR Only one of EX, PX, EXAT, PXAT or " + ttlFlag + " arguments can be specified");
    }
    if (unit == null) {
      hasTtlFlag = true;
      return at + 1;
    }
    if (at + 1 == call.count()) {
      throw new RespError("ERR missing expire time");
    }
    readDeadline(at + 1, unit);
    return at + 2;
  }

  private void readDeadline(int at, ExpireTime unit) {
    long amount = call.integer(at);
    if (amount < 0) {
      throw new RespError("ERR invalid expire time, must be >= 0");
    }
    // In an RDB file, 0 stands for no deadline.
    deadline = Math.max(1, unit.deadlineMillis(amount, call.nowMillis(), call.command().name()));
    // Valkey has no such limit, and what it has logged must load.
    if (deadline > DEADLINE_MAX && !FieldExpiry.of(call.keyspace()).isReplaying(call.word(1))) {
      throw new RespError("ERR invalid expire time in '" + call.command().name() + "' command");
    }
  }

  /// Returns the position after the block whose keyword is at `at`.
  private int readBlock(int at, String invalidCount) {
    long fields = Numbers.parseLong(call.word(at + 1)).orElse(0);
    if (fields < 1 || fields > Integer.MAX_VALUE) {
      throw new RespError(invalidCount);
    }
    first = at + 2;
    if (fields * stride > call.count() - first) {
      throw new RespError("ERR wrong number of arguments");
    }
    count = (int) fields;
    return first + count * stride;
  }

  private void requireFirstBlock() {
    if (count > 0) {
      throw new RespError("ERR FIELDS keyword specified multiple times");
    }
  }

  private void requireBlock() {
    if (count == 0) {
      throw new RespError("ERR missing FIELDS argument");
    }
  }

  private static RespError unknown(Call call, int at) {
    return new RespError("ERR unknown argument: " + call.word(at).untilNul());
  }

  /// The names of the fields, in the order of the command.
  List<Slice> fields() {
    List<Slice> fields = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      fields.add(call.word(first + i * stride));
    }
    return fields;
  }

  /// The value that HSETEX gives the field at this index.
  Slice value(int index) {
    return call.word(first + index * stride + 1);
  }

  boolean hasDeadline() {
    return deadline != HashValue.NO_DEADLINE;
  }

  /// Unix time in milliseconds, or [HashValue#NO_DEADLINE].
  long deadline() {
    return deadline;
  }

  /// Whether the deadline is not in the future, so that the fields are deleted at once.
  boolean isDeadlinePast() {
    return hasDeadline()
        && deadline <= call.nowMillis()
        && !FieldExpiry.of(call.keyspace()).isReplaying(call.word(1));
  }

  /// NX, XX, GT or LT.
  ExpireOptions condition() {
    return condition;
  }

  /// Whether HGETEX has PERSIST, or HSETEX has KEEPTTL.
  boolean hasTtlFlag() {
    return hasTtlFlag;
  }

  /// Whether FNX or FXX permits HSETEX to set a field.
  boolean permits(boolean exists) {
    return exists ? !onlyNew : !onlyExisting;
  }
}
