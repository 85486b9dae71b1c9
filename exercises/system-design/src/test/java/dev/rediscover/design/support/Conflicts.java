package dev.rediscover.design.support;

import java.util.concurrent.Callable;

/// Makes an operation lose one optimistic transaction after another.
public final class Conflicts {
  /// More conflicts than a bounded retry loop usually allows.
  public static final int ROUNDS = 120;

  private Conflicts() {}

  /// Runs `rival` before each of the operation's first [#ROUNDS] transactions or scripts, and
  /// returns the operation's result. Each needs its own connection.
  public static <T> T run(Callable<T> operation, Callable<?> rival) {
    try (var call = SteppedCall.start(operation)) {
      for (int i = 0; i < ROUNDS && call.advanceTo(Conflicts::commits); i++) {
        Overlap.runRival(call, rival);
        call.step();
      }
      return call.finish();
    }
  }

  private static boolean commits(String command) {
    return command.startsWith("EXEC") || command.startsWith("EVAL");
  }
}
