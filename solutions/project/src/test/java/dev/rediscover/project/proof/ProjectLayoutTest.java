package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the pages promise about the reference, the stages and the commands around them.
class ProjectLayoutTest {
  /// The server of weeks 1 to 6 is the evening's reading. Each other part can be read on its own,
  /// and has its own limit. Imports, comments and blank lines count.
  @Test
  void reference_staysWithinItsLineLimits() throws IOException {
    long core = lines(SourceTree.afterWeek(6));
    long required = lines(SourceTree.afterWeek(8));
    long server = lines(SourceTree.server());
    long all = lines(SourceTree.own());
    assertThat(core).as("lines of weeks 1 to 6").isBetween(1L, 3100L);
    assertThat(required - core).as("lines of week 8, with both routes").isBetween(1L, 600L);
    assertThat(server - required).as("lines of the optional stages").isBetween(1L, 700L);
    assertThat(all - server).as("lines that p8.4 adds to the shared Raft").isBetween(1L, 100L);
  }

  private static long lines(SourceTree tree) {
    return tree.files().values().stream().flatMap(String::lines).count();
  }

  @Test
  void everyStage_hasAPageThatTheOverviewLinksTo() throws Exception {
    Path module = ServerCommand.repository().resolve("exercises/project");
    String overview = Files.readString(module.resolve("README.md"));
    for (Checks.Check check : Checks.all()) {
      String stage = check.stage();
      Matcher link =
          Pattern.compile("\\((\\w+/" + Pattern.quote(stage) + "-[^)]*)\\)").matcher(overview);
      assertThat(link.find()).as("a link to " + stage).isTrue();
      assertThat(Files.readString(module.resolve(link.group(1))))
          .startsWith("# " + stage + " ")
          .contains("\nTime: ", "Test: `./course test " + stage + "`", "Hint 1", "## Design note");
    }
  }

  @Test
  void startAtWeek_keepsEverythingThatItReplaces(@TempDir Path root) throws IOException {
    Path relative = Path.of("exercises/project", SourceTree.PACKAGE);
    Path sources = root.resolve(relative);
    for (String file : List.of("Main.java", "net/Loop.java", "raft/Node.java")) {
      FileBytes.write(sources.resolve(file), file);
    }
    Path first = StartAtWeek.install(root, 3).resolve(relative);
    Path second = StartAtWeek.install(root, 2).resolve(relative);

    assertThat(first.resolve("Main.java")).hasContent("Main.java");
    assertThat(first.resolve("net/Loop.java")).hasContent("net/Loop.java");
    assertThat(second.resolve("net/EventLoop.java")).exists();
    assertThat(second.resolve("optional")).doesNotExist();
    assertThat(sources.resolve("net/EventLoop.java")).doesNotExist();
    assertThat(sources.resolve("raft/Node.java")).hasContent("raft/Node.java");
  }

  @Test
  void stageOption_selectsTheEarlierStagesOfTheSameProgram() {
    assertThat(selected("", "p2.3", false)).containsExactly("p1.1", "p2.3");
    assertThat(selected("", "p8.1", false)).containsExactly("p1.1", "p2.3", "p2.4", "p8.1");
    assertThat(selected("", "p7.1", false)).containsExactly("p7.1");
    assertThat(selected("p2.4", "", false)).containsExactly("p2.4", "p7.1", "p8.1");
    assertThat(selected("p2.4", "", true)).containsExactly("p2.4", "p8.1");
  }

  private static Stream<String> selected(String first, String last, boolean isExternal) {
    return Stream.of("p1.1", "p2.3", "p2.4", "p7.1", "p8.1")
        .filter(stage -> StageSelection.isSelected(stage, first, last, isExternal));
  }

  @Test
  void serverOption_keepsQuotedWordsTogether() {
    assertThat(ServerCommand.split("go  run 'my dir' \"\""))
        .containsExactly("go", "run", "my dir", "");
  }
}
