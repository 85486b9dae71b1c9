package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.history.Anomaly;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Reads while the leader is cut off, on real Ratis servers.
@Exercise(value = "8.4", points = 3)
@Step(3)
@SeeHint(5)
@LargeTest
@Timeout(120)
class StaleReadTest {
  @Test
  void isolatedLeader_servesNoStaleRead(@TempDir Path folder) throws IOException {
    // A placeholder shows here, even if query does not call it yet.
    var _ = LinearizableReads.readIndex(new ScriptedMember());
    try (LocalGroup servers = StaleReadLab.group(folder)) {
      var trace = new ArrayList<String>();
      Anomaly anomaly = new StaleReadLab(servers, trace::add).run();
      rule("a read sees every acknowledged write, even if it reaches an isolated leader")
          .did(trace.toArray(String[]::new))
          .expect("a linearizable history")
          .got(anomaly == null ? "a linearizable history" : "GET -> " + anomaly.wrong().answer());
    }
  }
}
