package dev.rediscover.lessons.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/// jqwik reports a property's seed only afterwards, so the assertion is in a hook.
class FixedSeedsTest {
  @Property(tries = 2)
  @AddLifecycleHook(SeedCheck.class)
  void propertyWithoutASeed_getsOneOnlyInCi(@ForAll long any) {}

  @Example
  void gitHubJobWithoutRedis_countsAsCi() {
    assertThat(FixedSeeds.isCi(Map.of("CI", "false", "GITHUB_ACTIONS", "true"))).isTrue();
    assertThat(FixedSeeds.isCi(Map.of("CI", "true"))).isTrue();
    assertThat(FixedSeeds.isCi(Map.of("CI", "false"))).isFalse();
  }

  static final class SeedCheck implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      PropertyExecutionResult result = property.execute();
      boolean isFixed = result.seed().orElseThrow().equals("1");
      assertThat(isFixed).isEqualTo(FixedSeeds.isCi(System.getenv()));
      return result;
    }
  }
}
