package dev.rediscover.workshop.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.handout.TestShell;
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

  @Test
  void firstRunDoesEverything_andTheSecondOnlyTheReadmeCommand() throws Exception {
    assertThat(String.join(", ", table(checkout.succeed(".ci/run"))))
        .isEqualTo(
            "setup passed, lint passed, test passed, server passed, course passed,"
                + " journeys passed, project passed, proofs passed, total passed");
    assertThat(checkout.testsRun())
        .containsExactlyInAnyOrderElementsOf(ToyCheckout.DEFAULT_TESTS.keySet());
    assertThat(checkout.succeed("git status --porcelain --ignored")).isEmpty();

    assertThat(String.join(", ", table(checkout.succeed(".ci/run"))))
        .isEqualTo(
            "setup passed, lint skipped, test passed, server skipped, course skipped,"
                + " journeys skipped, project skipped, proofs skipped, total passed");
  }

  @Test
  void readmeCommandRunsInAnAwkwardFolder() throws Exception {
    checkout.write("final/src/New.java", "");
    assertThat(checkout.succeed("DURING='find \"$PWD/final\"' .ci/run test"))
        .contains("/José Silva/final/src/.DS_Store", "/José Silva/final/src/New.java")
        .contains("package -DskipTests")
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

  /// The record outlives the checkout that holds the proof's report.
  @Test
  void mutantsProofIsNeverSkipped() throws Exception {
    checkout.succeed(".ci/run mutants");
    assertThat(checkout.succeed(".ci/run mutants")).contains("-Dproof=mutants");
  }

  @Test
  void allRunsEveryTestOnce() throws Exception {
    assertThat(checkout.succeed(".ci/run --all"))
        .contains("-Dproof=mutants", "book built", "image built")
        .doesNotContain("rerunFailingTestsCount");
    assertThat(checkout.testsRun())
        .containsAll(ToyCheckout.DEFAULT_TESTS.keySet())
        .containsAll(ToyCheckout.RELEASE_TESTS.keySet())
        .doesNotHaveDuplicates();
  }

  @Test
  void unknownStageIsRefused() throws Exception {
    TestShell.Result result = checkout.run(".ci/run lint sever");
    assertThat(result.status()).isEqualTo(2);
    assertThat(result.output()).contains("no stage or option \"sever\"").doesNotContain("== mvn");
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
    checkout.succeed("echo a/FastTest.java >>coursekit/slow-tests.txt");
    checkout.write("exercises/glob.md", "changed");

    String output = checkout.succeed(".ci/run proofs");

    assertThat(skipped(output)).containsExactly("week02", "week03", "week05", "week07", "designs");
    assertThat(output)
        .containsOnlyOnce("mvn -q -T2 test-compile")
        .containsPattern("-pl solutions/week01-cache,.*-Dproof=red:week01");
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
    checkout.succeed("echo a/NewTest.java >>coursekit/slow-tests.txt");
    TestShell.Result result = checkout.run(".ci/run lint");
    assertThat(result.status()).isOne();
    assertThat(result.output()).contains("No step of .ci/steps.sh runs new-module/");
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
    TestShell.Result result = checkout.run("rm -r final; .ci/run server");
    assertThat(result.status()).isOne();
    assertThat(result.output()).contains("The step server has no tests");
  }

  @Test
  void commitInvalidatesOnlyTheStepsThatCloneIt() throws Exception {
    checkout.write("final/src/main/java/Set.java", "changed");
    checkout.succeed(".ci/run server acceptance");
    checkout.commit();
    assertThat(table(checkout.succeed(".ci/run server acceptance")))
        .contains("server skipped", "acceptance passed");
  }

  @Test
  void newSlowTestIsRun() throws Exception {
    checkout.write("final/src/test/java/a/FastTest.java", "");
    checkout.succeed(".ci/run server project");
    checkout.succeed("echo a/FastTest.java >>coursekit/slow-tests.txt");
    checkout.succeed(".ci/run server project");
    assertThat(checkout.testsRun()).containsOnlyOnce("a/FastTest.java");
  }

  @Test
  void slowMethodRunsOnce_inADefaultStage() throws Exception {
    String test = "a/project/proof/QuickTest.java";
    checkout.write("solutions/project/src/test/java/" + test, "");
    checkout.succeed("printf '" + test + "#%s\\n' one two >>coursekit/slow-tests.txt");
    checkout.succeed(".ci/run project");
    assertThat(checkout.testsRun()).contains(test + "#one", test + "#two").doesNotContain(test);
    checkout.succeed(".ci/run server project grading");
    assertThat(checkout.testsRun()).doesNotHaveDuplicates();
  }

  @Test
  void failureEndsTheRun_andIsNotRecorded() throws Exception {
    TestShell.Result result = checkout.run("FAIL_ON=ioThreads .ci/run server acceptance");
    assertThat(result.status()).isOne();
    assertThat(table(result.output()))
        .containsExactly("setup passed", "server FAILED", "acceptance not run", "total failed");
    assertThat(skipped(checkout.succeed(".ci/run server"))).isEmpty();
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
