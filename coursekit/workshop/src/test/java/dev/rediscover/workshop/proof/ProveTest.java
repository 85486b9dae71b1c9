package dev.rediscover.workshop.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.workshop.handout.TestShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

// Worker processes start, and some hang on purpose.
@Timeout(240)
class ProveTest {
  private static final String ADD = ToyCourse.WEEK + "1.1-add.md";

  @TempDir Path folder;

  private ToyCourse toy;

  @BeforeEach
  void layOut() {
    toy = new ToyCourse(folder);
  }

  @Test
  void prove_aTrueCourse_saysWhatItProved() {
    assertThat(toy.prove(""))
        .contains("1 file as the generator makes them, 6 visible members the same")
        .contains("3 exercises: 6 of 6 tests red for that reason alone, and on the starter")
        .contains("6 tests passed (0 told by the build's reports, 6 run here)")
        .contains("3 exercises: 6 of 6 tests green with what each needs, 1 of 1 need needed")
        .contains("15 of 15 wrong solutions killed by the test that names them")
        .contains("3 exercises: marks, tests and lesson agree")
        .contains(" links in 10 pages")
        .contains("Not built yet: week02")
        .endsWith("7 passed, 0 failed\n");
  }

  @Test
  void prove_oneProof_leavesTheOthersOut() {
    assertThat(toy.prove("sync")).contains("sync").doesNotContain("lessons");
    assertThatThrownBy(() -> toy.prove("snyc"))
        .hasMessage("no proof \"snyc\"; there are [sync, red, green, order, mutants, lessons]");
    assertThat(toy.prove("sync,lessons:week01"))
        .contains("sync", "lessons", "2 passed")
        .doesNotContain("all pages");
    assertThatThrownBy(() -> toy.prove("sync:week1")).hasMessageStartingWith("no module \"week1\"");
  }

  @Test
  void prove_leavesOutWhatIsSkipped() {
    toy.change(ToyCourse.WEEK + "1.1-add.md", "(3 tests)", "(4 tests)");
    assertThat(toy.prove("", "red", "green:week01", "order:week01", "mutants:week01"))
        .doesNotContain("red for that reason", "tests passed", "needed", "killed")
        .endsWith("2 passed, 1 failed\n");
  }

  @Test
  void main_takesTheOptionsOfTheCommand_andFailsIfAProofDoes() throws IOException {
    toy.change(ADD, "(3 tests)", "(4 tests)");
    assertThat(main("week01", "--only", "sync,lessons", "--skip", "lessons")).isZero();
    assertThat(main("week01", "--only", "sync,lessons")).isOne();
  }

  private int main(String... arguments) throws IOException {
    ProcessBuilder prove = TestShell.java("-Dcourse.root=" + toy.root(), Prove.class.getName());
    prove.command().addAll(List.of(arguments));
    return TestShell.Result.of(prove).status();
  }

  @Test
  void sync_ofAFileInTheWrongRoot_namesTheRightOne() {
    String starter = "week01-toy/src/main/java/dev/rediscover/toy/Counter.java";
    String given = starter.replace("/main/", "/given/");
    toy.write(given, "class Counter {}");
    assertThat(toy.prove("sync")).contains(given + ": belongs at " + starter);
  }

  @Test
  void sync_ofAnEditedStarter_isUntrue() {
    String starter = "week01-toy/src/main/java/dev/rediscover/toy/Counter.java";
    toy.change(starter, "class Counter {", "class Counter { // mine");
    toy.write("week01-toy/src/main/java/dev/rediscover/toy/Helper.java", "class Helper {}");
    assertThat(toy.prove("sync"))
        .contains(starter + ": is not what its solution makes it\n")
        .contains("toy/Helper.java: has no solution\n")
        .contains("week01-toy/src/main: 2 files in all; run `./course author starters");
  }

  @Test
  void sync_ofWrongMarks_isUntrue() {
    toy.change(ToyCourse.COUNTER, "exercise 1.2 end", "exercise 1.1 end");
    assertThat(toy.prove("sync"))
        .contains("Counter.java:42: exercise 1.1 ends where exercise 1.2 of line 40 is open");
    toy.change(ToyCourse.COUNTER, "1.2", "7.2").change(ToyCourse.COUNTER, "1.1 end", "7.2 end");
    assertThat(toy.prove("sync")).contains("exercise 7.2 is not one of week01-toy");
  }

  @Test
  void sync_ofAPublicMemberInASolutionRegion_isUntrue() {
    toy.change(ToyCourse.COUNTER, "private static void check", "public static void check").build();
    assertThat(toy.prove("sync"))
        .contains(
            "dev.rediscover.toy.Counter.check(I)V is visible in the solution and not in the starter");
  }

  @Test
  void red_ofTestsThatProveNothing_isUntrue() {
    toy.change(ToyCourse.TESTS, "counter.add(Counter.MOST);", "if (counter.count() == 0) return;");
    toy.change(
        ToyCourse.TESTS,
        "    counter.add(1);",
        "    try { counter.add(1); } catch (UnsupportedOperationException e) { }");
    toy.change(
        ToyCourse.TESTS,
        "counter.add(count);",
        "Integer n = null; try { counter.isFull(); } catch (RuntimeException e) { n++; }"
            + " counter.add(count);");
    toy.change(
        ToyCourse.TESTS,
        "new Counter().add(-1)",
        "{ try { new Counter().add(-1); }"
            + " catch (UnsupportedOperationException e) { for (;;) {} } }");
    assertThat(toy.build().prove("red"))
        .contains("2 of 6 tests red for that reason")
        .contains("CounterTest#isFull_whenItIs_isTrue: is green without exercise 1.2")
        .contains("CounterTest#isFull_whenItIs_isTrue: is green on the starter")
        .contains(
            "CounterTest#add_one_countsOne: without exercise 1.1 it is red, but for another reason"
                + " (an assertion failed)")
        .contains("CounterTest$Full#isFull_atTheEdge_isExact: without exercise 1.2 it is red,")
        .contains("    NullPointerException")
        .contains("CounterTest#add_negative_isRefused: without exercise 1.1 it is red, but for")
        .contains("(timed out)");
  }

  @Test
  void red_ofAnExerciseWithoutTests_isUntrue() {
    toy.change(ToyCourse.TESTS, "@Exercise(\"1.2\")", "@Exercise(\"1.3\")");
    assertThat(toy.build().prove("red"))
        .contains("week01-toy: no test is of exercise 1.2")
        .contains("4 of 4 tests");
  }

  @Test
  void order_givesPartialSolutionsTheFullWaitLimit() {
    toy.change(
        ToyCourse.TESTS,
        "    counter.add(1);",
        "    counter.add(dev.rediscover.lessons.fixture.WaitLimit.seconds() < 20 ? 2 : 1);");
    assertThat(toy.build().prove("order")).contains("6 of 6 tests green with what each needs");
  }

  @Test
  void green_withTheBuildsReports_runsTheRestOnly() {
    toy.change(ToyCourse.COUNTER, "count >= MOST", "count == MOST").build();
    toy.write(
        "solutions/week01-toy/target/surefire-reports/TEST-x.xml",
        """
        <testsuite>
          <testcase name="add_one_countsOne" classname="dev.rediscover.toy.CounterTest"/>
          <testcase name="add twice isTheSum" classname="dev.rediscover.toy.CounterTest"/>
          <testcase name="add_negative_isRefused" classname="dev.rediscover.toy.CounterTest"/>
          <testcase name="isFull_whenItIs_isTrue" classname="dev.rediscover.toy.CounterTest">
            <failure message="no"/>
          </testcase>
        </testsuite>
        """);
    assertThat(toy.prove("green"))
        .contains("4 tests passed (4 told by the build's reports, 2 run here)")
        .contains("CounterTest#isFull_whenItIs_isTrue: fails on the reference:\n    no")
        .contains("CounterTest$Full#isFull_atTheEdge_isExact: fails on the reference:")
        .contains("[full with 101]");
  }

  @Test
  void order_ofATestThatWaitsForAnother_isUntrue() {
    toy.change(ToyCourse.TESTS, "    counter.add(1);", "    counter.add(1); counter.isFull();");
    toy.change(
        ToyCourse.TESTS,
        "counter.add(b);",
        "counter.add(b);"
            + " try { counter.isFull(); } catch (UnsupportedOperationException e) { a++; }");
    assertThat(toy.build().prove("order"))
        .contains(
            "CounterTest#add_one_countsOne: is of exercise 1.1, but waits for 1.2: does its section"
                + " say `Needs: 1.2`?")
        .contains("CounterTest#add_twice_isTheSum: with 1.1 alone it is red (an")
        .contains("4 of 6 tests");
  }

  @Test
  void order_ofANeedThatTheLessonDoesNotName_isUntrue() {
    toy.change(ToyCourse.WEEK + "1.2-full.md", "Needs: 1.1\n", "");
    assertThat(toy.prove("order"))
        .contains("isFull_whenItIs_isTrue: is of exercise 1.2, but waits for 1.1: does its section")
        .contains("4 of 6 tests green with what each needs, 0 of 0 needs needed");
  }

  @Test
  void order_ofANeedThatIsNotOne_isUntrue() {
    toy.change(ToyCourse.WEEK + "1.2-full.md", "Needs: 1.1\n", "Needs: 1.0, 1.1\n");
    assertThat(toy.prove("order"))
        .contains("6 of 6 tests green with what each needs, 1 of 2 needs needed")
        .contains("exercise 1.2 does not need 1.0: its tests are green without it")
        .doesNotContain("does not need 1.1");
  }

  @Test
  void order_ofANeedBehindANeed_countsItToo() {
    toy.change(ToyCourse.TESTS, "    counter.add(1);", "    counter.reset(); counter.add(1);");
    toy.change(ToyCourse.TESTS, "counter.add(Counter", "counter.reset(); counter.add(Counter");
    toy.change(ToyCourse.WEEK + "1.1-add.md", "(core)\n", "(core)\n\nNeeds: 1.0\n");
    assertThat(toy.build().prove("order"))
        .contains("6 of 6 tests green with what each needs, 2 of 2 needs needed")
        .endsWith("1 passed, 0 failed\n");
  }

  @Test
  void mutants_thatDieTheWrongWay_areUntrue() {
    toy.change(ToyCourse.MUTANTS, "dies by: crash\n", "");
    toy.change(ToyCourse.MUTANTS, "says: adding -1", "says: the sum");
    toy.change(
        ToyCourse.MUTANTS,
        "find: count >= MOST\nput: count > MOST\nkilled by: CounterTest.Full#isFull_atTheEdge_isExact",
        "find: count >= MOST\nput: count > MOST\nkilled by: CounterTest#add_one_countsOne");
    String isFull = "isFull_whenItIs_isTrue";
    toy.addMutant("divides", "return count >= MOST", "return count / 0 > MOST", isFull);
    toy.addMutant("is silent", "count >= MOST", "false", isFull);
    toy.addMutant("hangs", "return count >= MOST;", "for (;;) {}", isFull);
    toy.addMutant("hangs, said so", "return count >= MOST;", "for (;;) {}", isFull);
    toy.append(ToyCourse.MUTANTS, "dies by: timeout\n");
    toy.addMutant("exits", "return count >= MOST;", "System.exit(3); return true;", isFull);
    toy.addMutant(
        "is lucky once",
        "count + by;",
        "count + (new java.io.File(\"once\").mkdir() ? by : 2 * by);",
        "add_one_countsOne");
    assertThat(toy.prove("mutants"))
        .contains("13 of 21 wrong solutions killed")
        .contains("\"is lucky once\": SURVIVED")
        .contains("isFull_whenItIs_isTrue found it out the wrong way: an exception\n")
        .contains("    IllegalStateException: full?\n    at Counter.java:41")
        .contains("add_negative_isRefused found it out, but does not say \"the sum\"")
        .contains("\"is full one too late\": SURVIVED CounterTest#add_one_countsOne")
        .contains("these find it out: CounterTest#isFull_whenItIs_isTrue, CounterTest$Full#isFull")
        .contains("ArithmeticException: / by zero")
        .contains(
            "\"is silent\": CounterTest#isFull_whenItIs_isTrue found it out, but says nothing")
        .contains(
            "\"hangs\": CounterTest#isFull_whenItIs_isTrue found it out the wrong way: timed out")
        .doesNotContain("\"hangs, said so\"")
        .contains(
            "\"exits\": CounterTest#isFull_whenItIs_isTrue found it out the wrong way: the process")
        .contains("the process ended while the test ran (exit code 3)");
  }

  private void copyTheWeekAsTheServer() throws IOException {
    toy.write("final/pom.xml", "<project/>");
    for (String tree : List.of("src/main", "target")) {
      toy.copy("solutions/week01-toy/" + tree, "final/" + tree);
    }
    toy.copy("week01-toy/src/test", "final/src/test");
  }

  @Test
  void mutants_withoutReports_runOnlyTheirKillersOnTheServer_inItsOwnProcess() throws IOException {
    toy.change(
        ToyCourse.TESTS,
        "    counter.add(1);",
        "    counter.add(1); if (Counter.class.getClassLoader()"
            + " == ClassLoader.getSystemClassLoader()) { new java.io.File(\"own\").mkdir(); }");
    toy.change(
        ToyCourse.TESTS, "counter.add(b);", "counter.add(b); new java.io.File(\"other\").mkdir();");
    toy.build();
    copyTheWeekAsTheServer();
    toy.write(
        ToyCourse.MUTANTS.replace("week01", "final"),
        """
        mistake: adds twice
        file: Counter.java
        find: count + by;
        put: count + 2 * by;
        killed by: CounterTest#add_one_countsOne
        """);
    assertThat(toy.prove("mutants", "mutants:week01")).contains("1 of 1 wrong solution killed");
    assertThat(folder.resolve("final/own")).exists();
    assertThat(folder.resolve("final/other")).doesNotExist();
  }

  @Test
  void mutants_thatDieForTheWrongReasonOnce_areNotTriedAgain() throws IOException {
    copyTheWeekAsTheServer();
    toy.write(
        ToyCourse.MUTANTS.replace("week01", "final"),
        """
        mistake: crashes once
        file: Counter.java
        find: count + by;
        put: count + (new java.io.File("crashed").mkdir() ? by / 0 : 2 * by);
        killed by: CounterTest#add_one_countsOne

        mistake: survives, then crashes
        file: Counter.java
        find: count + by;
        put: count + (new java.io.File("1").mkdir() ? by : new java.io.File("2").mkdir() ? by / 0 : 2);
        killed by: CounterTest#add_one_countsOne
        """);
    assertThat(toy.prove("mutants", "mutants:week01"))
        .contains("0 of 2 wrong solutions killed")
        .contains("\"crashes once\": CounterTest#add_one_countsOne found it out the wrong way")
        .contains("\"survives, then crashes\": SURVIVED");
  }

  @Test
  void mutants_areAlsoWhatAProcessOfTheTestRuns() {
    toy.write(
        "week01-toy/src/test/java/dev/rediscover/toy/One.java",
        """
        package dev.rediscover.toy;

        class One {
          public static void main(String[] args) {
            var counter = new Counter();
            counter.add(1);
            System.exit(counter.count());
          }
        }
        """);
    toy.change(
        ToyCourse.TESTS, "void add_one_countsOne()", "void add_one_countsOne() throws Exception");
    toy.change(
        ToyCourse.TESTS,
        "    counter.add(1);\n    assertThat(counter.count())",
        """
            String java = System.getProperty("java.home") + "/bin/java";
            String classes = System.getProperty("java.class.path");
            var one = new ProcessBuilder(java, "-cp", classes, One.class.getName()).start();
            assertThat(one.waitFor())\
        """);
    assertThat(toy.build().prove("mutants")).contains("15 of 15 wrong solutions killed");
  }

  @Test
  void mutants_thatDoNotFit_areUntrue() {
    toy.change(ToyCourse.MUTANTS, "find: count >= MOST\n", "find: count\n");
    toy.change(ToyCourse.MUTANTS, "check(by);\ncount", "check(by)\ncount");
    toy.change(ToyCourse.MUTANTS, "\"full?\");", "\"full?\")");
    toy.change(
        ToyCourse.MUTANTS, "file: Counter.java\nfind: MOST = 100", "file: Conter.java\nfind: MOST");
    toy.change(
        ToyCourse.MUTANTS,
        "count + 2 * by\nkilled by: CounterTest#add_one",
        "count + 2 * by\nkilled by: CounterTest#add_1");
    assertThat(toy.prove("mutants"))
        .contains("Counter.java has it in the lines [")
        .contains("toy/Counter.java does not have: check(by)")
        .contains("does not compile:\n    Counter.java:41: ';' expected")
        .contains("there is no file Conter.java")
        .contains("there is no test CounterTest#add_1_countsOne")
        .contains("10 of 15");
  }

  @Test
  void lessons_thatDisagreeWithTheCode_fail() {
    toy.change(ToyCourse.WEEK + "1.1-add.md", "[Counter.add]", "[Counter.plus]");
    toy.change(ToyCourse.WEEK + "1.1-add.md", "(3 tests)", "(4 tests)");
    toy.change(ToyCourse.WEEK + "1.2-full.md", "`Counter#isFull()`", "Counter.count");
    toy.change(ToyCourse.WEEK + "1.0-reset.md", "./course test 1.0", "mvn test -Dexercise=1.0");
    toy.change(ToyCourse.WEEK + "README.md", "./course test week1", "./course lab none");
    toy.change(ToyCourse.WEEK + "README.md", "#your-task", "#task");

    assertThat(toy.prove("lessons"))
        .contains("there is no Counter.plus in ../src/main/java/dev/rediscover/toy/Counter.java")
        .contains("`Edit:` does not name Counter.add", "Counter.count has no part of exercise 1.2")
        .contains("says 4 tests, but the command runs 3")
        .contains("expected the line: Test: `./course test 1.0` (1 test)")
        .contains("expected the command `./course test week1`", "there is no lab none")
        .contains("README.md:3: the link to 1.1-add.md#task");
  }

  /// Divides exercise 1.1 into two steps, of which the first has the test of a negative number.
  private void divideIntoSteps(String firstMethod, String secondMethod) {
    toy.change(
        ToyCourse.COUNTER,
        "  // solution 1.1 begin\n  private static void check(int by) {\n",
        "  static void check(int by) {\n    // exercise 1.1 begin: refuse what is negative\n");
    toy.change(
        ToyCourse.COUNTER, "  }\n\n  // solution 1.1 end\n", "    // exercise 1.1 end\n  }\n");
    String mark = "@dev.rediscover.lessons.Step";
    toy.change(ToyCourse.TESTS, "class CounterTest", mark + "(2) class CounterTest");
    toy.change(ToyCourse.TESTS, "void add_negative", mark + "(1) void add_negative");
    toy.change(ToyCourse.TESTS, "new Counter().add(-1)", "Counter.check(-1)").build();
    String page = toy.read(ADD);
    String steps = step(1, firstMethod, "1 test") + step(2, secondMethod, "2 tests");
    toy.change(ADD, page.substring(page.indexOf("Edit:"), page.indexOf("Test:")), steps);
  }

  private static String step(int number, String method, String tests) {
    return String.format(
        Locale.ROOT,
        """
        ### Step %1$d: %2$s

        Time: about 15 minutes

        Edit:

        - [Counter.%2$s](../src/main/java/dev/rediscover/toy/Counter.java): does it

        Step test: `./course test 1.1.%1$d` (%3$s)

        See it run: count.

        """,
        number,
        method,
        tests);
  }

  @Test
  void steps_inAWorkingOrder_hold() {
    divideIntoSteps("check", "add");
    assertThat(toy.prove("", "sync", "red", "green", "mutants"))
        .contains("6 of 6 tests green with what each needs")
        .endsWith("3 passed, 0 failed\n");
  }

  @Test
  void mutants_killedOnlyByAnotherStepOfTheirExercise_fail() {
    divideIntoSteps("check", "add");
    crashingMutant("add_one_countsOne");
    assertThat(toy.prove("mutants"))
        .contains("\"by > 0\" must name a test of 1.1.1, whose code it edits")
        .doesNotContain("must name a test of 1.2");
  }

  @Test
  void mutants_ofAHelper_belongToTheExerciseThatCallsIt() {
    crashingMutant("isFull_whenItIs_isTrue");
    assertThat(toy.prove("mutants")).containsOnlyOnce("must name a test of 1.1,");
  }

  private void crashingMutant(String killer) {
    toy.addMutant("by > 0", "by < 0", "by > 0", killer);
    toy.append(ToyCourse.MUTANTS, "dies by: crash\n");
  }

  @Test
  void steps_whoseTestsNeedALaterStep_fail() {
    divideIntoSteps("add", "check");
    assertThat(toy.prove("order"))
        .contains("add_negative_isRefused: is of step 1.1.1, but needs a later step");
  }

  @Test
  void lessons_withWrongStepsOrHints_fail() {
    toy.change(ToyCourse.TESTS, "void add_one", "@dev.rediscover.lessons.SeeHint(3) void add_one");
    toy.change(ToyCourse.TESTS, "void reset_", "@dev.rediscover.lessons.Step(1) void reset_");
    toy.change(ToyCourse.TESTS, "void add_twice", "@dev.rediscover.lessons.Step(0) void add_twice");
    divideIntoSteps("add", "add");
    toy.change(ADD, "about 15", "about 125").change(ADD, "See it run:", "Run:");
    toy.change(ADD, "0 plus 2 is 2.", "![](plan.md)");
    toy.change(ToyCourse.WEEK + "1.2-full.md", "about 60", "about 95");

    assertThat(toy.prove("lessons"))
        .contains("a step may take at most 120 minutes", "the steps add up to 250 minutes")
        .contains("names a method that an earlier step has named", "does not name Counter.check")
        .contains("no `See it run:` line", "says 2 tests, but the command runs 1")
        .contains("add_twice_isTheSum has no @Step", "reset_countsFromZero names step 1")
        .contains("add_one_countsOne names hint 3", "an image needs alternative text")
        .contains("1.2-full.md:3: a core exercise above 90 minutes needs steps");
  }

  @Test
  void lessons_thatBreakThePageFormat_fail() {
    toy.change(ToyCourse.WEEK + "1.0-reset.md", "Time: about 15", "Time: 15");
    toy.change(ToyCourse.WEEK + "1.0-reset.md", "## Design note", "## Notes");
    toy.change(ToyCourse.WEEK + "1.0-reset.md", "Hint", "Tip");
    toy.change(ToyCourse.WEEK + "1.1-add.md", "(core)\n", "(optional)\n\nNeeds: 1.2, 1.4\n");
    toy.change(ToyCourse.WEEK + "1.1-add.md", "(1.2-full.md)", "(wrap-up.md)");
    toy.change(ToyCourse.WEEK + "1.2-full.md", "```\n", "");
    toy.change(ToyCourse.WEEK + "1.2-full.md", "## Worked example", "## By hand");
    toy.change(ToyCourse.WEEK + "README.md", "[glossary](../../GLOSSARY.md)", "glossary");
    String warmUp = "| [1.0 Reset](1.0-reset.md) | core | 15 min |\n";
    toy.change(ToyCourse.WEEK + "README.md", warmUp, "");
    toy.change(ToyCourse.WEEK + "README.md", "| 60 min |\n", "| 60 min |\n" + warmUp);
    toy.change(ToyCourse.WEEK + "wrap-up.md", "## Reading", "## Books");
    toy.change(ToyCourse.WEEK + "wrap-up.md", "Checklist:", "");
    toy.change(ToyCourse.GLOSSARY, "**quorum** | c |", "**ACL** | c |\n| **aof** | d |");

    assertThat(toy.prove("lessons"))
        .contains("1.0-reset.md:3: expected a line `Time:", "`## Design note` is missing")
        .contains("expected at least 1 folded hint", "expected a diagram")
        .contains("1.1 cannot need 1.2", "this module has no exercise 1.4")
        .contains("core exercise 1.2 needs optional exercise 1.1")
        .contains("expected | [1.1 Add](1.1-add.md) | optional | 30 min |")
        .contains("1.0 must come before 1.2")
        .contains("hours` (105 minutes)", "expected a link to ../../GLOSSARY.md")
        .contains("1.1-add.md: the last line must be", "Next: [1.2 Capacity](1.2-full.md)`")
        .contains("Next: [1.2 Capacity](1.2-full.md) · Optional: [1.1 Add](1.1-add.md)`")
        .contains("`## Worked example` is missing", "`## Reading` is missing")
        .contains("\"Why count?\": expected a spoken answer")
        .contains("\"ACL\" must come before \"arena\"", "\"aof\" is defined twice");
  }
}
