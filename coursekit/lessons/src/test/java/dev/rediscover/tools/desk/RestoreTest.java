package dev.rediscover.tools.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.tools.update.ToyGit;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.ToyRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreTest {
  private static final String FILE = "week01/Dict.java";

  @TempDir Path root;
  private ToyGit toy;

  @BeforeEach
  void commitTheStarter() {
    toy = new ToyGit(root);
    toy.write(FILE, "starter");
    toy.git("init", "--quiet");
    toy.commitAll();
  }

  private List<String> restore(String name) {
    return new Restore(root, ToyRepository.kept(root)).run(name);
  }

  @Test
  void uncommittedWork_isSavedFirst() {
    toy.write(FILE, "staged");
    toy.git("add", FILE);
    toy.write(FILE, "solved");
    assertThat(restore(FILE)).contains("  yours     is saved in kept/2026-12-23-191502");
    assertThat(root.resolve(FILE)).hasContent("starter");
    assertThat(root.resolve("kept/2026-12-23-191502/" + FILE)).hasContent("solved");
    assertThat(toy.git("show", ":" + FILE)).isEqualTo("staged");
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
    toy.write(FILE, "solved");
    toy.write("week01/New.java", "new");
    toy.git("add", "week01/New.java");
    assertThatThrownBy(() -> restore(name)).isInstanceOf(DeskError.class);
    assertThat(root.resolve(FILE)).hasContent("solved");
    assertThat(root.resolve("week01/New.java")).hasContent("new");
  }
}
