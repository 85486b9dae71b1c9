package dev.rediscover.lessons.desk;

import org.jspecify.annotations.NullMarked;

/// The released name of the mock interviewer.
@NullMarked
public final class Mock {
  private Mock() {}

  public static void main(String[] arguments) {
    dev.rediscover.lessons.mock.Mock.main(arguments);
  }
}
