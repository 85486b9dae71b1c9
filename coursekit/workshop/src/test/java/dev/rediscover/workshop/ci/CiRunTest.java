package dev.rediscover.workshop.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The stages of `.ci/run`, and its record of the steps that have passed.
@EnabledOnOs(value = OS.LINUX, disabledReason = ".ci/run needs Linux")
@Timeout(300)
class CiRunTest {
  private ToyCheckout checkout;

  @BeforeEach
  void createCheckout(@TempDir Path folder) throws Exception {
    checkout = new ToyCheckout(folder);
  }

  private static List<String> groups(String regex, String output) {
    return Pattern.compile(regex, Pattern.MULTILINE)
        .matcher(output)
        .results()
        .map(match -> match.group(1).replaceAll(" +", " "))
        .toList();
  }

  private static List<String> table(String output) {
    return groups("^(\\w.*?) +\\d+:\\d\\d$", output);
  }

  private static List<String> skipped(String output) {
    return groups("^== already passed: (.*)", output);
  }

  private static List<String> ran(String output) {
    return groups("^== \\w+ in \\d+ s: (.*)", output);
  }

  @Test
  void firstRunDoesEverything_andTheSecondOnlyTheReadmeCommand() throws Exception {
    assertThat(String.join(", ", table(checkout.succeed(".ci/run"))))
        .isEqualTo(
            "setup passed, test passed, lint passed, server passed, course passed,"
                + " journeys passed, project passed, proofs passed, total passed");
    assertThat(checkout.testsRun())
        .containsExactlyInAnyOrderElementsOf(ToyCheckout.DEFAULT_TESTS.keySet());
    assertThat(checkout.succeed("git status --porcelain --ignored")).isEmpty();

    assertThat(String.join(", ", table(checkout.succeed(".ci/run"))))
        .isEqualTo(
            "setup passed, test passed, lint skipped, server skipped, course skipped,"
                + " journeys skipped, project skipped, proofs skipped, total passed");
  }

  @Test
  void readmeCommandRunsInAnAwkwardFolder() throws Exception {
    checkout.write("final/src/New.java", "");
    assertThat(checkout.succeed("DURING='find \"$PWD/final\"' .ci/run test"))
        .contains("/José's fresh/final/src/.DS_Store", "/José's fresh/final/src/New.java")
        .doesNotContain("checkout/final/src/.DS_Store");
  }

  @Test
  void namedStagesRunInTheirUsualOrder() throws Exception {
    assertThat(table(checkout.succeed(".ci/run server lint")))
        .containsExactly("setup passed", "lint passed", "server passed", "total passed");
  }

  @Test
  void publishingRunsAlone() throws Exception {
    assertThat(checkout.succeed(".ci/run publishing")).contains("book built", "image built");
    assertThat(checkout.testsRun()).containsExactly("acceptance/publishing/NotesTest.java");
  }

  /// The record outlives the checkout, in which the book reads the proof's report.
  @Test
  void skippedMutantsLeaveTheirReport() throws Exception {
    checkout.succeed(".ci/run mutants; git clean -qfdx");
    checkout.write("coursekit/workshop/src/main/resources/mutants/week02-resp.txt", "");

    String output = checkout.succeed(".ci/run mutants publishing");

    assertThat(groups("^== prove --only (.*)", output)).containsExactly("mutants:week02");
    assertThat(groups("^mutants:(.*)", output)).contains("week01", "week02", "final").hasSize(8);
  }

  @Test
  void since_runsUnchangedMutantsOnlyIfTheBookLacksTheirReport() throws Exception {
    String command = ".ci/run --all --since HEAD mutants publishing";
    assertThat(checkout.succeed(command)).doesNotContain("== mvn");
    checkout.write("docs/new.md", "");
    assertThat(checkout.succeed(command)).contains("== mvn -q verify", "book built");
    assertThat(checkout.succeed(command)).doesNotContain("== mvn -q verify").contains("book built");
  }

  @Test
  void since_skipsUnchangedSteps_andRecordsOnlyTheOthers() throws Exception {
    checkout.write("docs/new.md", "");
    checkout.commit();

    assertThat(ran(checkout.succeed(".ci/run --since HEAD~1")))
        .containsExactly("mvn verify", "lint", "pages");
    assertThat(skipped(checkout.succeed(".ci/run lint journeys proofs")))
        .containsExactly("lint", "pages");
  }

  @ParameterizedTest
  @CsvSource({
    "echo >final/src/main/New.java, server",
    "echo a/ServerTest.java#method >>coursekit/testkit/slow-tests.txt, server",
    "sed -i s/install_page_tests// .ci/steps.sh, server",
    "echo >exercises/project/README.md, project",
    "echo >>.ci/steps.sh, ''"
  })
  void since_comparesFilesTestsAndCommands(String change, String steps) throws Exception {
    checkout.succeed("mkdir final/src/main; " + change);
    assertThat(String.join(" ", ran(checkout.succeed(".ci/run server --since HEAD project"))))
        .isEqualTo(steps);
  }

  @Test
  void since_runsAStepThatClonesAChangeWhichTheWorkingTreeHasUndone() throws Exception {
    checkout.write("week02-ttl-lru/pom.xml", "changed");
    checkout.commit();
    checkout.write("week02-ttl-lru/pom.xml", "");
    assertThat(ran(checkout.succeed(".ci/run --since HEAD~1 journeys project")))
        .containsExactly("last-release");
  }

  @Test
  void since_runsAFailedStepUntilItPasses() throws Exception {
    assertThat(checkout.run("FAIL_ON=verify .ci/run --all server project").status()).isOne();
    checkout.write("final/src/main/java/Fix.java", "");
    checkout.commit();

    String command = ".ci/run --all --since HEAD~1 server project";
    String output = checkout.run("FAIL_ON=solutions/project " + command).output();
    assertThat(table(output)).contains("server passed", "project FAILED");
    assertThat(ran(checkout.succeed(command))).contains("project");
    assertThat(ran(checkout.succeed(command))).doesNotContain("project");
  }

  @Test
  void since_runsTheStepsThatAFailedBuildPrevented() throws Exception {
    assertThat(checkout.run("FAIL_ON=-T2 .ci/run --all server project").status()).isOne();
    assertThat(ran(checkout.succeed(".ci/run --all --since HEAD server project proofs")))
        .containsExactly("server", "project");
  }

  @Test
  void allRunsEveryTestOnce() throws Exception {
    assertThat(checkout.succeed(".ci/run --all"))
        .contains("prove --only mutants", "course author lint", "book built", "image built")
        .doesNotContain("rerunFailingTestsCount");
    assertThat(checkout.testsRun())
        .containsAll(ToyCheckout.DEFAULT_TESTS.keySet())
        .containsAll(ToyCheckout.RELEASE_TESTS.keySet())
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({
    "lint sever, no stage or option \"sever\"",
    "--since, needs a commit",
    "--since lint, 'needs a commit of this repository, but got \"lint\"'"
  })
  void invalidArgumentsAreRefused(String arguments, String message) throws Exception {
    assertThat(checkout.run(".ci/run " + arguments).expect(2))
        .contains(message)
        .doesNotContain("== mvn");
  }

  @ParameterizedTest
  @CsvSource({
    ".ci/run --all lint",
    "MACHINE=other .ci/run lint",
    "XDG_CACHE_HOME=$PWD/../empty .ci/run lint",
    "rm week02-ttl-lru/pom.xml; .ci/run lint",
    "chmod +x week02-ttl-lru/pom.xml; .ci/run lint"
  })
  void recordDoesNotApply(String command) throws Exception {
    checkout.succeed(".ci/run lint");
    assertThat(table(checkout.succeed(command))).contains("lint passed");
  }

  @Test
  void failureErasesAnEarlierPass() throws Exception {
    checkout.succeed(".ci/run project");
    assertThat(checkout.run("FAIL_ON=verify .ci/run --all project").status()).isOne();
    assertThat(table(checkout.succeed(".ci/run project"))).contains("project passed");
  }

  @Test
  void changeRerunsOnlyTheStepsThatReadIt_onOneBuild() throws Exception {
    checkout.succeed(".ci/run proofs");
    checkout.write("week01-cache/src/test/java/a/FastTest.java", "");
    checkout.succeed("echo a/FastTest.java >>coursekit/testkit/slow-tests.txt");
    checkout.write("exercises/glob.md", "changed");

    String output = checkout.succeed(".ci/run proofs");

    assertThat(skipped(output)).containsExactly("week02", "week03", "week05", "week07", "designs");
    assertThat(output)
        .containsOnlyOnce("mvn -q -T2 test-compile\n")
        .containsPattern("-pl solutions/week01-cache,.*\n== prove --only red:week01");
  }

  @Test
  void copiesStartFromTheBuildOfTheReadmeCommand() throws Exception {
    checkout.write(
        "during",
        """
        status=final/target/maven-status
        if [ -e $status/inputs.lst ]; then
          [ "$(cat $status/inputs.lst)" != "$PWD/A.java" ] || echo "reused in ${PWD##*/}"
        else
          mkdir -p $status && echo "$PWD/A.java" >$status/inputs.lst
        fi
        """);
    assertThat(checkout.succeed("DURING=$(cat during) .ci/run test project"))
        .containsOnlyOnce("reused in copy");
  }

  @Test
  void stepGetsOnlyTheClassesOfItsInputs() throws Exception {
    checkout.write("final/src/main/java/Built.java", "");
    checkout.write("week01-cache/src/main/java/Built.java", "");
    assertThat(checkout.succeed("DURING='find . -type f' .ci/run server"))
        .contains("final/target/classes/Built.class")
        .doesNotContain("week01-cache/target/classes", "resource.txt");
  }

  @Test
  void slowTestWithoutAStepFails() throws Exception {
    checkout.write("new-module/src/test/java/a/NewTest.java", "");
    checkout.succeed("echo a/NewTest.java >>coursekit/testkit/slow-tests.txt");
    assertThat(checkout.run(".ci/run lint").expect(1))
        .contains("No step of .ci/steps.sh runs new-module/");
  }

  @Test
  void stepReadsItsUncommittedInputs_butNoIgnoredFileOrOldBuild() throws Exception {
    for (String file : List.of("final/New.java", "docs/new.md", "final/target/Old.class")) {
      checkout.write(file, "text");
    }
    assertThat(checkout.run("DURING='cat docs/new.md' .ci/run server").status()).isOne();
    assertThat(checkout.run("DURING='ls final/target/Old.class' .ci/run server").status()).isOne();
    checkout.succeed("DURING='cat final/New.java' .ci/run server");
  }

  @Test
  void failedStepKeepsTheReportsOfItsCopy() throws Exception {
    String output = checkout.run("FAIL_ON=verify DURING='report A 1' .ci/run server").output();
    Path copy = Path.of(groups(", now in (.*)", output).getFirst());
    assertThat(copy.resolve("final/target/surefire-reports/TEST-A.xml")).exists();
  }

  @Test
  void stepWithoutTestsFails() throws Exception {
    assertThat(checkout.run("rm -r final; .ci/run server").expect(1))
        .contains("The step server has no tests");
  }

  @Test
  void commitInvalidatesOnlyTheStepsThatCloneItsFiles() throws Exception {
    checkout.write("final/src/main/java/Set.java", "changed");
    checkout.succeed(".ci/run server journeys acceptance");
    checkout.commit();
    assertThat(table(checkout.succeed(".ci/run server journeys acceptance")))
        .contains("server skipped", "journeys skipped", "acceptance passed");
  }

  @Test
  void newSlowTestIsRun() throws Exception {
    checkout.write("final/src/test/java/a/FastTest.java", "");
    checkout.succeed(".ci/run server project");
    checkout.succeed("echo a/FastTest.java >>coursekit/testkit/slow-tests.txt");
    checkout.succeed(".ci/run server project");
    assertThat(checkout.testsRun()).containsOnlyOnce("a/FastTest.java");
  }

  @Test
  void slowMethodRunsOnce_inADefaultStage() throws Exception {
    String test = "a/project/proof/QuickTest.java";
    checkout.write("solutions/project/src/test/java/" + test, "");
    checkout.succeed("printf '" + test + "#%s\\n' one two >>coursekit/testkit/slow-tests.txt");
    checkout.succeed(".ci/run project");
    assertThat(checkout.testsRun()).contains(test + "#one", test + "#two").doesNotContain(test);
    checkout.succeed(".ci/run server project grading");
    assertThat(checkout.testsRun()).doesNotHaveDuplicates();
  }

  @Test
  void failuresAreListedAtTheEnd_andAreNotRecorded() throws Exception {
    String output = checkout.run("FAIL_ON=red:week0 .ci/run proofs acceptance").expect(1);

    assertThat(table(output))
        .containsExactly("setup passed", "proofs FAILED", "acceptance passed", "total failed");
    assertThat(output)
        .endsWith("The failed steps:\n  week01\n  week02\n  week03\n  week05\n  week07\n");
    assertThat(skipped(checkout.succeed(".ci/run proofs")))
        .containsExactly("pages", "drills", "designs");
  }

  @ParameterizedTest
  @CsvSource({"lint", "server"})
  void failedBuildEndsTheRun(String stage) throws Exception {
    String output = checkout.run("FAIL_ON=-T2 .ci/run project " + stage).output();
    assertThat(ran(output)).containsExactly(stage);
    assertThat(table(output)).endsWith(stage + " FAILED", "project not run", "total failed");
  }

  @Test
  void stepWhoseInputsChangedMeanwhile_isNotRecorded() throws Exception {
    checkout.succeed("DURING='touch New.java' .ci/run lint");
    assertThat(skipped(checkout.succeed(".ci/run lint"))).doesNotContain("lint");
    assertThat(skipped(checkout.succeed("rm New.java; .ci/run lint"))).doesNotContain("lint");
  }

  @Test
  void summaryShowsWhyEachTestFailed() throws Exception {
    checkout.write(
        "cases.xml",
        """

        <testcase name="fails" classname="A" time="1">
          <failure message="&lt;1&gt; &amp; &quot;2&quot;LINES&#10;  got  3&#10;✖ b" type="Error"/>
        <testcase name="throws" classname="A" time="1">
          <error type="NoMessage"/>
        """
            .replace("LINES", "&#10;line".repeat(30)));
    String command = "FAIL_ON=verify DURING='report A 1 \"$(cat cases.xml)\"' .ci/run test";
    assertThat(checkout.run(command).output())
        .contains("A#fails\n  <1> & \"2\"\n" + "  line\n".repeat(9) + "    got  3\n  ✖ b\n")
        .contains("A#throws\n  NoMessage\n");
  }

  @Test
  void summaryListsTheTwentySlowestClasses() throws Exception {
    String output =
        checkout.succeed("DURING='for i in {1..25}; do report T$i $i.5; done' .ci/run test");
    assertThat(groups("^ +(\\d+\\.5 +T\\d+)$", output))
        .hasSize(20)
        .startsWith("25.5 T25", "24.5 T24")
        .endsWith("6.5 T6");
  }
}
