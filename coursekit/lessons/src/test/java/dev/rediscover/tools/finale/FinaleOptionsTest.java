package dev.rediscover.tools.finale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FinaleOptionsTest {
  private static FinaleOptions parse(String flags) {
    return FinaleOptions.parse(List.of(flags.split(" ", -1)));
  }

  @Test
  void ports_reachThePlayground_inBothSpellings() {
    assertThat(parse("--raft 3 --finale").portFlags()).isEmpty();
    assertThat(parse("--port=7100 --finale --admin-port 8100").portFlags())
        .containsExactly("--port", "7100", "--admin-port", "8100");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--dir data/mine", "--raft 5", "--admin-port 0", "--port 99999", "--port"})
  void otherFlags_areRefused(String flag) {
    assertThatThrownBy(() -> parse("--finale " + flag))
        .hasMessageContaining("does not take " + flag);
  }
}
