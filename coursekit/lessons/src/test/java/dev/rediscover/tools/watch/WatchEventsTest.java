package dev.rediscover.tools.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchEventsTest {
  @Test
  void fullQueue_blocksTheRun_whileAKeyGoesFirst() throws InterruptedException {
    var events = new WatchEvents();
    Runnable line = () -> {};
    Runnable key = () -> {};
    for (int i = 0; i < WatchEvents.CAPACITY; i++) {
      events.addResult(line);
    }
    Thread run = Thread.ofPlatform().daemon().start(() -> events.addResult(line));
    while (run.isAlive() && run.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    events.addKey(key);
    assertThat(events.poll(1)).containsSame(key);
    assertThat(run.isAlive()).isTrue();
    assertThat(events.poll(1)).containsSame(line);
    run.join();
  }
}
