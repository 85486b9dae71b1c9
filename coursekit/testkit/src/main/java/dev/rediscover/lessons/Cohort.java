package dev.rediscover.lessons;

import dev.rediscover.lessons.io.Fingerprint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// What differs from one class of learners to the next, so that a published solution spoils no grade.
///
/// A cohort is a word, which the root pom's property `cohort` holds and `-Dcohort=` overrules. Whatever is
/// drawn from it is the same on each machine and in each run. Without a word everything is as it is printed.
///
/// There are two kinds of draws. [#pick] chooses what a learner is asked: their machine and the grader agree on
/// it. [#seed] and [#vary] give the numbers of tests that a right solution passes with any number. There the
/// grader has a second word, which nobody else knows.
///
/// Thread: any.
public final class Cohort {
  /// The property of the JVM that holds the word.
  public static final String PROPERTY = "rediscover.cohort";

  /// The property of the JVM that holds the grader's own word.
  public static final String HIDDEN = "rediscover.hidden";

  private Cohort() {}

  /// Which variant of an exercise this cohort has: 0, the printed one, without a cohort. With one it's any of
  /// the others, if there are others.
  ///
  /// @param choices how many there are, the printed one included
  public static int pick(String exercise, int choices) {
    return pick(System.getProperty(PROPERTY, ""), exercise, choices);
  }

  /// As [#pick(String, int)], for a cohort that is not this process' own.
  public static int pick(String cohort, String exercise, int choices) {
    return cohort.isBlank() || choices < 2
        ? 0
        : 1 + (int) Long.remainderUnsigned(number(cohort, exercise), choices - 1);
  }

  /// The seed of a test, for a hash or for dice.
  ///
  /// @param what tells this seed from others: `1.2/hash`
  /// @param printed the seed without a cohort
  public static long seed(String what, long printed) {
    return printed + testNumber(what);
  }

  /// A number in a test: a limit, a size.
  ///
  /// @param what tells this number from others: `1.5/limit`
  /// @param printed the number without a cohort
  /// @param least the smallest that a cohort may get
  /// @param most the largest
  public static int vary(String what, int printed, int least, int most) {
    long number = testNumber(what);
    return number == 0 ? printed : least + (int) Long.remainderUnsigned(number, most - least + 1);
  }

  private static long testNumber(String what) {
    String cohort = System.getProperty(PROPERTY, "");
    return number(cohort.isBlank() ? "" : cohort + System.getProperty(HIDDEN, ""), what);
  }

  /// A number for an exercise: 0 without a cohort.
  static long number(String cohort, String exercise) {
    if (cohort.isBlank()) {
      return 0;
    }
    byte[] text = (cohort.strip() + '\n' + exercise).getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.wrap(Fingerprint.sha256().digest(text)).getLong();
  }
}
