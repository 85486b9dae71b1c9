package dev.rediscover.acceptance.ide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.CommandResult;
import dev.rediscover.acceptance.support.ExternalCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Maven is started for a single module, as a learner or an IDE's Maven panel does.
final class ModuleBuildTest {
  private static final Path CLONE = Checkout.freshClone();

  @Test
  void inAModulesFolder_failingTestsShowTheBoardAndFailTheBuild() {
    CommandResult result =
        maven("clean", "test", "-Dexercise=skip-list").in(CLONE.resolve("exercises")).run();
    assertThat(result.output()).contains("not started").doesNotContain("[ERROR]", "[WARNING]");
    assertThat(result.status()).isEqualTo(1);
  }

  @Test
  void withAModulesPom_itsDependenciesAreBuiltFirst() {
    Path module = CLONE.resolve("coursekit/simulator");
    assertThat(maven("compile", "-f", module.resolve("pom.xml")).succeed())
        .doesNotContain("[WARNING]");
    assertThat(module.resolve("target/classes/dev/rediscover/simulator")).isNotEmptyDirectory();
  }

  @Test
  void aModuleOfAProfileNeedsNoOption() {
    assertThat(maven("validate", "-f", "acceptance/pom.xml").in(CLONE).succeed())
        .doesNotContain("[WARNING]");
  }

  @Test
  void mavenAndItsTestJvmsUseTheCollectorOfTheEnvironment() {
    CommandResult result =
        maven("test", "-pl", "coursekit/testkit", "-Dtest=Maven4CompatibilityTest")
            .in(CLONE)
            .env("JAVA_TOOL_OPTIONS", "-XX:+UseParallelGC -Xlog:gc:stderr")
            .run();
    assertThat(result.successfulOutput().lines().filter(line -> line.contains("] Using ")))
        .hasSizeGreaterThan(1)
        .allMatch(line -> line.endsWith("Using Parallel"));
  }

  private static ExternalCommand maven(Object... arguments) {
    String usual = System.getProperty("user.home") + "/.m2/repository";
    String repository = System.getProperty("maven.repo.local", usual);
    return ExternalCommand.of("mvn", "-B", "-Dmaven.repo.local=" + repository).with(arguments);
  }
}
