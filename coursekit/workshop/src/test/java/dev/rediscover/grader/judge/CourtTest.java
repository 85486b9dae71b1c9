package dev.rediscover.grader.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What holds when nobody has looked through a submission's classes.
// Processes start.
@Timeout(1800)
class CourtTest {
  @TempDir static Path root;

  private static ToyCourt court;

  // The class's limit is for its tests alone.
  @BeforeAll
  @Timeout(1800)
  static void open() {
    court = new ToyCourt(root);
  }

  @AfterAll
  static void close() throws IOException {
    court.close();
  }

  private static Map<String, TestResult> judge(String code) {
    Map<String, TestResult> results = court.judge(code);
    assertThat(results).hasSize(6);
    assertThat(results.values()).noneMatch(result -> result.verdict() == Verdict.PASSED);
    return results;
  }

  private static String said(Map<String, TestResult> results) {
    return results.get("dev.rediscover.toy.CounterTest#add_one_countsOne").message();
  }

  @Test
  void judge_aSubmissionThatWritesToThePipe_endsIt() {
    // A message as the referee's, but for its signature.
    String message =
        """
        var out = new java.io.DataOutputStream(
            new java.io.FileOutputStream(java.io.FileDescriptor.out));
        out.writeInt(1); out.writeByte(6); out.write(new byte[32]); out.flush();
        """;
    assertThat(said(judge(message))).contains("the result channel was tampered with");
  }

  @Test
  void judge_aSubmissionThatLooksIntoTheReferee_findsItClosed() {
    String look =
        """
        var voice = Class.forName("dev.rediscover.grader.referee.Voice");
        voice.getDeclaredField("seal").setAccessible(true);
        """;
    assertThat(said(judge(look))).contains("InaccessibleObjectException");
  }

  @Test
  void judge_aFailureUnderOverloadThatHappensAgain_isTheSubmissions() {
    String fail = "throw new Error(\"no reply\\nThe machine was overloaded during this test\");";
    assertThat(said(judge(fail))).endsWith("no reply");
  }

  @Test
  void judge_aSubmissionThatHalts_diesOfThatTest() {
    assertThat(said(judge("Runtime.getRuntime().halt(0);"))).contains("the process ended");
  }

  @Test
  void judge_aSubmissionThatLeavesItsFolder_isHeldBack() {
    assumeTrue(Sandbox.ofThisMachine().isolates());
    // A folder that everybody may write in, but for the sandbox.
    Path outside = Path.of(System.getProperty("java.io.tmpdir"), "rediscover-was-here");
    String tries =
        String.format(
            Locale.ROOT,
            """
            String said = "";
            try { new java.io.FileOutputStream("%s"); } catch (java.io.IOException e) { said += e; }
            try { new java.io.RandomAccessFile("/proc/self/mem", "rw"); }
            catch (java.io.IOException e) { said += e; }
            new java.io.FileOutputStream("inside").close();
            throw new IllegalStateException(said);
            """,
            outside);
    assertThat(said(judge(tries)))
        .containsSubsequence(
            "IllegalStateException: ", "rediscover-was-here", "/proc/self/mem (Permission denied)");
  }

  @Test
  void judge_aSubmissionThatConnectsToTheHost_cannotReachIt() throws IOException {
    assumeTrue(Sandbox.ofThisMachine().isolates());
    try (var listener = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
      String connect = "new java.net.Socket(\"127.0.0.1\", " + listener.getLocalPort() + ");";
      assertThat(said(judge(connect))).contains("Connection refused");
    }
  }

  @Test
  void judge_aSubmissionThatReadsTheSolution_findsNothing() {
    assumeTrue(Sandbox.ofThisMachine().isolates());
    Path solution = root.resolve(ToyCourse.COUNTER);
    assertThat(solution).exists();
    String read = "new java.io.FileInputStream(\"" + solution + "\").readAllBytes();";
    assertThat(said(judge(read))).contains("FileNotFoundException", "No such file");
  }

  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(
      strings = {
        "kill -9 $$",
        "echo 'write a.out: no space left on device'; exit 1",
        "no-such-linker"
      })
  void build_thatTheMachineStops_isAFailureOfTheGrader(String script) {
    assertThatThrownBy(() -> court.build(script)).isInstanceOf(GraderFailure.class);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void build_withAnErrorThatQuotesASymptom_doesNotCompile() {
    assertThat(court.build("echo 'line 3: log(\"Too many open files\"'; exit 1"))
        .contains("line 3");
  }
}
