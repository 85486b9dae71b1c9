package dev.rediscover.types.string;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.expiry.ExpireTime;
import dev.rediscover.resp.RespError;
import dev.rediscover.store.Keyspace;
import dev.rediscover.types.Arguments;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The TTL options of a command that stores strings: EX, PX, EXAT, PXAT or KEEPTTL.
///
/// Thread: engine.
@NullMarked
final class StringTtlOptions {
  private static final Slice PXAT = Slice.of("PXAT");
  private static final Slice KEEPTTL = Slice.of("KEEPTTL");

  private final Call call;
  private boolean keepsTtl;
  private @Nullable ExpireTime unit;
  private int timeIndex;
  private long deadlineMillis;

  StringTtlOptions(Call call) {
    this.call = call;
  }

  /// Parses the option at this index.
  ///
  /// @return the index of the next option
  /// @throws RespError if it is not a TTL option, or conflicts with an earlier one
  int parse(int index) {
    if (call.is(index, "KEEPTTL") && unit == null) {
      keepsTtl = true;
      return index + 1;
    }
    ExpireTime named = Arguments.expireUnit(call, index);
    if (named == null || keepsTtl || (unit != null && unit != named) || index + 1 == call.count()) {
      throw RespError.syntax();
    }
    unit = named;
    timeIndex = index + 1;
    return index + 2;
  }

  /// Validates the expire time. Redis does so after it has checked the syntax of all options.
  void validate() {
    if (unit != null) {
      deadlineMillis =
          unit.deadlineMillisOfSet(
              call.integer(timeIndex), call.nowMillis(), call.command().name());
    }
  }

  /// Stores a string, and propagates it as an unconditional SET that Redis 7.0 can replay.
  void store(Slice key, Slice value) {
    Keyspace keyspace = call.keyspace();
    call.changed(1);
    if (keepsTtl) {
      keyspace.putKeepingDeadline(key, value);
      call.effect("SET", key, value, KEEPTTL);
    } else if (unit == null) {
      keyspace.put(key, value);
      call.effect("SET", key, value);
    } else {
      keyspace.setDeadlineMillis(keyspace.put(key, value), deadlineMillis);
      call.effect("SET", key, value, PXAT, call.number(deadlineMillis));
    }
  }
}
