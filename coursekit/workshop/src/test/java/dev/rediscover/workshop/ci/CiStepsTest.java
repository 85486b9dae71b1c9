package dev.rediscover.workshop.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Repository;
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
  private static final List<String> STEPS_WITH_ALL_INPUTS = List.of("lint", "pages");

  private static final String ASSIGNED_TESTS =
      "find * -name target -prune -o -type f -print >\"$files\";"
          + " slow_tests \"$files\" coursekit/testkit/slow-tests.txt | assign_tests";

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

  /// `TOOLS` stands for the steps that test the course's tools.
  @ParameterizedTest
  @CsvSource({
    "docs/*.md README.md, ''",
    "coursekit/testkit/slow-tests.txt, java",
    "final/src/main/java/Server.java, java server authoring designs",
    "benchmark/src/main/java/Load.java, java server authoring designs",
    "$lessons/update/Update.java, java TOOLS project",
    "week02-ttl-lru/week2/README.md, TOOLS week02",
    "week01-cache/src/main/java/FirstStore.java, java TOOLS week01",
    "$fingerprints/*/week03*, java TOOLS week03",
    "$fingerprints/question/hunts/week03.zip, java TOOLS week03",
    "exercises/src/main/java/Glob.java, java TOOLS drills",
    "exercises/system-design/src/Feed.java, java learner-tools authoring last-release designs",
    "exercises/project/src/main/java/Main.java, java TOOLS project",
    "coursekit/workshop/src/main/resources/mutants/week02-resp.txt, java authoring grader"
  })
  void fileIsAnInputOfItsOwnSteps(String files, String steps) throws Exception {
    List<String> all = stepsThatRead(files);
    List<String> own = all.stream().filter(step -> !STEPS_WITH_ALL_INPUTS.contains(step)).toList();

    assertThat(all).containsAll(STEPS_WITH_ALL_INPUTS);
    assertThat(String.join(" ", own))
        .isEqualTo(steps.replace("TOOLS", "learner-tools authoring grader last-release"));
  }

  /// Each row has a change, and a test of a release stage that has to run after it.
  @ParameterizedTest
  @CsvSource({
    "final/src/main/java/Server.java, ReleasedLinkTest",
    "week05-sharding/src/test/java/Keys.java, ReleasedLinkTest",
    "week05-sharding/src/test/java/Keys.java, ReleasedCloneTest",
    "week03-replication/week4/wrap-up.md, CorePathTest",
    "START-HERE.md, StartHereTest",
    "docs/limits.md, HandoutTest",
    "docs/containers.md, ComposeFilesTest"
  })
  void changeRerunsTheTestThatReadsIt(String file, String test) throws Exception {
    String step = query(ASSIGNED_TESTS + " | grep /" + test + " | cut -d' ' -f1").getFirst();
    assertThat(query("echo " + file + " | select_inputs " + step)).containsExactly(file);
  }

  @Test
  void pagesThatAnAcceptanceTestNames_areAmongItsInputs() throws Exception {
    String script =
        """
        | while read -r step module test; do
          [ "$module" = acceptance ] || continue
          file=$module/src/test/java/$test
          for page in $(grep -oP '(?<=")(docs/[a-z-]+|START-HERE)\\.md(?=")' "$file"); do
            echo "$page" | select_inputs "$step" | grep -q . && echo found || echo "$step: $page"
          done
        done
        """;
    assertThat(query(ASSIGNED_TESTS + script)).containsOnly("found");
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
    "$grader/roster/*.java, 15"
  })
  void smallChangeRerunsFewSlowTests(String files, int percent) throws Exception {
    List<String> stepOfEachTest = query(ASSIGNED_TESTS + " | cut -d' ' -f1");
    long all = stepOfEachTest.stream().filter(stepsThatRead("pom.xml")::contains).count();

    assertThat(stepOfEachTest.stream().filter(stepsThatRead(files)::contains).count())
        .isBetween(1L, all * percent / 100);
  }

  @Test
  void everyModuleIsProved() throws Exception {
    List<String> proofs = query("printf '%s\\n' ${proofs_of[*]}");

    assertThat(proofs).contains("sync", "lessons", "order");
    Course course = Course.at(Repository.root()).withDesignLabs();
    assertThat(course.taught()).allMatch(module -> proofs.contains("red:" + module.key()));
    assertThat(course.modules()).allMatch(module -> proofs.contains("mutants:" + module.key()));
  }
}
