package dev.rediscover.prediction;

/// Your predictions for week 8. Each question is on its own page, and its method returns your
/// answer as a string. Work it out before you run anything.
///
/// Exercises 8.21, 8.22 and 8.23.
public final class AgreementPredictions {
  private AgreementPredictions() {}

  /// Exercise 8.21: the replies to the four INCRs, such as `1 2 3 4`.
  public static String clocks() {
    throw new UnsupportedOperationException("exercise 8.21: return your four numbers");
  }

  /// Exercise 8.22: the steps of the plan, such as `+4 -3 >2 -1`.
  public static String plan() {
    throw new UnsupportedOperationException("exercise 8.22: return the steps");
  }

  /// Exercise 8.23: the leadership transfers as group and new leader, such as `2b 5c`.
  public static String leaders() {
    throw new UnsupportedOperationException("exercise 8.23: return the transfers");
  }
}
