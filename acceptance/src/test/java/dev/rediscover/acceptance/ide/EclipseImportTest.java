package dev.rediscover.acceptance.ide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// A learner opens a fresh clone in Eclipse or VS Code.
///
/// The server answers questions about projects only after it has indexed all sources, which would
/// double the time. These tests look at the classes that it has compiled instead.
final class EclipseImportTest {
  private static Path clone;
  private static List<String> errors;
  private static List<String> classes;

  @BeforeAll
  static void importClone() throws IOException {
    try (LanguageServer server = LanguageServer.start()) {
      clone = Checkout.freshClone();
      errors = server.importAndBuild(clone);
    }
    classes = TestFiles.below(clone).stream().filter(file -> file.endsWith(".class")).toList();
  }

  @Test
  void noFileHasAnError() {
    assertThat(errors).isEmpty();
    assertThat(classes).anyMatch(file -> file.startsWith("coursekit/workshop/"));
  }

  @Test
  void givenFilesAreCompiled() {
    assertThat(classes).anyMatch(file -> file.matches("week01-cache/.*/ArrayPool.class"));
  }

  @Test
  void theSharedTestsBelongOnlyToTheLearnersProjects() {
    assertThat(classes)
        .filteredOn(file -> file.endsWith("/store/DictTest.class"))
        .singleElement()
        .asString()
        .startsWith("week01-cache/");
    assertThat(classes).filteredOn(file -> file.matches("solutions/.*/test-classes/.*")).isEmpty();
  }

  @Test
  void theImportLeavesMavensClassesAndTheWorkingTreeAlone() {
    assertThat(classes).filteredOn(file -> !file.contains("/target/ide/")).isEmpty();
    assertThat(ExternalCommand.of("git", "status", "--short").in(clone).succeed()).isEmpty();
  }
}
