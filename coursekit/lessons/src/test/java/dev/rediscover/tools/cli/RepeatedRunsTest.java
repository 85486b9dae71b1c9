package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepeatedRunsTest {
  private final List<String> lines = new ArrayList<>();
  private final List<String> prefixes = new ArrayList<>();

  @TempDir Path module;

  private boolean repeat(int count, int failing) {
    return RepeatedRuns.run(
        new Workspace(module, module, List.of(), Map.of()),
        count,
        workspace -> {
          prefixes.add(workspace.properties().get("rediscover.failures.prefix"));
          return prefixes.size() != failing;
        },
        lines::add);
  }

  @Test
  void passingStages_runEveryTime() {
    assertThat(repeat(3, 0)).isTrue();
    assertThat(prefixes).hasSize(3);
    assertThat(lines).endsWith("Run 3 of 3", "All 3 runs passed.");
  }

  @Test
  void firstFailure_endsTheRuns_andKeepsTheFilesOfAnEarlierOne() throws IOException {
    Files.createDirectories(module.resolve("target/failures/repeat1-1"));
    assertThat(repeat(5, 2)).isFalse();
    assertThat(prefixes).containsExactly("repeat2-", "repeat2-");
    assertThat(lines).endsWith("Run 2 of 5 failed.");
  }
}
