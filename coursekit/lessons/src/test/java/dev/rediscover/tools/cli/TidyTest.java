package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.build.ChangedFiles;
import dev.rediscover.tools.build.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which steps `./course author tidy` runs for the changes in a Git repository.
class TidyTest implements Tidy.Steps {
  private static final String SOLUTION = "solutions/week07-raft/src/main/java/A.java";
  private static final String SERVER = "final/src/main/java/B.java";

  @TempDir Path root;
  private final List<String> ran = new ArrayList<>();
  private String failing = "";

  @BeforeEach
  void commitTwoFiles() {
    new Git(root).pipe("", "init");
    change(SOLUTION);
    change(SERVER);
    FileBytes.write(root.resolve(".gitignore"), "target/\n");
    commit();
  }

  @Test
  void changedSolution_isFormatted_thenRegenerated_thenLinted() {
    change(SOLUTION);

    assertThat(tidy("HEAD"))
        .containsExactly("format", "starters", "final", "coursekit/workshop", "lint");
  }

  @Test
  void pagesAndIgnoredFiles_needNoStep() {
    change("week01-cache/week1/1.1-hash-table.md");
    change("final/target/C.java");

    assertThat(tidy("HEAD")).isEmpty();
  }

  @Test
  void committedChanges_countFromTheNamedCommit() {
    change(SERVER);
    commit();

    assertThat(tidy("HEAD")).isEmpty();
    assertThat(tidy("HEAD~")).containsExactly("format", "final", "lint");
    assertThatThrownBy(() -> tidy("mian")).hasMessageContaining("changes since mian");
  }

  @Test
  void failedStep_endsTheRun_withItsStatus() {
    change(SOLUTION);
    failing = "starters";

    assertThat(Tidy.run(root, "HEAD", this)).isEqualTo(3);
    assertThat(ran).containsExactly("format", "starters");
  }

  @Test
  void newAndDeletedFiles_areChanges() throws IOException {
    change("new folder/C.java");
    Files.delete(root.resolve(SOLUTION));
    Path added = root.resolve("new folder/C.java");

    ChangedFiles changed = ChangedFiles.since(root, "HEAD");

    assertThat(changed.paths()).containsExactlyInAnyOrder("new folder/C.java", SOLUTION);
    assertThat(changed.among(List.of(root.resolve(SERVER), added))).containsExactly(added);
  }

  private void change(String path) {
    Path file = root.resolve(path);
    FileBytes.write(file, Files.exists(file) ? "changed" : "new");
  }

  private void commit() {
    var git = new Git(root);
    git.pipe("", "add", ".");
    git.pipe("", git.identified("Author", "commit", "--no-gpg-sign", "-m", "Change files"));
  }

  private List<String> tidy(String since) {
    ran.clear();
    assertThat(Tidy.run(root, since, this)).isZero();
    return ran;
  }

  private int step(String name) {
    ran.add(name);
    return name.equals(failing) ? 3 : 0;
  }

  @Override
  public int format(String commit) {
    return step("format");
  }

  @Override
  public int writeStarters() {
    return step("starters");
  }

  @Override
  public int regenerate(String module, String tests) {
    return step(module);
  }

  @Override
  public int lint(String commit) {
    return step("lint");
  }
}
