package dev.rediscover.acceptance.maven;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// `./course` and Maven reuse each other's results, but never outdated ones.
final class BuildOnceTest {
  /// The build of `./serve`, for other modules.
  private static final String PACKAGE = "mvn -q package -Dmaven.test.skip=true -pl ";

  private static final String TOOLS = "Building the course's tools";
  private static final String DEPENDENCIES = "Building what";

  private final Path clone = Checkout.freshClone();

  @Test
  void startHereRunsMavenOnlyForTheTools() throws IOException {
    assertThat(firstBoard()).contains(TOOLS).doesNotContain(DEPENDENCIES);
    Map<String, Long> week = classTimes("week01-cache");
    assertThat(shell("mvn test -pl week01-cache").run().output()).contains("not started");
    assertThat(firstBoard()).doesNotContain(TOOLS, DEPENDENCIES);
    assertThat(classTimes("week01-cache")).isEqualTo(week);
  }

  @Test
  void mavenCompilesTheTestsOfTheFirstBoardAgainAfterAnEdit() throws IOException {
    firstBoard();
    Map<String, Long> tests = classTimes("week01-cache/target/test-classes");
    Path store = clone.resolve("week01-cache/src/main/java/dev/rediscover/store/FirstStore.java");
    Files.writeString(store, "class Added {}\n", APPEND);

    shell("mvn -q compile -pl week01-cache").succeed();
    shell("mvn -q test-compile -pl week01-cache").succeed();

    assertThat(clone.resolve("week01-cache/target/classes/dev/rediscover/store/Added.class"))
        .exists();
    assertThat(classTimes("week01-cache/target/test-classes")).isNotEqualTo(tests);
  }

  @Test
  void toolsAreUsedUntilTheirSourcesChange() throws IOException {
    firstBoard();
    String compile = "mvn compile -pl coursekit/lessons";
    shell(compile).succeed();
    assertThat(shell("./course --help").succeed()).doesNotContain(TOOLS);

    TestFiles.edit(
        clone.resolve(
            "coursekit/lessons/src/main/java/dev/rediscover/tools/cli/SetupCommands.java"),
        source -> source.replace("Check your setup.", "An edit."));
    shell(compile).succeed();
    assertThat(shell("./course --help").succeed()).contains(TOOLS, "An edit.");
  }

  @Test
  void referenceThatWasBuiltWithoutItsTestsIsBuiltAgain() {
    shell(PACKAGE + "solutions/week01-cache").succeed();
    assertThat(shell("./course test 1.0 --reference").succeed()).contains(DEPENDENCIES);
    shell(PACKAGE + "solutions/week01-cache").succeed();
    assertThat(shell("./course test 1.0 --reference").succeed()).doesNotContain(DEPENDENCIES);
  }

  @Test
  void toolsAreBuiltOnceIfMavensConfigurationSelectsLayers() throws IOException {
    Files.writeString(clone.resolve(".mvn/maven.config"), "-Dlayers=mine\n", APPEND);
    assertThat(firstBoard()).contains(TOOLS).doesNotContain(DEPENDENCIES);
    assertThat(firstBoard()).doesNotContain(TOOLS, DEPENDENCIES);
  }

  @Test
  void gradingReusesTheBuildOfAHandout() {
    Path scratch = Scratch.directory("class");
    shell("./course handout --week 1 " + scratch.resolve("handout")).succeed();
    String grade = "./course grade 1 --gradescope " + scratch.resolve("autograder.zip");
    assertThat(shell(grade).succeed()).doesNotContain(TOOLS, DEPENDENCIES);
  }

  private String firstBoard() {
    String output = shell("./course test 1.0").run().output();
    assertThat(output).contains("not started");
    return output;
  }

  private Map<String, Long> classTimes(String folder) throws IOException {
    var times = new TreeMap<String, Long>();
    TestFiles.below(clone.resolve(folder)).stream()
        .filter(file -> file.endsWith(".class"))
        .forEach(file -> times.put(file, clone.resolve(folder, file).toFile().lastModified()));
    assertThat(times).isNotEmpty();
    return times;
  }

  private ExternalCommand shell(String line) {
    return ExternalCommand.shell(line).in(clone).within(Duration.ofMinutes(10));
  }
}
