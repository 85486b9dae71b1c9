package dev.rediscover.lessons.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.workspace.ToyRepository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The released classes of this package still do their work.
class ReleasedEntryPointsTest {
  @TempDir private Path root;

  @Test
  void moduleTests_compileAReleasedWorkspace() {
    var toy = new ToyRepository(root);
    var workspace = new Workspace(root, toy.module.resolve("src/.."), List.of(), Map.of());

    assertThat(workspace.module()).isEqualTo(toy.module);
    assertThat(ModuleTests.compile(workspace)).isTrue();
    assertThat(ModuleTests.classPath(workspace).get(1).resolve("toy/Counter.class")).exists();
    assertThat(new SelectedTests(workspace).isEmpty()).isTrue();

    ToyRepository.write(toy.counter, "class Counter {");
    assertThat(ModuleTests.run(workspace)).isFalse();
    assertThat(Blame.run(workspace)).isEqualTo(1);
  }

  @Test
  void weekStack_compilesAWeek() throws IOException {
    var stack = new WeekStack(root, List.of());

    assertThat(stack.compile(new ToyRepository(root).module)).isEmpty();
    assertThat(stack.top().resolve("toy/Counter.class")).exists();
  }
}
