package dev.rediscover.consensus;

import java.util.logging.Level;
import java.util.logging.Logger;

/// Turns off the log output of Ratis and gRPC in the labs and tests.
public final class Quiet {
  /// A strong reference, because a logger that is garbage collected loses its level.
  private static final Logger GRPC = Logger.getLogger("org.apache.ratis.thirdparty");

  private Quiet() {}

  /// Must be called before the first server is built.
  public static void please() {
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    GRPC.setLevel(Level.SEVERE);
  }
}
