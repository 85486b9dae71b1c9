package dev.rediscover.workshop.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.format.Repository;
import dev.rediscover.workshop.handout.TestShell;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The table of CI steps, applied to this repository's files.
@EnabledOnOs(value = OS.LINUX, disabledReason = ".ci/run needs Linux")
class CiStepsTest {
  private static final List<String> STEPS_WITH_ALL_INPUTS =
      List.of("lint", "last-release", "first-use", "pages");

  @TempDir Path scratch;

  private List<String> query(String script) throws Exception {
    return new TestShell(Repository.root(), Map.of("files", scratch + "/files"))
        .succeed(". .ci/table.sh; . .ci/stages.sh; " + script)
        .lines()
        .toList();
  }

  /// The steps of a default run that have one of these files as an input.
  private List<String> stepsThatRead(String files) throws Exception {
    return query(
        """
        for name in "${steps[@]}"; do
          [[ " ${default_stages[*]} " == *" ${stage_of[$name]} "* ]] || continue
          [ -z "$(printf '%s\\n' FILES | select_inputs "$name")" ] || echo "$name"
        done
        """
            .replace("FILES", files));
  }

  @ParameterizedTest
  @CsvSource({
    "docs/*.md README.md, ''",
    "coursekit/slow-tests.txt, java",
    "final/src/main/java/Server.java, java server learner-tools authoring grader designs",
    "benchmark/src/main/java/Load.java, java server learner-tools authoring grader designs",
    "$lessons/update/Update.java, java learner-tools authoring grader project",
    "week02-ttl-lru/week2/README.md, learner-tools authoring grader week02",
    "week01-cache/src/main/java/FirstStore.java, java learner-tools authoring grader week01",
    "$fingerprints/*/week03*, java learner-tools authoring grader week03",
    "$fingerprints/question/hunts/week03.zip, java learner-tools authoring grader week03",
    "exercises/src/main/java/Glob.java, java learner-tools authoring grader drills",
    "exercises/system-design/src/Feed.java, java learner-tools authoring grader designs",
    "exercises/project/src/main/java/Main.java, java learner-tools authoring grader project",
    "coursekit/workshop/src/main/resources/mutants/week02-resp.txt, java authoring grader"
  })
  void fileIsAnInputOfItsOwnSteps(String files, String steps) throws Exception {
    List<String> all = stepsThatRead(files);
    List<String> own = all.stream().filter(step -> !STEPS_WITH_ALL_INPUTS.contains(step)).toList();

    assertThat(all).containsAll(STEPS_WITH_ALL_INPUTS);
    assertThat(String.join(" ", own)).isEqualTo(steps);
  }

  @Test
  void referenceSolutionIsAnInputOfEveryStep() throws Exception {
    assertThat(stepsThatRead("solutions/week01-cache/src/main/java/Dict.java"))
        .contains("server", "project", "week07")
        .isEqualTo(stepsThatRead("pom.xml"));
  }

  /// A slow test is a class, or a method that `slow-tests.txt` lists by itself.
  @ParameterizedTest
  @CsvSource({
    "docs/*.md, 5",
    "week01-cache/src/test/java/DictTest.java $fingerprints/tests/week01-cache.sha256, 20",
    "$workshop/roster/*.java, 15"
  })
  void smallChangeRerunsFewSlowTests(String files, int percent) throws Exception {
    List<String> stepOfEachTest =
        query(
            "find * -name target -prune -o -type f -print >\"$files\";"
                + " slow_tests \"$files\" | assign_tests | cut -d' ' -f1");
    long all = stepOfEachTest.stream().filter(stepsThatRead("pom.xml")::contains).count();

    assertThat(stepOfEachTest.stream().filter(stepsThatRead(files)::contains).count())
        .isBetween(1L, all * percent / 100);
  }

  @Test
  void everyModuleIsProved() throws Exception {
    List<String> proofs = query("printf '%s\\n' ${proofs_of[*]}");

    assertThat(proofs).contains("sync", "lessons", "checks", "order");
    assertThat(Course.at(Repository.root()).withDesignLabs().taught())
        .allSatisfy(module -> assertThat(proofs).contains("red:" + module.key()));
  }
}
