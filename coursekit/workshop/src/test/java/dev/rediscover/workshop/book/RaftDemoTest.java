package dev.rediscover.workshop.book;

import static dev.rediscover.simulator.Time.MILLISECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.run.Run;
import dev.rediscover.simulator.run.RunResult;
import dev.rediscover.simulator.schedule.Fault;
import dev.rediscover.simulator.schedule.PlannedRequest;
import dev.rediscover.simulator.schedule.Schedule;
import dev.rediscover.simulator.schedule.Step;
import dev.rediscover.simulator.trace.Trace;
import dev.rediscover.simulator.viewer.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The traces in `book/demos` are what the simulator draws today. `-Dregenerate` rewrites them.
final class RaftDemoTest {
  private static final Path DEMOS = Path.of("../../book/demos");
  private static final Path VIEWER =
      Path.of("../simulator/src/main/resources/dev/rediscover/simulator");

  /// With this seed there are three nodes, and node 0 wins the first election.
  private static final long SEED = 2;

  private static final Step FIRST_WRITE = write(400, "x=1");
  private static final List<Step> ISOLATED_LEADER =
      List.of(
          FIRST_WRITE,
          new Fault(FaultKind.PARTITION, 500 * MILLISECOND, 1_000 * MILLISECOND, -1, 1, 0),
          write(550, "x=2"));

  @TempDir Path folder;

  @Test
  void election_commitsAWriteAndIsInTheBook() throws IOException {
    var demo = new RaftDemo(false);
    RunResult result = draw("election", "A normal election", demo, List.of(FIRST_WRITE), 170);
    assertThat(result.broken()).isNull();
    assertThat(demo.acknowledged()).containsExactly("x=1");
    assertPublished("election", "timer");
  }

  @Test
  void wrongCommitRule_losesAWriteAndIsInTheBook() throws IOException {
    var demo = new RaftDemo(true);
    RunResult result = draw("lost-write", "A lost write", demo, ISOLATED_LEADER, 1_000);
    assertThat(result.broken()).isNotNull();
    assertThat(result.broken().rule()).isEqualTo(RaftDemo.DURABLE);
    assertThat(demo.acknowledged()).containsExactly("x=1", "x=2");
    assertPublished("lost-write", "fault");
  }

  @Test
  void rightCommitRule_losesNothingInTheSamePartition() {
    var demo = new RaftDemo(false);
    var run = new Run(demo, SEED, new Schedule(ISOLATED_LEADER), null);
    assertThat(run.go(1_000).broken()).isNull();
    assertThat(demo.acknowledged()).containsExactly("x=1");
  }

  private static Step write(long millis, String command) {
    return new PlannedRequest(millis * MILLISECOND, 0, new RaftDemo.Write(command));
  }

  private RunResult draw(String name, String title, RaftDemo demo, List<Step> steps, long events)
      throws IOException {
    var trace = new Trace(demo.display());
    var run = new Run(demo, SEED, new Schedule(steps), trace);
    RunResult result = run.go(events);
    new Page(title, result, trace, run.nodes(), List.of(), 0, "").write(folder.resolve(name));
    return result;
  }

  /// The book inserts the viewer's files, and a reader has no test to replay.
  ///
  /// @param opensAt the page opens on the first event of this kind, where the action begins
  private void assertPublished(String name, String opensAt) throws IOException {
    String page =
        Files.readString(folder.resolve(name))
            .replaceFirst("(?s)<details>.*</details>\n", "")
            .replace("id=\"trace\"", "id=\"trace\" data-opens-at=\"" + opensAt + "\"");
    for (String file :
        List.of("page.css", "viewer.css", "viewer.html", "sequence.js", "viewer.js")) {
      page = page.replace(Files.readString(VIEWER.resolve(file)), "{{" + file + "}}");
    }
    Path published = DEMOS.resolve(name + ".html");
    if (System.getProperty("regenerate") != null) {
      Files.writeString(published, page);
    }
    assertThat(published).as("run this test with -Dregenerate").hasContent(page);
  }
}
