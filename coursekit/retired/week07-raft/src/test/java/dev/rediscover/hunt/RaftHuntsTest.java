package dev.rediscover.hunt;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.question.Hunt;
import org.junit.jupiter.api.Test;

@Exercise("7.31")
class RaftHuntsTest {
  @Test
  void newer_findsTheMistake() {
    Hunt.of("7.31", RaftHunts.class, "newer")
        .lookAgainAt("the log with the later last term is more up-to-date, whatever the lengths")
        .judgeRetired();
  }

  @Test
  @Exercise("7.32")
  void late_findsTheMistake() {
    Hunt.of("7.32", RaftHunts.class, "late")
        .lookAgainAt("a follower deletes an entry only if it conflicts with the leader's")
        .judgeRetired();
  }

  @Test
  @Exercise("7.33")
  void votes_findsTheMistake() {
    Hunt.of("7.33", RaftHunts.class, "votes")
        .lookAgainAt("a node votes at most once per term, even across a restart")
        .judgeRetired();
  }
}
