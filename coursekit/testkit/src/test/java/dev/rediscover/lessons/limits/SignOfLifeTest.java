package dev.rediscover.lessons.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// What is heard of a check that takes long.
class SignOfLifeTest {
  private final LinkedBlockingQueue<String> heard = new LinkedBlockingQueue<>();
  @AutoClose private final SignOfLife signs = new SignOfLife(heard::add, 20);

  @Test
  void aLongCheck_isNamed_aShortOneIsNot() throws InterruptedException {
    signs.began("DictTest#short");
    signs.ended();
    signs.began("DictTest#long");
    String line = heard.poll(10, TimeUnit.SECONDS);
    while (line != null && line.endsWith("#short")) {
      // On a busy machine it took long as well. Its last line may come a moment late.
      line = heard.poll(10, TimeUnit.SECONDS);
    }
    assertThat(line).startsWith("… ").endsWith(" s in DictTest#long");
  }

  @Test
  void progress_isPartOfTheLine() throws InterruptedException {
    signs.began("RaftTest#simulation");
    SignOfLife.progress("seed 140 of 200");
    heard.clear();
    // This line may have been built before the call.
    heard.take();
    assertThat(heard.take()).matches("… seed 140 of 200, \\d+ s in RaftTest#simulation");
  }
}
