package dev.rediscover.tools.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.workspace.ToyRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Updates a repository that was copied from a template and shares no commit with the course.
@Timeout(120)
class TemplateUpdateTest {
  private static final String WORK = "week01-toy/src/main/java/toy/Work.java";
  private static final String SOLVED = "class Work { int answer = 42; }\n";

  @TempDir private Path course;
  @TempDir private Path student;

  @BeforeEach
  void releaseTwoWeeks() {
    git(course, "init", "--quiet");
    git(student, "init", "--quiet");
    for (int page = 0; page < 10; page++) {
      ToyRepository.write(course.resolve("page" + page + ".md"), "Page " + page);
    }
    ToyRepository.write(course.resolve(WORK), "class Work {}\n");
    release(1);
    release(2);
  }

  private void release(int week) {
    String url = course.toString().replace('\\', '/');
    ToyRepository.write(course.resolve(HandoutLayout.PROPERTIES), "week=" + week + "\nurl=" + url);
    ToyRepository.write(course.resolve("week" + week + ".md"), "Week " + week);
    commit(course);
  }

  private void copyTemplate() {
    git(course, "checkout-index", "--all", "--prefix=" + student + "/");
  }

  private static void commit(Path repository) {
    git(repository, "add", "--all");
    git(repository, "-c", "user.name=A", "-c", "user.email=a@localhost", "commit", "-qm", "Change");
  }

  private static String git(Path where, String... arguments) {
    Git.Answer answer = new Git(where).run(arguments);
    assertThat(answer.code()).as(answer.text()).isZero();
    return answer.text();
  }

  private List<String> update() {
    return new Update(student, new Kept(student, LocalDateTime.of(2027, 1, 1, 0, 0))).run();
  }

  @Test
  void laterWeeksArriveAndWorkIsKept() {
    copyTemplate();
    commit(student);
    ToyRepository.write(student.resolve(WORK), SOLVED);
    release(3);

    assertThat(update()).noneMatch(line -> line.contains("restored") || line.contains("!"));
    assertThat(student.resolve("week3.md")).exists();

    release(4);
    update();
    assertThat(student.resolve("week4.md")).exists();
    assertThat(student.resolve(WORK)).hasContent(SOLVED);
    assertThat(update()).containsExactly("You have the latest version.");
  }

  @Test
  void copyMayFollowAnotherCommitAndIncludeWork() {
    ToyRepository.write(student.resolve("NOTES.md"), "Mine");
    commit(student);
    copyTemplate();
    ToyRepository.write(student.resolve(WORK), SOLVED);
    commit(student);
    release(3);

    update();

    assertThat(student.resolve("week3.md")).exists();
    assertThat(student.resolve("NOTES.md")).hasContent("Mine");
    assertThat(student.resolve(WORK)).hasContent(SOLVED);
  }

  @Test
  void conflictInABinaryFileRestoresItsExactBytes() throws IOException {
    Files.write(course.resolve("compiled.jar"), new byte[] {0, -1});
    commit(course);
    copyTemplate();
    commit(student);
    Files.write(student.resolve("compiled.jar"), new byte[] {0, -2});
    byte[] latest = {0, -3, '\r', '\n'};
    Files.write(course.resolve("compiled.jar"), latest);
    commit(course);

    update();

    assertThat(student.resolve("compiled.jar")).hasBinaryContent(latest);
  }

  @Test
  void oldCopyWithCrlfAndOtherModesGetsEveryChange() {
    copyTemplate();
    git(student, "config", "core.autocrlf", "true");
    git(student, "config", "core.fileMode", "false");
    ToyRepository.write(student.resolve(WORK), "class Work {}\r\n");
    git(student, "add", "--chmod=+x", "page0.md");
    commit(student);
    release(3);
    String branch = git(course, "symbolic-ref", "HEAD").strip();
    String empty = "commit " + branch + "\ncommitter A <a@localhost> now\ndata 0\n";
    new Git(course)
        .pipe(empty + "from HEAD^0\n" + empty.repeat(200), "fast-import", "--date-format=now");

    update();

    assertThat(git(student, "diff", "--numstat", "upstream/HEAD")).isEqualTo("0\t0\tpage0.md\n");
  }

  @Test
  void copyOfAnUnknownVersionIsRefusedBeforeAnyCommit() {
    for (int page = 0; page < 200; page++) {
      ToyRepository.write(course.resolve("page" + page + ".md"), "Page " + page);
    }
    commit(course);
    copyTemplate();
    for (int page = 0; page < 60; page++) {
      ToyRepository.write(student.resolve("page" + page + ".md"), "Another version");
    }
    commit(student);
    ToyRepository.write(student.resolve(WORK), SOLVED);

    assertThatThrownBy(this::update).hasMessageContaining("nothing was changed");
    assertThat(git(student, "rev-list", "HEAD")).hasLineCount(1);
  }

  @Test
  void unrelatedRepositoryIsRefused() {
    ToyRepository.write(student.resolve(WORK), SOLVED);
    commit(student);
    git(student, "remote", "add", "upstream", course.toString());
    String before = git(student, "rev-parse", "HEAD");

    assertThatThrownBy(this::update).hasMessageContaining("was not copied from upstream/HEAD");

    assertThat(git(student, "rev-parse", "HEAD")).isEqualTo(before);
    assertThat(student.resolve("week1.md")).doesNotExist();
  }
}
