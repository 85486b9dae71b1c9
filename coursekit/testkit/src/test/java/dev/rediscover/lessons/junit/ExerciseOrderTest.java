package dev.rediscover.lessons.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasses;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.Step;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class ExerciseOrderTest {
  @Exercise(value = "1.1", points = 3)
  @Step(3)
  static class Client {
    @Test
    void sends() {}
  }

  @Exercise(value = "1.1", points = 3)
  static class Server {
    @Test
    @Step(2)
    void starts() {}
  }

  @Exercise("1.1")
  @Step(1)
  static class Store {
    @Test
    void applies() {}
  }

  static class Shared {
    @Test
    @Exercise("1.1")
    @Step(4)
    void recovers() {}
  }

  @Test
  void classesOfAnEarlierStep_runFirst() {
    var classes = selectClasses(Shared.class, Client.class, Server.class, Store.class);
    var request = LauncherDiscoveryRequestBuilder.request().selectors(classes).build();
    TestPlan plan = LauncherFactory.create().discover(request);

    assertThat(plan.getRoots().stream().flatMap(engine -> plan.getChildren(engine).stream()))
        .extracting(TestIdentifier::getDisplayName)
        .containsExactly(
            "ExerciseOrderTest$Store",
            "ExerciseOrderTest$Server",
            "ExerciseOrderTest$Client",
            "ExerciseOrderTest$Shared");
  }
}
