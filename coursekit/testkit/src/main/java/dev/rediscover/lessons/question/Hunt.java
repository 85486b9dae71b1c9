package dev.rediscover.lessons.question;

import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.NotDone;
import dev.rediscover.lessons.io.Unchecked;
import java.lang.reflect.InvocationTargetException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;

/// A bug hunt: a learner's test that must hold for our solution, and find out one that is wrong.
///
/// The test is a static method without parameters that says with `assert` what must hold. It never
/// meets the learner's own solution, but only those that [HuntPack] has. Which wrong one, a cohort decides.
///
/// Thread: the test's.
public final class Hunt {
  /// Runs after the first two, each with one of the two solutions, by dice. Neither luck nor counting the runs
  /// gets through all of them.
  private static final int MORE_RUNS = 8;

  private final String exercise;
  private final Class<?> hunts;
  private final String test;
  private String lookAgainAt = "";

  private Hunt(String exercise, Class<?> hunts, String test) {
    this.exercise = exercise;
    this.hunts = hunts;
    this.test = test;
  }

  /// The test that a learner wrote for an exercise.
  ///
  /// @param hunts the class that has it
  /// @param test its name
  public static Hunt of(String exercise, Class<?> hunts, String test) {
    return new Hunt(exercise, hunts, test);
  }

  /// What to think about while the mistake is still hidden, without naming it.
  public Hunt lookAgainAt(String rule) {
    lookAgainAt = rule;
    return this;
  }

  /// Judges the test.
  public void judge() {
    judge(HuntPack.with(exercise), new SecureRandom());
  }

  void judge(HuntPack pack, RandomGenerator dice) {
    Map<String, byte[]> wrong = new HashMap<>(pack.right());
    List<Map<String, byte[]>> variants = pack.wrong().get(exercise);
    wrong.putAll(variants.get(Cohort.pick(exercise, variants.size())));
    judgeRight(run(pack.right()));
    judgeWrong(run(wrong));
    for (int i = 0; i < MORE_RUNS; i++) {
      if (dice.nextBoolean()) {
        judgeRight(run(pack.right()));
      } else {
        judgeWrong(run(wrong));
      }
    }
  }

  private void judgeRight(Throwable thrown) {
    if (NotDone.in(thrown).isPresent()) {
      throw Unchecked.rethrown(thrown);
    }
    Check.rule("your test must pass on the correct implementation")
        .did("your test " + test + "(), with a solution that is right")
        .expect(null, "every assertion passes")
        .got(words(thrown));
  }

  private void judgeWrong(Throwable thrown) {
    Check.rule(lookAgainAt)
        .did("your test " + test + "(), with the buggy implementation")
        .expectThat("a failing assertion", String.class, _ -> true)
        .got(words(thrown), "every assertion passed: the mistake is still hidden");
    Check.rule(
            "the test must detect the bug with its own assertion, not with an unrelated exception")
        .did("your test " + test + "(), with the buggy implementation")
        .expectThat("a failing assertion in your test", String.class, _ -> isOfTheTest(thrown))
        .got(words(thrown));
  }

  /// Whether an assertion of the learner's failed, and not one within the solution.
  private boolean isOfTheTest(Throwable thrown) {
    StackTraceElement[] frames = thrown.getStackTrace();
    return thrown instanceof AssertionError
        && frames.length > 0
        && frames[0].getClassName().startsWith(hunts.getPackageName() + ".");
  }

  /// What was thrown, and at which line of the learner's file; null for nothing.
  private String words(Throwable thrown) {
    if (thrown == null) {
      return null;
    }
    for (StackTraceElement frame : thrown.getStackTrace()) {
      if (frame.getClassName().startsWith(hunts.getName())) {
        return String.format(
            Locale.ROOT, "%s, at %s:%d", thrown, frame.getFileName(), frame.getLineNumber());
      }
    }
    return thrown.toString();
  }

  /// Runs the test with other classes in the place of the learner's.
  ///
  /// @return what it threw, or null
  private Throwable run(Map<String, byte[]> solution) {
    try {
      var loader = new HuntLoader(solution, hunts.getClassLoader());
      loader.loadClass(hunts.getName()).getMethod(test).invoke(null);
      return null;
    } catch (InvocationTargetException e) {
      return e.getCause();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "%s must have a public static method %s() without parameters",
              hunts.getSimpleName(),
              test),
          e);
    }
  }
}
