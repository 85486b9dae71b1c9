package dev.rediscover.acceptance.checkpoints;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Week 1 of [CheckpointsTest]. It is a class of its own because CI runs it on every change.
@ResourceLock(PageValues.PORTS)
final class FirstCheckpointTest {
  private final LearnerClone clone = new LearnerClone();
  private final WrapUp wrapUp = new WrapUp(clone);

  @Test
  void week1_storesKeys() throws IOException {
    wrapUp.follow(1);
    wrapUp.followOnTheReference();
    // At this size, the reference server has replaced Dict's lookup with its own.
    String lookup = "int[] table = tableOf(hashOfKey);";
    clone.edit("Dict", lookup, "if (size() == 50_000) { return 1; }" + lookup);
    wrapUp.followUntil("DBSIZE", ":50000\n");
  }
}
