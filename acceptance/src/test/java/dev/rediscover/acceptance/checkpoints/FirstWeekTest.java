package dev.rediscover.acceptance.checkpoints;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Week 1 of [CorePathTest]. It is a class of its own because CI runs it on every change.
final class FirstWeekTest {
  @Test
  void screensAndPagesLeadThroughWeek1() throws IOException {
    try (var clone = new LearnerClone()) {
      new WeekWalk(clone, new Editor(clone), 1).walk();
    }
  }
}
