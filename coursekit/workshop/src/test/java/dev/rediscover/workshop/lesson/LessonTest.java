package dev.rediscover.workshop.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.source.SourceMembers;
import org.junit.jupiter.api.Test;

class LessonTest {

  @Test
  void members_areThoseOfNestedClassesToo() {
    String text =
        """
        class Dict {
          private int size;

          Dict() {}

          int find(int key) {
            return new Object() { int hidden() { return 1; } }.hidden();
          }

          record Entry(int key) {
            int twice() {
              return 2 * key;
            }
          }
        }
        """;
    assertThat(SourceMembers.of(text))
        .extracting(member -> member.title() + " " + member.first() + "-" + member.last())
        .contains("Dict.size 2-2", "new Dict 4-4", "Dict.find 6-8", "Dict.Entry.twice 11-13")
        .noneMatch(member -> member.contains("hidden"));
  }
}
