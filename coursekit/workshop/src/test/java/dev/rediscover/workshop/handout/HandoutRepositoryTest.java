package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Release;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.HandoutLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandoutRepositoryTest {
  private static final Release RELEASE = new Release("2.3.1");

  @TempDir private Path folder;

  private boolean release(int week) {
    var settings = new HandoutSettings(RELEASE, week, "autumn", "C:\\new\\class", References.ALL);
    var files = new TreeMap<String, byte[]>();
    files.put(HandoutLayout.PROPERTIES, settings.text().getBytes(StandardCharsets.UTF_8));
    files.put("README.md", ("Week " + week + "\n").getBytes(StandardCharsets.UTF_8));
    for (String path : List.of("course", "serve", "compare", "only-in-week-" + week)) {
      files.put(path, new byte[0]);
    }
    return new HandoutRepository(folder).release(files, "Release week " + week);
  }

  @Test
  void laterReleaseIsOneCommitAndAnUnchangedOneIsNone() {
    assertThat(release(1)).isTrue();
    assertThat(release(2)).isTrue();
    assertThat(release(2)).isFalse();

    var shell = new TestShell(folder);
    assertThat(shell.git("log", "--format=%s", "main")).isEqualTo("Release week 2\nRelease week 1");
    assertThat(shell.git("ls-files", "--stage", "serve")).startsWith("100755");
    assertThat(shell.git("ls-files", "--stage", "course")).startsWith("100755");
    assertThat(folder.resolve("only-in-week-1")).doesNotExist();
    assertThat(new HandoutRepository(folder).settings())
        .contains(new HandoutSettings(RELEASE, 2, "autumn", "C:\\new\\class", References.ALL));
  }

  @Test
  void commitsOfTheInstructorSurviveLaterReleases() {
    release(1);
    Texts.write(folder.resolve("deadlines.md"), "Friday");
    new TestShell(folder).commitAll("Add the deadlines");

    release(2);
    release(3);

    assertThat(folder.resolve("deadlines.md")).hasContent("Friday");
    assertThat(folder.resolve("README.md")).hasContent("Week 3");
  }

  @Test
  void conflictWithTheInstructorIsReportedAndCanBeResolved() {
    release(1);
    Texts.write(folder.resolve("README.md"), "Welcome\n");
    var shell = new TestShell(folder);
    shell.commitAll("Greet the class");

    assertThatThrownBy(() -> release(2)).hasMessageContainingAll("conflicts", "README.md");

    assertThat(folder.resolve("README.md")).content().contains("Welcome", "Week 2");
    Texts.write(folder.resolve("README.md"), "Welcome to week 2\n");
    shell.commitAll("Merge week 2");
    assertThat(release(2)).isFalse();
  }

  @Test
  void mergeThatFailsForAnotherReason_isNotCalledAConflict() {
    release(1);
    Texts.write(folder.resolve(".git/index.lock"), "");

    assertThatThrownBy(() -> release(2))
        .hasMessageContaining("index.lock")
        .hasMessageNotContaining("conflicts");
  }

  @Test
  void uncommittedChangesAreRefused() {
    release(1);
    Texts.write(folder.resolve("README.md"), "Draft");
    assertThatThrownBy(new HandoutRepository(folder)::requireCommitted)
        .hasMessageContaining("uncommitted");
  }

  @Test
  void emptyRepositoryIsAcceptedButOtherFilesOrHistoryAreNot() throws IOException {
    var shell = new TestShell(folder);
    shell.git("init", "--quiet");
    assertThat(new HandoutRepository(folder).settings()).isEmpty();

    Texts.write(folder.resolve("Solution.java"), "");
    assertThatThrownBy(new HandoutRepository(folder)::settings).hasMessageContaining("new folder");

    shell.commitAll("Solve it");
    Files.delete(folder.resolve("Solution.java"));
    assertThatThrownBy(new HandoutRepository(folder)::settings).hasMessageContaining("new folder");
  }
}
