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

/// A member catches up from the leader's snapshot, on real Ratis servers.
@Exercise(value = "8.2", points = 5)
@Step(3)
@SeeHint(5)
@LargeTest
@Timeout(120)
class CatchUpTest {
  @Test
  void formerLeader_catchesUpFromASnapshot(@TempDir Path folder) throws IOException {
    // A placeholder shows here at once, instead of in a starting server.
    StoreFixture.start(folder.resolve("first"));
    List<String> replies = CatchUpLab.run(folder, _ -> {});
    rule("a member that has caught up from a snapshot has exactly the group's data")
        .did("SET old 7", "INCR hits", "the leader stops", "DEL old", "INCR hits")
        .did("the others purge their logs", "it restarts, and answers GET old, GET hits")
        .expect(List.of("_", "+2"))
        .got(replies);
  }
}
