package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// A client that counts in a server until that dies, and notes when each number was acknowledged. Each
/// time it raises two numbers in a transaction: they must stay equal.
///
/// Thread: its own; read when that has ended.
public final class CountingClient implements Runnable {
  private final String name;
  private final int port;
  private final LongAdder all;
  private final List<Long> acknowledgedAt = new ArrayList<>();
  private long from;

  /// @param all counts what all clients were acknowledged
  public CountingClient(int number, int port, LongAdder all) {
    this.name = "counter" + number;
    this.port = port;
    this.all = all;
  }

  @Override
  public void run() {
    try (Wire wire = Wire.to(port)) {
      from = number(wire.ask("GET", name));
      while (true) {
        wire.send("MULTI\r\nINCR " + name + "\r\nINCR twin:" + name + "\r\nEXEC\r\n");
        for (int i = 0; i < 3; i++) {
          wire.reply();
        }
        if (!wire.reply().startsWith("*2\r\n:")) {
          return;
        }
        acknowledgedAt.add(System.nanoTime());
        all.increment();
      }
    } catch (RuntimeException | AssertionError dead) {
      // What was acknowledged until now counts.
    }
  }

  private static long number(String reply) {
    return reply.startsWith("$-1") ? 0 : Long.parseLong(reply.split("\r\n")[1]);
  }

  /// What a server has after all that.
  ///
  /// @param acknowledged writes
  /// @param lost of those
  /// @param lostMillis between the first of the lost ones and the last
  /// @param isHalved whether a transaction is there in part
  public record Found(long acknowledged, long lost, long lostMillis, boolean isHalved) {}

  /// Compares with what a server has.
  public Found compare(Wire wire) {
    String reply = wire.ask("GET", name);
    long found = number(reply);
    long lost = Math.max(0, from + acknowledgedAt.size() - found);
    long lostMillis =
        lost == 0
            ? 0
            : (acknowledgedAt.getLast() - acknowledgedAt.get(acknowledgedAt.size() - (int) lost))
                / 1_000_000;
    boolean isHalved = !reply.equals(wire.ask("GET", "twin:" + name));
    return new Found(acknowledgedAt.size(), lost, lostMillis, isHalved);
  }
}
