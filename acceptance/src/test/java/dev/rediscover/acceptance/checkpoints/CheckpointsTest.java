package dev.rediscover.acceptance.checkpoints;

import java.io.IOException;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Follows the end of each wrap-up with the core path solved up to that week. A second run with a
/// planted bug must give a specific wrong output, which shows that the learner's code is what runs.
/// Week 1 is in [FirstCheckpointTest].
@Order(2)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
@ResourceLock(PageValues.PORTS)
final class CheckpointsTest {
  private final LearnerClone clone = new LearnerClone();
  private final WrapUp wrapUp = new WrapUp(clone);

  @Test
  void week2_expiresAndEvictsKeys() throws IOException {
    wrapUp.follow(2);
    wrapUp.followOnTheReference();
    clone.edit("ExactLru", "return oldest;", "return newest;");
    wrapUp.followUntil("EXISTS key:1", ":1\n");
  }

  @Test
  void week3_survivesACrash() throws IOException {
    wrapUp.follow(3);
    clone.edit("BatchWriter", "int offset = 0;", "int offset = length;");
    wrapUp.followUntil("GET grape", "$-1\n");
  }

  @Test
  void week4_feedsAReplicaAndFailsOver() throws IOException {
    wrapUp.follow(4);
    clone.edit("History", "offset <= secondEnd", "false");
    wrapUp.followUntil("INFO stats", "…\nsync_full:1\nsync_partial_ok:0\n…\n");
  }

  @Test
  void week5_formsACluster() throws IOException {
    wrapUp.follow(5);
    clone.edit("Circle", "return index == places.length ? 0 : index;", "return 0;");
    // Two nodes fill up to the load bound of 5,734 slots, and the third gets the rest.
    wrapUp.followUntil("--cluster 3", "…\n… 4916 of …\n");
  }

  @Test
  void week6_movesSlotsUnderLoad() throws IOException {
    wrapUp.follow(6);
    clone.edit("SlotImport", "effects.take();", "effects.clear(); effects.take();");
    wrapUp.followUntil("GET grape", "$-1\n");
  }

  @Test
  void week7_keepsCommittedEntriesWhenTheLeaderCrashes() throws IOException {
    wrapUp.follow(7);
    // The leader waits for all nodes, so it commits nothing while one is down.
    clone.edit("BasicRaft", "stored[stored.length - majority()]", "stored[0]");
    wrapUp.followUntil("GET grape", "-TIMEOUT …\n");
  }

  @Test
  void week8_keepsItsDataWhenTheLeaderIsKilled() throws IOException {
    wrapUp.follow(8);
    clone.edit(
        "CopyMachine",
        "var applied =",
        """
        var latin1 = java.nio.charset.StandardCharsets.ISO_8859_1;
        data = new String(data, latin1).replace("414", "415").getBytes(latin1);
        var applied =
        """);
    wrapUp.followUntil("GET grape", "$3\n415\n");
  }
}
