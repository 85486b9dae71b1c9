package dev.rediscover.lessons.junit;

import dev.rediscover.lessons.board.CheckResult;
import dev.rediscover.lessons.board.Story;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.limits.Patience;
import dev.rediscover.lessons.limits.SmallTestBudget;
import dev.rediscover.lessons.limits.TestWatchdog;
import dev.rediscover.lessons.limits.TimeLimits;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.engine.support.descriptor.MethodSource;

/// Runs each Jupiter method under a [TestWatchdog], skips an exercise that keeps timing out, and makes
/// a full heap the failure of one test: JUnit would end the whole run. JUnit finds it by itself.
public final class JupiterPatience implements ExecutionCondition, InvocationInterceptor {
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    Optional<String> refusal =
        context
            .getTestMethod()
            .map(method -> MethodSource.from(context.getRequiredTestClass(), method))
            .flatMap(Patience::refusal);
    return refusal
        .map(ConditionEvaluationResult::disabled)
        .orElseGet(() -> ConditionEvaluationResult.enabled("its exercise did not run out of time"));
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    survive(invocation, method, context, false);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    survive(invocation, method, context, false);
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    survive(invocation, method, context, true);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    survive(invocation, method, context, true);
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    survive(invocation, method, context, false);
  }

  @Override
  public void interceptAfterAllMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    survive(invocation, method, context, false);
  }

  @Override
  public <T> T interceptTestFactoryMethod(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    return survive(invocation, method, context, true);
  }

  private static <T> T survive(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context,
      boolean isTest)
      throws Throwable {
    Duration limit = TimeLimits.of(method.getExecutable(), context, isTest);
    boolean isExercise = !exerciseOf(context).isEmpty();
    SmallTestBudget budget =
        isTest && TimeLimits.isSmall(method.getExecutable()) ? new SmallTestBudget() : null;
    try {
      return new TestWatchdog(limit, budget, frame -> isExercise && Story.isUnderTest(frame))
          .run("test " + method.getExecutable().getName(), false, () -> proceed(invocation));
    } catch (OutOfMemoryError e) {
      throw Patience.heapIsFull(e);
    }
  }

  private static <T> T proceed(Invocation<T> invocation) {
    try {
      return invocation.proceed();
    } catch (Throwable thrown) {
      throw Unchecked.rethrown(thrown);
    }
  }

  private static String exerciseOf(ExtensionContext context) {
    return context
        .getTestMethod()
        .map(method -> CheckResult.exerciseId(context.getRequiredTestClass(), method))
        .orElse("");
  }
}
