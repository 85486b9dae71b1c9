package dev.rediscover.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ContestantTest {
  @Test
  void set_takesTheWordsPlace_orComesLast() {
    var redis = Contestant.of("Redis", "redis-server --port {port} --appendonly no --save ''");

    assertThat(redis.set("appendonly", "yes").set("dir", ".").commandFor(7000))
        .containsExactly(
            "redis-server", "--port", "7000", "--appendonly", "yes", "--save", "", "--dir", ".");
  }

  @Test
  void commandWithoutAPort_isRefusedBeforeItStarts() {
    var peer = Contestant.of("Redis", "valkey-server");

    assertThatThrownBy(() -> peer.commandFor(7000))
        .isInstanceOf(CannotCompare.class)
        .hasMessageContaining("--port {port}");
  }
}
