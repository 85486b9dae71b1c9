package dev.rediscover.lessons.junit;

import java.util.Map;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.jspecify.annotations.NullMarked;

/// In CI, fixes the seed of each jqwik property that has none. jqwik loads it as a service.
@NullMarked
public final class FixedSeeds implements AroundPropertyHook {
  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    if (isCi(System.getenv()) && context.attributes().seed().isEmpty()) {
      context.attributes().setSeed("1");
    }
    return property.execute();
  }

  /// A GitHub job that has no Redis to compare with sets `CI=false`.
  static boolean isCi(Map<String, String> environment) {
    return "true".equals(environment.get("CI")) || "true".equals(environment.get("GITHUB_ACTIONS"));
  }

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }
}
