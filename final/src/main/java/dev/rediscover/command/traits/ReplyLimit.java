package dev.rediscover.command.traits;

import dev.rediscover.command.Call;
import dev.rediscover.resp.RespError;
import org.jspecify.annotations.NullMarked;

/// A session whose memory for replies can run out.
@NullMarked
public interface ReplyLimit {
  /// The error for a write that is refused because of its reply.
  String NO_ROOM = "OOM not enough memory for the reply. Ask for fewer elements";

  /// A reply up to this size stays in the writer's array, so it needs no check.
  int UNCHECKED_BYTES = 1 << 16;

  /// An upper bound for the header and terminator of one element of a reply, or for a score.
  int FRAMING_BYTES = 32;

  /// Returns whether the running command may add this much to its reply. It may add nothing if a
  /// part of the reply is lost already.
  boolean hasRoomForReply(long bytes);

  /// Refuses a write that would hand out more data than its reply can hold. Call it before the
  /// command changes anything.
  ///
  /// @throws RespError if there is no room
  static void require(Call call, long bytes) {
    if (bytes > UNCHECKED_BYTES
        && call.session() instanceof ReplyLimit limit
        && !limit.hasRoomForReply(bytes)) {
      throw new RespError(NO_ROOM);
    }
  }
}
