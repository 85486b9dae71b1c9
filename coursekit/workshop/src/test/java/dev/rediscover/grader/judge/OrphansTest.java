package dev.rediscover.grader.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.workshop.handout.TestShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a grader leaves behind that had no time to clean up.
// Processes start.
@Timeout(1800)
class OrphansTest {
  @TempDir Path root;
  @TempDir Path temporary;

  @Test
  void processes_whoseGraderIsKilled_end() throws IOException, InterruptedException {
    Launch.show(temporary);
    Process grader =
        TestShell.java("-Djava.io.tmpdir=" + temporary, BusyGrader.class.getName(), root.toString())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("said.txt").toFile())
            .start();
    List<ProcessHandle> left = List.of();
    try {
      while (!BusyGrader.isAtWork(temporary)) {
        boolean ended = grader.waitFor(50, TimeUnit.MILLISECONDS);
        assertThat(ended).as(() -> "ended: " + Texts.read(root.resolve("said.txt"))).isFalse();
      }
      left = grader.descendants().toList();
      assertThat(left).as("a compiler and a submission, at least").hasSizeGreaterThan(1);
      // As kill -9 does it: nothing of the grader runs any more.
      grader.destroyForcibly();
      for (ProcessHandle child : left) {
        Poll.eventually(child.info().command() + " has exited", () -> isGone(child));
      }
    } finally {
      grader.destroyForcibly();
      left.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /// Linux keeps a process that has ended until somebody asks how.
  private static boolean isGone(ProcessHandle process) {
    if (!process.isAlive()) {
      return true;
    }
    Path state = Path.of("/proc", String.valueOf(process.pid()), "stat");
    try {
      return Files.exists(Path.of("/proc/self/stat"))
          && Files.readString(state).replaceFirst(".*\\)", "").strip().startsWith("Z");
    } catch (IOException ended) {
      return true;
    }
  }
}
