package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Retries after a lost reply, on real Ratis servers.
@Exercise(value = "8.3", points = 4)
@Step(3)
@SeeHint(5)
@LargeTest
@Timeout(120)
class LostReplyTest {
  @Test
  void retry_afterAFailoverAndASnapshot_countsOnce(@TempDir Path folder) throws IOException {
    List<String> results =
        LostReplyLab.run(folder, client -> new SessionClient(client, 3)::write, _ -> {});
    rule("a retry returns the first reply and changes nothing, also at a new leader")
        .did("INCR orders: the reply is lost", "retry", "INCR refunds: the reply is lost")
        .did("the leader is killed, and the others restart from snapshots", "retry")
        .expect(List.of("returns 1, orders = 1", "returns 1, refunds = 1"))
        .got(results);
  }
}
