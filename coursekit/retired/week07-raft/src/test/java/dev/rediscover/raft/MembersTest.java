package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SmallTests;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// How many are enough.
@Exercise("7.0")
@SmallTests
class MembersTest {
  @Test
  void majority_ofFive_isThree() {
    rule("a majority is more than half of the members")
        .did("five members")
        .expect(3)
        .got(Members.first(5).majority());
    rule("a majority depends on the number of members, not on their IDs")
        .did("members 2, 7, 300, 301 and 900")
        .expect(3)
        .got(Members.of("2 7 300 301 900").majority());
  }

  @Test
  void twoMajorities_alwaysMeet() {
    for (int count = 1; count <= 9; count++) {
      int majority = Members.first(count).majority();
      rule("any two majorities share at least one node")
          .did(String.format(Locale.ROOT, "%d members, a majority of %d", count, majority))
          .expect(true)
          .got(
              2 * majority > count,
              String.format(Locale.ROOT, "%d + %d nodes of %d", majority, majority, count));
      rule("a majority is the smallest number that is more than half")
          .did(count + " members")
          .expect(true)
          .got(2 * (majority - 1) <= count, "a majority of " + majority);
    }
  }
}
