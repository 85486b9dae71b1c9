package dev.rediscover.tools.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.tools.build.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Updates a repository that was copied from a template and shares no commit with the course.
@Timeout(120)
class TemplateUpdateTest {
  private static final String WORK = "week01-toy/src/main/java/toy/Work.java";
  private static final String SOLVED = "class Work { int answer = 42; }\n";

  private ToyGit course;
  private ToyGit student;

  @BeforeEach
  void releaseTwoWeeks(@TempDir Path template, @TempDir Path copy) {
    course = new ToyGit(template);
    student = new ToyGit(copy);
    course.git("init", "--quiet");
    student.git("init", "--quiet");
    for (int page = 0; page < 10; page++) {
      course.write("page" + page + ".md", "Page " + page);
    }
    course.write(WORK, "class Work {}\n");
    release(1);
    release(2);
  }

  private void release(int week) {
    String url = course.root.toString().replace('\\', '/');
    course.write(HandoutLayout.PROPERTIES, "week=" + week + "\nurl=" + url);
    course.write("week" + week + ".md", "Week " + week);
    course.commitAll();
  }

  private void copyTemplate() {
    course.git("checkout-index", "--all", "--prefix=" + student.root + "/");
  }

  @Test
  void laterWeeksArriveAndWorkIsKept() {
    copyTemplate();
    student.commitAll();
    student.write(WORK, SOLVED);
    release(3);

    assertThat(student.update()).noneMatch(line -> line.contains("restored") || line.contains("!"));
    assertThat(student.resolve("week3.md")).exists();

    release(4);
    student.update();
    assertThat(student.resolve("week4.md")).exists();
    assertThat(student.resolve(WORK)).hasContent(SOLVED);
    assertThat(student.update()).containsExactly("You have the latest version.");
  }

  @Test
  void copyMayFollowAnotherCommitAndIncludeWork() {
    student.write("NOTES.md", "Mine");
    student.commitAll();
    copyTemplate();
    student.write(WORK, SOLVED);
    student.commitAll();
    release(3);

    student.update();

    assertThat(student.resolve("week3.md")).exists();
    assertThat(student.resolve("NOTES.md")).hasContent("Mine");
    assertThat(student.resolve(WORK)).hasContent(SOLVED);
  }

  @Test
  void conflictInABinaryFileRestoresItsExactBytes() throws IOException {
    Files.write(course.resolve("compiled.jar"), new byte[] {0, -1});
    course.commitAll();
    copyTemplate();
    student.commitAll();
    Files.write(student.resolve("compiled.jar"), new byte[] {0, -2});
    byte[] latest = {0, -3, '\r', '\n'};
    Files.write(course.resolve("compiled.jar"), latest);
    course.commitAll();

    student.update();

    assertThat(student.resolve("compiled.jar")).hasBinaryContent(latest);
  }

  @Test
  void oldCopyWithCrlfAndOtherModesGetsEveryChange() {
    copyTemplate();
    student.git("config", "core.autocrlf", "true");
    student.git("config", "core.fileMode", "false");
    student.write(WORK, "class Work {}\r\n");
    student.git("add", "--chmod=+x", "page0.md");
    student.commitAll();
    release(3);
    String branch = course.git("symbolic-ref", "HEAD").strip();
    String empty = "commit " + branch + "\ncommitter A <a@localhost> now\ndata 0\n";
    new Git(course.root)
        .pipe(empty + "from HEAD^0\n" + empty.repeat(200), "fast-import", "--date-format=now");

    student.update();

    assertThat(student.git("diff", "--numstat", "upstream/HEAD")).isEqualTo("0\t0\tpage0.md\n");
  }

  @Test
  void copyOfAnUnknownVersionIsRefusedBeforeAnyCommit() {
    for (int page = 0; page < 200; page++) {
      course.write("page" + page + ".md", "Page " + page);
    }
    course.commitAll();
    copyTemplate();
    for (int page = 0; page < 60; page++) {
      student.write("page" + page + ".md", "Another version");
    }
    student.commitAll();
    student.write(WORK, SOLVED);

    assertThatThrownBy(student::update).hasMessageContaining("nothing was changed");
    assertThat(student.git("rev-list", "HEAD")).hasLineCount(1);
  }

  @Test
  void unrelatedRepositoryIsRefused() {
    student.write(WORK, SOLVED);
    student.commitAll();
    student.git("remote", "add", "upstream", course.root.toString());
    String before = student.git("rev-parse", "HEAD");

    assertThatThrownBy(student::update).hasMessageContaining("was not copied from upstream/HEAD");

    assertThat(student.git("rev-parse", "HEAD")).isEqualTo(before);
    assertThat(student.resolve("week1.md")).doesNotExist();
  }
}
