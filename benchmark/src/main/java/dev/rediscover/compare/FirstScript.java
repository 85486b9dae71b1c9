package dev.rediscover.compare;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Measures how long a new, idle server takes for its first script. Every other client would wait
/// as long.
@NullMarked
final class FirstScript {
  static final String GET = "return redis.call('GET', KEYS[1])";
  static final String METHOD =
      "The first script is an EVAL with one GET, half a second after a new server's first PONG.";

  /// Lets the JIT compiler finish the work of the start.
  private static final int IDLE_MILLIS = 500;

  private FirstScript() {}

  /// Starts a server of its own, so that the script and other measurements do not affect each
  /// other. Returns the round-trip time, or NaN if the server refuses the script.
  static double millis(Lab lab, Contestant contestant) throws IOException, InterruptedException {
    try (Server server = lab.start(contestant);
        Connection connection = server.connect()) {
      connection.call("PING");
      Thread.sleep(IDLE_MILLIS);
      connection.write("EVAL", GET, "1", "key");
      long sent = System.nanoTime();
      connection.flush();
      connection.read();
      return (System.nanoTime() - sent) / 1e6;
    } catch (RedisError refused) {
      lab.say(contestant.name() + " refuses the script: " + refused.getMessage());
      return Double.NaN;
    }
  }
}
