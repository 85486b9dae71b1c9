package dev.rediscover.types;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.expiry.ExpireTime;
import dev.rediscover.resp.RespError;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Parses the kinds of argument that many commands share.
@NullMarked
public final class Arguments {
  private Arguments() {}

  /// As [#inRange], without an upper bound.
  public static long atLeast(Call call, int at, long min, String error) {
    return inRange(call, at, min, Long.MAX_VALUE, error);
  }

  /// Parses an integer. A non-numeric value gets the same error as one outside the range.
  public static long inRange(Call call, int at, long min, long max, String error) {
    long number = call.integer(at, error);
    if (number < min || number > max) {
      throw new RespError(error);
    }
    return number;
  }

  /// Returns true for the first keyword and false for the second. Any other is a syntax error.
  public static boolean either(Call call, int at, String yes, String no) {
    boolean isYes = call.is(at, yes);
    if (!isYes && !call.is(at, no)) {
      throw RespError.syntax();
    }
    return isYes;
  }

  /// Returns the unit of EX, PX, EXAT or PXAT, or null for another argument.
  public static @Nullable ExpireTime expireUnit(Call call, int at) {
    if (call.is(at, "EX")) {
      return ExpireTime.IN_SECONDS;
    } else if (call.is(at, "PX")) {
      return ExpireTime.IN_MILLIS;
    } else if (call.is(at, "EXAT")) {
      return ExpireTime.AT_SECOND;
    }
    return call.is(at, "PXAT") ? ExpireTime.AT_MILLI : null;
  }

  /// Returns the arguments from this position to the end.
  public static Stream<Slice> from(Call call, int first) {
    return IntStream.range(first, call.count()).mapToObj(call::word);
  }
}
