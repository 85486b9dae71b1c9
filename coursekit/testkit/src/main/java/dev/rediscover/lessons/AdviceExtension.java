package dev.rediscover.lessons;

import java.util.List;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.opentest4j.TestAbortedException;

/// Reports the failure of one of the [AdvisoryChecks] to JUnit as an aborted test, so that it
/// neither fails the build nor stops a stage. JUnit and jqwik load it as a service.
///
/// It acts only in a run that prints a learner's board or has the [#PROPERTY]. In any other run,
/// such as those of `./course serve` and the proofs, every check is required.
@NullMarked
public final class AdviceExtension
    implements BeforeEachCallback, TestExecutionExceptionHandler, AroundPropertyHook {
  /// The system property in which the grader passes [ClassReleases#byWeek], separated by commas.
  public static final String PROPERTY = "rediscover.releases";

  private static volatile AdvisoryChecks checks = fromProperty();
  private static volatile @Nullable MethodSource running;

  private static final class Advice extends TestAbortedException {
    private static final long serialVersionUID = 1;

    Advice(Throwable failure) {
      super(String.valueOf(failure.getMessage()), failure);
    }
  }

  private static AdvisoryChecks fromProperty() {
    String releases = System.getProperty(PROPERTY, "");
    return releases.isEmpty()
        ? AdvisoryChecks.NONE
        : new AdvisoryChecks(
            CheckHistory.COURSE, new ClassReleases(List.of(releases.split(",", -1))));
  }

  /// Sets the advisory checks of the tests that follow.
  static void use(AdvisoryChecks advisory) {
    checks = advisory;
  }

  /// What a test threw, given what JUnit reports.
  static @Nullable Throwable original(@Nullable Throwable reported) {
    return reported instanceof Advice advice ? advice.getCause() : reported;
  }

  /// Whether a helper that many Jupiter tests share may apply a rule that a release added to it.
  /// It may if the class has that release, or if the running check only gives advice.
  public static boolean appliesRulesOf(String release) {
    MethodSource test = running;
    return test == null
        || isAdvisory(test)
        || TestMarks.exercise(test)
            .map(exercise -> checks.releases().has(release, exercise.value()))
            .orElse(true);
  }

  private static boolean isAdvisory(MethodSource test) {
    String name = test.getClassName() + "#" + test.getMethodName();
    return TestMarks.exercise(test).filter(id -> checks.isAdvisory(id.value(), name)).isPresent();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    running = source(context);
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    throw isAdvisory(source(context)) ? new Advice(thrown) : thrown;
  }

  private static MethodSource source(ExtensionContext context) {
    return MethodSource.from(context.getRequiredTestClass(), context.getRequiredTestMethod());
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    if (!isAdvisory(MethodSource.from(context.containerClass(), context.targetMethod()))) {
      return property.execute();
    }
    PropertyExecutionResult result;
    try {
      result = property.execute();
    } catch (Throwable thrown) {
      throw new Advice(thrown);
    }
    return result
        .throwable()
        .map(thrown -> result.mapTo(PropertyExecutionResult.Status.ABORTED, new Advice(thrown)))
        .orElse(result);
  }

  /// Outside the time limit, so that a timeout becomes advice too.
  @Override
  public int aroundPropertyProximity() {
    return -101;
  }

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }
}
