package dev.rediscover.tools.desk;

import static dev.rediscover.tools.workspace.ToyRepository.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.update.Kept;
import dev.rediscover.tools.workspace.DeskError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreTest {
  private static final String FILE = "week01/Dict.java";

  @TempDir Path root;
  private Git git;

  @BeforeEach
  void commitTheStarter() {
    write(root.resolve(FILE), "starter");
    git = new Git(root);
    git.pipe("", "init", "--quiet");
    git.pipe("", "add", FILE);
    git.pipe("", git.identified("Learner", "commit", "--quiet", "--message", "Start"));
  }

  private List<String> restore(String name) {
    return new Restore(root, new Kept(root, LocalDateTime.of(2026, 12, 23, 19, 15, 2))).run(name);
  }

  @Test
  void uncommittedWork_isSavedFirst() {
    write(root.resolve(FILE), "staged");
    git.pipe("", "add", FILE);
    write(root.resolve(FILE), "solved");
    assertThat(restore(FILE)).contains("  yours     is saved in kept/2026-12-23-191502");
    assertThat(root.resolve(FILE)).hasContent("starter");
    assertThat(root.resolve("kept/2026-12-23-191502/" + FILE)).hasContent("solved");
    assertThat(git.pipe("", "show", ":" + FILE)).isEqualTo("staged");
  }

  @Test
  void deletedFile_comesBack() throws IOException {
    Files.delete(root.resolve(FILE));
    restore(FILE);
    assertThat(root.resolve(FILE)).hasContent("starter");
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "week01", "week01/New.java", "../Dict.java"})
  void anythingButACommittedFile_isRefused(String name) {
    write(root.resolve(FILE), "solved");
    write(root.resolve("week01/New.java"), "new");
    git.pipe("", "add", "week01/New.java");
    assertThatThrownBy(() -> restore(name)).isInstanceOf(DeskError.class);
    assertThat(root.resolve(FILE)).hasContent("solved");
    assertThat(root.resolve("week01/New.java")).hasContent("new");
  }
}
