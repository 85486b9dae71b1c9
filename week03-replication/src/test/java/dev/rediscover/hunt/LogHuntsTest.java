package dev.rediscover.hunt;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.question.Hunt;
import org.junit.jupiter.api.Test;

@Exercise("3.31")
class LogHuntsTest {
  @Test
  void restart_findsTheMistake() {
    Hunt.of("3.31", LogHunts.class, "restart")
        .lookAgainAt("loading a snapshot restores each key with its own TTL, or with none")
        .judge();
  }

  @Test
  @Exercise("3.32")
  void cut_findsTheMistake() {
    Hunt.of("3.32", LogHunts.class, "cut")
        .lookAgainAt(
            "a command is complete only when its last byte is present, and a file can end"
                + " at any byte")
        .judge();
  }

  @Test
  @Exercise("3.33")
  void future_findsTheMistake() {
    Hunt.of("3.33", LogHunts.class, "future")
        .lookAgainAt(
            "a snapshot holds the entries that existed when it began, but a new entry"
                + " can reuse a handle that was free then")
        .judge();
  }
}
