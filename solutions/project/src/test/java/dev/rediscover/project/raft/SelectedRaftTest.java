package dev.rediscover.project.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.rediscover.lessons.Told;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.RestoreSystemProperties;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// `-Dserver` decides which Raft a check of week 7 tests.
@RestoreSystemProperties
class SelectedRaftTest {
  private static final String NO_RAFT = "python3 -c pass";

  @Test
  void program_isTestedInPlaceOfTheJavaClass() {
    Path script = PythonPrograms.REFERENCE.resolve("main.py");
    TestExecutionResult result = run(Map.of("server", "python3 -B \"" + script + "\""));
    assertThat(result.getThrowable()).isEmpty();

    result = run(Map.of("server", "python3 -c \"print('raft-sim 1')\""));
    assertThat(result.getThrowable().orElseThrow()).hasMessageContaining("exited with status 0");
  }

  @Test
  void programWithoutRaft_failsIfWeek7IsRequested() {
    Throwable failure =
        run(Map.of("server", NO_RAFT, "stage", "p7.1")).getThrowable().orElseThrow();
    assertThat(failure).hasMessageContaining("did not answer --raft-sim");
    assertThat(((Told) failure).flags()).contains("-Dserver=" + NO_RAFT);
  }

  @Test
  void programWithoutRaft_isSkippedInALongerRun() {
    TestExecutionResult result = run(Map.of("server", NO_RAFT));
    assertThat(result.getStatus()).isEqualTo(TestExecutionResult.Status.ABORTED);
    assertThat(result.getThrowable().orElseThrow())
        .hasMessageEndingWith("the program did not answer --raft-sim: it exited with status 0");
  }

  /// Runs the first check of p7.1 with these options, and without the course's listeners.
  private static TestExecutionResult run(Map<String, String> options) {
    PythonPrograms.assumeInstalled();
    var results = new ArrayList<TestExecutionResult>();
    var listener =
        new TestExecutionListener() {
          @Override
          public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            results.add(result);
          }
        };
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(
                selectMethod(RaftElectionStageTest.class, "vote_isGrantedToOneCandidatePerTerm"))
            .enableImplicitConfigurationParameters(false)
            .build();
    var config =
        LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .build();
    List.of("stage", "exercise", "week", "test", "server.dir").forEach(System::clearProperty);
    options.forEach(System::setProperty);
    LauncherFactory.create(config).execute(request, listener);
    return results.getFirst();
  }
}
