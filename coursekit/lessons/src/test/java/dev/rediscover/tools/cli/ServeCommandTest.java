package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServeCommandTest {
  @ParameterizedTest
  @ValueSource(strings = {"--save,,--port=1", "a b.conf,--hz,5", "--hz,5", "--raft,3,--help", "-"})
  void arguments_reachTheServerUnchanged(String flags, @TempDir Path root) {
    var parsed = Course.parser(Context.of(root), "serve").parseArgs(("serve," + flags).split(","));
    assertThat(parsed.subcommand().matchedPositionalValue(0, List.<String>of()))
        .containsExactly(flags.split(","));
  }

  @Test
  void ownLayers_doNotApplyToTheReferenceServer() {
    assertThat(ServeCommand.referenceOptions("-o -Dweek01=mine", Map.of())).isEqualTo("-o");
    assertThat(ServeCommand.referenceOptions("", Map.of("layers", "mine", "seed", "1")))
        .isEqualTo("-Dlayers=solution");
  }
}
