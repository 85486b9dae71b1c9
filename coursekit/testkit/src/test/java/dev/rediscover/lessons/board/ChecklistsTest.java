package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ChecklistsTest {
  private static final List<String> HINTS =
      List.of(
          "Hint 1: the loop in Dict.find",
          "Hint 2: checklist for Dict.find and insert\n\nUnlike remove",
          "Hint 4: step 2, checklist for ExpireTime and Lifetime.toSeconds");

  @Test
  void find_choosesTheFirstMethodWithAChecklist() {
    assertThat(Checklists.find("Dict.helper Dict.find Lifetime.toSeconds", HINTS)).contains(2);
    assertThat(Checklists.find("Dict.insert: link the entry", HINTS)).contains(2);
    assertThat(Checklists.find("ExpireTime.deadlineMillis", HINTS)).contains(4);
  }

  @Test
  void find_ignoresOtherClassesAndMethods() {
    assertThat(Checklists.find("Dict.remove Keyspace.find Lifetime.to", HINTS)).isEmpty();
  }
}
