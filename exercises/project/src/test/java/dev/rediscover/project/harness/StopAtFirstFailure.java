package dev.rediscover.project.harness;

import dev.rediscover.lessons.course.ProjectTrack;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Skips the remaining checks after one fails, because each stage builds on the earlier ones.
/// `-DkeepGoing` turns this off, and it is off for the reference solution.
public final class StopAtFirstFailure
    implements ExecutionCondition, BeforeEachCallback, TestWatcher {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(StopAtFirstFailure.class);

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    String failed = context.getRoot().getStore(NAMESPACE).get("failed", String.class);
    // The board counts the checks whose reason starts with "not run: " instead of listing them.
    return failed != null && context.getTestMethod().isPresent() && stageOf(context).isPresent()
        ? ConditionEvaluationResult.disabled("not run: " + failed + " has to pass first")
        : ConditionEvaluationResult.enabled("no earlier check has failed");
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    stageOf(context).ifPresent(_ -> StageSelection.validate());
    stageOf(context).filter(ProjectTrack::isSimulated).ifPresent(_ -> UnstartedProject.checkRaft());
  }

  @Override
  public void testFailed(ExtensionContext context, Throwable cause) {
    boolean isReference = "solution-project".equals(System.getProperty("rediscover.module"));
    if (!isReference && !Boolean.getBoolean("keepGoing")) {
      stageOf(context).ifPresent(id -> context.getRoot().getStore(NAMESPACE).put("failed", id));
    }
  }

  private static Optional<String> stageOf(ExtensionContext context) {
    return context.getTestClass().flatMap(StageSelection::stageOf);
  }
}
