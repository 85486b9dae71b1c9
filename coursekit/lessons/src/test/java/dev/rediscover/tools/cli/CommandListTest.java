package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class CommandListTest {
  private final Set<String> commands =
      Course.parser(Context.of(CoursePages.REAL), "").getSubcommands().keySet();

  @Test
  void everyCommand_printsItsHelp() {
    assertThat(commands)
        .contains("book", "prepare", "race")
        .allSatisfy(name ->
            assertThat(CoursePages.run(CoursePages.REAL, 0, name + " --help"))
                .contains("Usage: course " + name));
  }

  @Test
  void completion_offersEveryCommand() {
    assertThat(CoursePages.run(CoursePages.REAL, 0, "completion"))
        .contains(String.join(" ", commands));
  }
}
