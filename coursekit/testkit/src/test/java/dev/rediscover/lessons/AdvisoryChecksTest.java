package dev.rediscover.lessons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Example;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class AdvisoryChecksTest {
  private static final String CHECK =
      "MembershipStageTest#overwrittenChange_isUndoneWithoutARestart";

  private static volatile boolean isBroken;

  @Exercise("1.1")
  static class Toy {
    @Test
    void example() {
      assertThat(isBroken).isFalse();
    }

    @Example
    void property() {
      assertThat(isBroken).isFalse();
    }

    @Test
    void sharedRule() {
      assertThat(isBroken && AdviceExtension.appliesRulesOf("2")).isFalse();
    }
  }

  @Test
  void advisoryFailures_doNotFailTheRun() {
    assertThat(failuresInAClassOf("1")).isZero();
    assertThat(failuresInAClassOf("2")).isEqualTo(3);
  }

  private static long failuresInAClassOf(String release) {
    var history =
        CheckHistory.parse(
            List.of(
                "release 1",
                "release 2",
                "added 1.1 AdvisoryChecksTest$Toy#example",
                "tightened 1.1 AdvisoryChecksTest$Toy#property"));
    var summary = new SummaryGeneratingListener();
    var quiet = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();
    var request =
        LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Toy.class)).build();
    AdviceExtension.use(new AdvisoryChecks(history, ClassReleases.of(_ -> release)));
    isBroken = true;
    try {
      LauncherFactory.create(quiet).execute(request, summary);
    } finally {
      isBroken = false;
      AdviceExtension.use(AdvisoryChecks.NONE);
    }
    assertThat(summary.getSummary().getTestsStartedCount()).isEqualTo(3);
    return summary.getSummary().getTotalFailureCount();
  }

  @Test
  void onlyALearnerInAnOlderClassGetsAdvice(@TempDir Path root) {
    Path project = root.resolve(ProjectTrack.MODULE);
    FileBytes.write(project.resolve("pom.xml"), "");
    assertThat(AdvisoryChecks.beside(project).isAdvisory("p8.4", CHECK)).isFalse();

    FileBytes.write(root.resolve(ClassPoints.FILE), "p8.4 1 core\r\n# Checks of week 8: 1.7.0\r\n");
    assertThat(AdvisoryChecks.beside(project).isAdvisory("p8.4", "stages." + CHECK)).isTrue();

    FileBytes.write(root.resolve(ClassPoints.FILE), "p8.4 1 core\r\n# Checks of week 8: 1.8.0\r\n");
    assertThat(AdvisoryChecks.beside(project).isAdvisory("p8.4", CHECK)).isFalse();
  }

  @Test
  void releasesAreComments_whichTheToolsOfEarlierReleasesIgnore() {
    var releases = ClassReleases.of(week -> week < 3 ? "1.2.0" : "1.4.0");

    assertThat(releases.text().lines()).allMatch(line -> line.startsWith("#"));
    assertThat(ClassReleases.parse(releases.text())).isEqualTo(releases);
    assertThat(List.of("glob", "2.1", "p2.1", "p9.1")).noneMatch(id -> releases.has("1.3.0", id));
    assertThat(List.of("3.1", "p3.1")).allMatch(id -> releases.has("1.3.0", id));
  }

  @Test
  void requestRaisesOlderWeeks_andMustNameARelease() {
    assertThat(ClassReleases.parse("\uFEFFchecks 1.3.0\r\n# Checks of week 8: 1.4.0\r\n"))
        .isEqualTo(ClassReleases.of(week -> week == 8 ? "1.4.0" : "1.3.0"));
    assertThat(ClassReleases.parse("")).isEqualTo(ClassReleases.of(_ -> "1"));
    assertThatThrownBy(() -> ClassReleases.parse("checks 1.3"))
        .hasMessageEndingWith("but found checks 1.3");
  }
}
