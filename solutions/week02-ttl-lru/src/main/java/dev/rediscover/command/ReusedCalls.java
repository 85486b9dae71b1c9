package dev.rediscover.command;

import dev.rediscover.bytes.ReusedSlices;
import org.jspecify.annotations.NullMarked;

/// Detaches a [Call] from its last command.
@NullMarked
public final class ReusedCalls {
  private ReusedCalls() {}

  /// Lets a finished command's request, client and values be collected.
  public static void clear(Call call) {
    call.begin(null, null);
    ReusedSlices.clear(call.scratch());
    ReusedSlices.clear(call.otherScratch());
  }
}
