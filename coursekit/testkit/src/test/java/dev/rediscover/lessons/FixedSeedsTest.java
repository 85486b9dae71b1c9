package dev.rediscover.lessons;

import static org.assertj.core.api.Assertions.assertThat;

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

  static final class SeedCheck implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      PropertyExecutionResult result = property.execute();
      boolean isFixed = result.seed().orElseThrow().equals("1");
      assertThat(isFixed).isEqualTo("true".equals(System.getenv("CI")));
      return result;
    }
  }
}
