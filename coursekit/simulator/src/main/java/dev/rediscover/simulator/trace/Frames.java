package dev.rediscover.simulator.trace;

import java.util.Arrays;
import java.util.stream.Collectors;

/// What was thrown, and where, in one line.
public final class Frames {
  /// Which method threw it is often less than half of the story: many call it.
  private static final int SHOWN = 3;

  private Frames() {}

  public static String brief(Throwable thrown) {
    String where =
        Arrays.stream(thrown.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("dev.rediscover."))
            .filter(frame -> !frame.getClassName().startsWith("dev.rediscover.simulator.run.Run"))
            .limit(SHOWN)
            .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
            .collect(Collectors.joining(", from "));
    return thrown.getClass().getSimpleName()
        + (thrown.getMessage() == null ? "" : ": " + thrown.getMessage())
        + (where.isEmpty() ? "" : " at " + where);
  }
}
