package dev.rediscover.tracking;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.pubsub.Subscriber;
import dev.rediscover.resp.RespError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;

/// What a client wants to be told of: the words behind CLIENT TRACKING ON.
///
/// Thread: any.
///
/// @param redirect the id of the client that is to get the messages, or 0
/// @param broadcasts whether it's told of every key that begins with one of the prefixes, and not of those that it
///     has read
/// @param optIn whether only those keys count that it reads after CLIENT CACHING YES
/// @param optOut whether those keys don't count that it reads after CLIENT CACHING NO
/// @param noLoop whether it isn't told of what it changes itself
public record TrackingOptions(
    long redirect,
    boolean broadcasts,
    boolean optIn,
    boolean optOut,
    boolean noLoop,
    List<Slice> prefixes) {
  private static final int FIRST = 3;
  private static final long PREFIX_OVERHEAD_BYTES = 350;

  /// @param clients finds a client by its id
  /// @throws RespError if the words make no sense, or not together
  public static TrackingOptions of(Call call, LongFunction<Subscriber> clients) {
    long redirect = 0;
    boolean broadcasts = false;
    boolean optIn = false;
    boolean optOut = false;
    boolean noLoop = false;
    List<Slice> prefixes = new ArrayList<>();
    for (int i = FIRST; i < call.count(); i++) {
      boolean more = i + 1 < call.count();
      if (call.is(i, "REDIRECT") && more) {
        if (redirect != 0) {
          throw new RespError("ERR A client can only redirect to a single other client");
        }
        redirect = call.integer(++i);
        if (clients.apply(redirect) == null) {
          throw new RespError("ERR The client ID you want redirect to does not exist");
        }
      } else if (call.is(i, "PREFIX") && more) {
        prefixes.add(call.word(++i).copy());
      } else if (call.is(i, "BCAST")) {
        broadcasts = true;
      } else if (call.is(i, "OPTIN")) {
        optIn = true;
      } else if (call.is(i, "OPTOUT")) {
        optOut = true;
      } else if (call.is(i, "NOLOOP")) {
        noLoop = true;
      } else {
        throw RespError.syntax();
      }
    }
    return new TrackingOptions(redirect, broadcasts, optIn, optOut, noLoop, prefixes);
  }

  /// @param now what the client wanted before, or null
  /// @throws RespError if these don't go together, or not with those
  void check(TrackingOptions now) {
    if (!broadcasts && !prefixes.isEmpty()) {
      throw new RespError("ERR PREFIX option requires BCAST mode to be enabled");
    }
    if (now != null && now.broadcasts != broadcasts) {
      throw cannotSwitch("BCAST mode on/off");
    }
    if (broadcasts && (optIn || optOut)) {
      throw new RespError("ERR OPTIN and OPTOUT are not compatible with BCAST");
    }
    if (optIn && optOut) {
      throw new RespError("ERR You can't specify both OPTIN mode and OPTOUT mode");
    }
    if (now != null && (optIn && now.optOut || optOut && now.optIn)) {
      throw cannotSwitch("OPTIN/OPTOUT mode");
    }
    for (int i = 0; i < prefixes.size(); i++) {
      if (now != null) {
        checkOverlap(prefixes.get(i), now.prefixes, "an existing prefix");
      }
      checkOverlap(
          prefixes.get(i), prefixes.subList(i + 1, prefixes.size()), "another provided prefix");
    }
  }

  private static RespError cannotSwitch(String what) {
    return new RespError(
        "ERR You can't switch "
            + what
            + " before disabling tracking for this client, and then re-enabling it with a different"
            + " mode.");
  }

  private static void checkOverlap(Slice prefix, List<Slice> others, String what) {
    for (Slice other : others) {
      if (begins(prefix, other) || begins(other, prefix)) {
        throw new RespError(
            "ERR Prefix '"
                + prefix
                + "' overlaps with "
                + what
                + " '"
                + other
                + "'. Prefixes for a single client must not overlap.");
      }
    }
  }

  /// Whether a text begins with another one.
  static boolean begins(Slice text, Slice prefix) {
    return text.length() >= prefix.length()
        && Arrays.equals(
            text.array(),
            text.offset(),
            text.offset() + prefix.length(),
            prefix.array(),
            prefix.offset(),
            prefix.offset() + prefix.length());
  }

  /// Estimates the memory that the server keeps for the prefixes.
  long prefixBytes() {
    return prefixes.stream().mapToLong(prefix -> PREFIX_OVERHEAD_BYTES + prefix.length()).sum();
  }

  /// The same, and the prefixes of before.
  TrackingOptions with(TrackingOptions now) {
    List<Slice> all = new ArrayList<>(now == null ? List.of() : now.prefixes);
    all.addAll(broadcasts && prefixes.isEmpty() ? List.of(Slice.of("")) : prefixes);
    return new TrackingOptions(
        redirect, broadcasts, optIn, optOut, noLoop, all.stream().distinct().sorted().toList());
  }
}
