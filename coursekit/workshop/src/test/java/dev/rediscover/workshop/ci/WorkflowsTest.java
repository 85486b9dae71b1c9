package dev.rediscover.workshop.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.workshop.handout.TestShell;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/// The rules for the GitHub workflows that actionlint cannot check.
class WorkflowsTest {
  private static Map<String, Map<String, Object>> jobs(String workflow) {
    String text = Texts.read(Repository.root().resolve(".github/workflows/" + workflow + ".yml"));
    Map<String, Map<String, Map<String, Object>>> content = new Yaml().load(text);
    return content.get("jobs");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = ".ci/run needs Linux")
  void matrixHasEveryStage() throws Exception {
    var shell = new TestShell(Repository.root(), Map.of());
    List<String> stages =
        shell.succeed(". .ci/stages.sh; printf '%s\\n' \"${stages[@]}\"").lines().toList();

    assertThat(jobs("stages").get("stage")).extracting("strategy.matrix.stage").isEqualTo(stages);
  }

  @ParameterizedTest
  @ValueSource(strings = {"book", "release", "stages", "verify"})
  void linuxRunnersArePinned(String workflow) {
    assertThat(jobs(workflow).toString()).contains("ubuntu-24.04").doesNotContain("ubuntu-latest");
  }

  @Test
  void bookHasAsLongForTheMutantsAsTheirStage() {
    assertThat(jobs("book").get("build").get("timeout-minutes"))
        .isEqualTo(jobs("stages").get("stage").get("timeout-minutes"));
  }

  @Test
  void oneJobRunsMavenOnJdk17() {
    assertThat(jobs("verify").get("verify"))
        .extracting("strategy.matrix.include")
        .asString()
        .contains("java=25\n17");
  }

  @Test
  void everyUploadWaitsForTheStages() {
    var jobs = jobs("release");

    assertThat(jobs.remove("test")).containsEntry("uses", "./.github/workflows/stages.yml");
    assertThat(jobs.remove("build").toString()).doesNotContain("secrets.", "permissions");
    assertThat(jobs.remove("github")).containsEntry("needs", List.of("test", "build"));
    assertThat(jobs.values())
        .isNotEmpty()
        .allSatisfy(job -> assertThat(job).containsEntry("needs", "github"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"book", "release", "stages", "verify"})
  void noJobStartsInALearnersCopy(String workflow) {
    assertThat(jobs(workflow).values())
        .filteredOn(job -> !job.containsKey("needs") && !job.containsKey("uses"))
        .isNotEmpty()
        .allSatisfy(job ->
            assertThat(job.get("if")).asString().startsWith("vars.REDISCOVER_UPSTREAM == 'true'"));
  }
}
