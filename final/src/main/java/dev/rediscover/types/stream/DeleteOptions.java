package dev.rediscover.types.stream;

import dev.rediscover.command.Call;
import dev.rediscover.resp.RespError;
import dev.rediscover.types.Arguments;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The options of XDELEX and XACKDEL, which may come in any order.
///
/// @param firstId the index of the first ID among the command's arguments
/// @param idCount the number of IDs, at least 1
@NullMarked
record DeleteOptions(Policy policy, int firstId, int idCount) {
  static final String SYNTAX =
      "[condition=(KEEPREF | DELREF | ACKED)] ids=IDS {numids=integer id ...}";

  private static final String INVALID_COUNT = "ERR Number of IDs must be a positive integer";

  /// What happens to an entry that consumer groups still refer to.
  enum Policy {
    /// Deletes the entry, and leaves its ID in the pending entries lists.
    KEEPREF,
    /// Deletes the entry, and removes its ID from every pending entries list.
    DELREF,
    /// Keeps the entry until every group has read and acknowledged it.
    ACKED
  }

  /// Parses the arguments from index `from` on. The IDs themselves are not validated. The
  /// commands' arity leaves at least three arguments, so a missing IDS is a syntax error.
  static DeleteOptions parse(Call call, int from) {
    Policy policy = null;
    int firstId = 0;
    int idCount = 0;
    for (int i = from; i < call.count(); i++) {
      Policy named = policyAt(call, i);
      if (named != null && policy == null) {
        policy = named;
      } else if (call.is(i, "IDS") && i + 1 < call.count()) {
        firstId = i + 2;
        idCount = idCount(call, i + 1);
        i += 1 + idCount;
      } else {
        throw RespError.syntax();
      }
    }
    return new DeleteOptions(policy == null ? Policy.KEEPREF : policy, firstId, idCount);
  }

  private static @Nullable Policy policyAt(Call call, int index) {
    for (Policy policy : Policy.values()) {
      if (call.is(index, policy.name())) {
        return policy;
      }
    }
    return null;
  }

  private static int idCount(Call call, int index) {
    long count = Arguments.atLeast(call, index, 1, INVALID_COUNT);
    if (count > call.count() - index - 1) {
      throw new RespError("ERR The `numids` parameter must match the number of arguments");
    }
    return (int) count;
  }
}
