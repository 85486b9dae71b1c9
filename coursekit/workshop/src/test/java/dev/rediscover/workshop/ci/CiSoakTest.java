package dev.rediscover.workshop.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The duration and the seeds of `.ci/soak`.
@EnabledOnOs(value = OS.LINUX, disabledReason = ".ci/soak needs Linux")
class CiSoakTest {
  /// Advances the script's clock by an hour in each build.
  private static final String HOUR_PER_RUN = "DURING='SECONDS=$((SECONDS + 3600))' ";

  private ToyCheckout checkout;

  @BeforeEach
  void createCheckout(@TempDir Path folder) throws Exception {
    checkout = new ToyCheckout(folder);
  }

  @Test
  void runsUntilTheDurationIsOver_andPrintsEachSeed() throws Exception {
    assertThat(checkout.succeed(HOUR_PER_RUN + ".ci/soak 150m 7"))
        .contains("== seed 7: mvn", "== seed 8: mvn", "== seed 9: mvn", "Seeds 7 to 9 passed.")
        .doesNotContain("seed 10");
  }

  @Test
  void labRunsThroughTheCourseCommand() throws Exception {
    assertThat(checkout.succeed(".ci/soak 0s 2"))
        .contains("course lab --reference raft 5000 2 all 200000\n");
  }

  @Test
  void failureNamesACommandThatRepeatsTheRun() throws Exception {
    String output = checkout.run("FAIL_ON=test .ci/soak 8h 41").expect(1);

    assertThat(output).endsWith("Repeat it with: .ci/soak 1s 41\n");
    assertThat(checkout.succeed(HOUR_PER_RUN + ".ci/soak 1s 41"))
        .startsWith(output.lines().findFirst().orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "30", "1.5h", "1h x", "1h -1", "1h 1 2"})
  void invalidArgumentsAreRefused(String arguments) throws Exception {
    assertThat(checkout.run(".ci/soak " + arguments).expect(2))
        .startsWith("Usage: .ci/soak DURATION [SEED]");
  }

  @Test
  void everyTestThatItNames_exists() {
    List<String> named =
        Pattern.compile("\\w+Test\\b")
            .matcher(Texts.read(Repository.root().resolve(".ci/soak")))
            .results()
            .map(match -> match.group() + ".java")
            .toList();
    assertThat(named)
        .isNotEmpty()
        .isSubsetOf(Repository.javaFiles().stream().map(f -> f.getFileName().toString()).toList());
  }
}
