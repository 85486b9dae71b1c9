package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.junit.SelectionFilter;
import dev.rediscover.project.harness.StageSelection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.RestoreSystemProperties;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Which stages JUnit discovers in the learner's module.
@RestoreSystemProperties
class StageSelectionTest {
  private static final List<String> CLASSES =
      List.of("Ping", "Lists", "TornWrite", "Membership", "Transactions", "PubSub");

  @Test
  void optionalStages_areLeftOutUnlessTheyAreNamed() {
    assertThat(discover(CLASSES)).containsExactly("p1.1", "p2.8", "p3.3", "p8.4");
    assertThat(discover(CLASSES, "stage=p8.4")).containsExactly("p1.1", "p2.8", "p3.3", "p8.4");
    assertThat(discover(CLASSES, "from=p3.3")).containsExactly("p3.3", "p8.4");
    assertThat(discover(CLASSES, "week=2")).containsExactly("p2.8");
  }

  @Test
  void optionalStage_needsOnlyTheFirstTwoWeeks() {
    assertThat(discover(CLASSES, "stage=p9.2")).containsExactly("p1.1", "p2.8", "p9.2");
    assertThat(discover(CLASSES, "stage=p9.2", "from=p2.1")).containsExactly("p2.8", "p9.2");
  }

  @Test
  void optionalStages_canBeNamedInEveryWay() {
    assertThat(discover(CLASSES, "exercise=p9.2")).containsExactly("p9.2");
    assertThat(discover(CLASSES, "week=9")).containsExactly("p9.1", "p9.2");
    assertThat(discover(CLASSES, "from=p9.1")).containsExactly("p9.1", "p9.2");
    assertThat(discover(List.of("PubSub"))).as("one class in an IDE").containsExactly("p9.2");
    assertThat(discover(CLASSES, "rediscover.optional=true")).hasSameSizeAs(CLASSES);
  }

  private static List<String> discover(List<String> classes, String... options) {
    Stream.of(
            "stage", "from", "week", "exercise", "test", "rediscover.module", "rediscover.optional")
        .forEach(System::clearProperty);
    Stream.of(options)
        .map(option -> option.split("="))
        .forEach(option -> System.setProperty(option[0], option[1]));
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .filters(new StageSelection(), new SelectionFilter());
    for (String name : classes) {
      request.selectors(
          DiscoverySelectors.selectClass("dev.rediscover.project.stages." + name + "StageTest"));
    }
    LauncherConfig plain =
        LauncherConfig.builder()
            .enablePostDiscoveryFilterAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .enableLauncherSessionListenerAutoRegistration(false)
            .build();
    TestPlan plan = LauncherFactory.create(plain).discover(request.build());
    return plan.getRoots().stream()
        .flatMap(root -> plan.getDescendants(root).stream())
        .flatMap(test -> test.getSource().stream())
        .flatMap(source -> source instanceof MethodSource check ? Stream.of(check) : Stream.of())
        .map(check -> check.getJavaClass().getAnnotation(Exercise.class).value())
        .distinct()
        .sorted()
        .toList();
  }
}
