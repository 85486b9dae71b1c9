package dev.rediscover.acceptance.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.Matches;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each Maven prints the course's screens without its own log, and keeps its own errors.
final class MavenReleasesTest {
  private static final String COMMAND = "(?m)(?<=^|`)(mvn [^`\\n]+)";
  private static final String[] LOG = {"INFO", "WARNING", "ERROR"};
  private static final Path CLONE = Checkout.freshClone();

  @ParameterizedTest
  @EnumSource
  void commandsOfStartHerePrintOnlyTheBoard(MavenRelease maven) throws IOException {
    String page = Files.readString(CLONE.resolve("START-HERE.md"));
    List<String> commands = Matches.of(COMMAND, page);
    assertThat(commands).contains("mvn test -pl week01-cache");
    for (String command : commands) {
      assertThat(failure(maven, command)).contains("not started", "next: ").doesNotContain(LOG);
    }
    assertThat(CLONE.resolve("week01-cache/target/surefire-reports"))
        .isDirectoryContaining("glob:**.DictTest.xml")
        .isDirectoryNotContaining("glob:**.ArrayPoolTest.xml");
  }

  @ParameterizedTest
  @EnumSource(names = {"MAVEN_3_8", "MAVEN_4"})
  void failureStaysInViewAt80By24(MavenRelease maven) throws IOException {
    Path store = CLONE.resolve("week01-cache/src/main/java/dev/rediscover/store/FirstStore.java");
    String starter = Files.readString(store);
    String placeholder = "throw new UnsupportedOperationException\\(.*\\);";
    Files.writeString(
        store, starter.replaceFirst(placeholder, "").replaceFirst(placeholder, "return null;"));
    String output = failure(maven, "mvn test -pl week01-cache");
    Files.writeString(store, starter);

    List<String> rows = Matches.of("(?m)(.{1,80}|^$)", output);
    assertThat(String.join("\n", rows.subList(rows.size() - 23, rows.size())))
        .contains("GET returns the value that SET stored", "  expected ", "  got ", "next: ");
  }

  /// By default, Maven 4 installs a POM of its own in place of the flattened one.
  @Test
  void maven4InstallsTheEmbeddedServerWithoutDependencies() {
    Path repository = Scratch.directory("repository");
    String install = Checkout.codeBlock("docs/embedding.md", "mvn install").strip();
    MavenRelease.MAVEN_4
        .shell(install + " -Dmaven.repo.local=\"$0\" -Dmaven.repo.local.tail=\"$1\"")
        .with(repository, ReleaseBuild.get().repository())
        .in(Checkout.freshClone())
        .within(Duration.ofMinutes(20))
        .succeed();
    String version = ReleaseBuild.get().version();
    Path folder = repository.resolve("dev/rediscover/rediscover-embedded").resolve(version);
    assertThat(folder.resolve("rediscover-embedded-" + version + ".pom"))
        .content(StandardCharsets.UTF_8)
        .contains("<artifactId>rediscover-embedded<")
        .doesNotContain("<parent>", "<dependency>");
  }

  @Test
  void errorThatNoScreenExplainsStaysVisible() {
    String command = "mvn test -pl week01-cache -Dtest.jvm=-Xmx1potato";
    assertThat(failure(MavenRelease.MAVEN_3_10, command))
        .contains("ERROR", "Failed to execute goal");
  }

  @Test
  void compileErrorNamesItsPlace() throws IOException {
    Files.writeString(CLONE.resolve("exercises/src/main/java/Broken.java"), "class Broken {");
    assertThat(failure(MavenRelease.MAVEN_3_10, "mvn test -pl exercises"))
        .contains("Broken.java:[1,", "reached end of file");
  }

  private static String failure(MavenRelease maven, String command) {
    return maven.shell(command).in(CLONE).fail();
  }
}
