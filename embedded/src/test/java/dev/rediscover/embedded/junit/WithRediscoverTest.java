package dev.rediscover.embedded.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.rediscover.embedded.Rediscover;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import redis.clients.jedis.Jedis;

/// Runs sample test classes in a JUnit launcher of its own.
class WithRediscoverTest {
  /// The servers that the samples have received, by place.
  private static final Map<String, Set<Rediscover>> SEEN = new ConcurrentHashMap<>();

  private static void see(String place, Rediscover redis) {
    SEEN.computeIfAbsent(place, _ -> ConcurrentHashMap.newKeySet()).add(redis);
  }

  private static long increment(Rediscover redis) {
    try (var jedis = new Jedis(redis.uri(), 30_000)) {
      return jedis.incr("counter");
    }
  }

  @WithRediscover(settings = {"maxmemory 1gb", "requirepass 'two words'"})
  static class Sharing {
    Sharing(Rediscover redis) {
      see("outer", redis);
    }

    @BeforeAll
    static void seed(Rediscover redis) {
      increment(redis);
    }

    @Nested
    class Inheriting {
      @RepeatedTest(2)
      void keepsData(Rediscover redis) {
        see("outer", redis);
        assertThat(increment(redis)).isGreaterThan(1);
        assertThat(redis.uri().getUserInfo()).isEqualTo(":two words");
      }
    }

    @Nested
    @WithRediscover(replicas = 1)
    class Annotated {
      @RepeatedTest(2)
      void hasItsOwn(Rediscover redis) {
        see("nested", redis);
        assertThat(redis.replicas()).hasSize(1);
      }
    }

    @Test
    @WithRediscover
    void annotatedMethod(Rediscover redis) {
      see("method", redis);
      assertThat(increment(redis)).isEqualTo(1);
    }
  }

  @WithRediscover(reset = true)
  static class Resetting {
    @BeforeEach
    void first(Rediscover redis) {
      see("resetting", redis);
      assertThat(increment(redis)).isEqualTo(1);
    }

    @RepeatedTest(8)
    void second(Rediscover redis) {
      assertThat(increment(redis)).isEqualTo(2);
    }

    @Nested
    class Inner {
      @RepeatedTest(4)
      void stopsTheNode(Rediscover redis) {
        assertThat(increment(redis)).isEqualTo(2);
        redis.primary().stop();
      }
    }
  }

  @WithRediscover(reset = true, settings = "no-such-setting 1")
  static class Invalid {
    @RepeatedTest(2)
    void neverRuns(Rediscover redis) {
      see("invalid", redis);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachAnnotation_hasOneServer_whichIsClosedAtTheEnd(boolean inParallel) {
    TestExecutionSummary summary = run(inParallel, Sharing.class, Resetting.class);

    assertThat(summary.getFailures()).extracting(it -> it.getException()).isEmpty();
    assertThat(summary.getTestsSucceededCount()).isEqualTo(17);
    assertThat(SEEN.values().stream().flatMap(Set::stream))
        .hasSize(4)
        .doesNotHaveDuplicates()
        .allSatisfy(redis -> assertThat(redis.nodes().getFirst().directory()).doesNotExist());
  }

  @Test
  void invalidSetting_failsEveryTestWithItsName() {
    assertThat(run(true, Invalid.class).getFailures())
        .extracting(it -> it.getException().getMessage())
        .containsExactly("unknown setting 'no-such-setting'", "unknown setting 'no-such-setting'");
  }

  static TestExecutionSummary run(boolean inParallel, Class<?>... samples) {
    SEEN.clear();
    String prefix = "junit.jupiter.execution.parallel.";
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .enableImplicitConfigurationParameters(false)
            .configurationParameter(prefix + "enabled", String.valueOf(inParallel))
            .configurationParameter(prefix + "mode.default", "concurrent")
            .configurationParameter(prefix + "config.strategy", "fixed")
            .configurationParameter(prefix + "config.fixed.parallelism", "4");
    for (Class<?> sample : samples) {
      request.selectors(selectClass(sample));
    }
    var withoutTheCourse =
        LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableLauncherDiscoveryListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false);
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create(withoutTheCourse.build()).execute(request.build(), listener);
    return listener.getSummary();
  }
}
