package dev.rediscover.net;

import dev.rediscover.lessons.fixture.Wire;

/// Asks a node who leads.
final class LeaderQuestion {
  private LeaderQuestion() {}

  /// `host:port`, or nothing if it doesn't know.
  static String ask(int port) {
    try (Wire wire = Wire.to(port)) {
      String reply = wire.ask("RAFT", "LEADER");
      return reply.startsWith("$-1") ? "" : reply.split("\r\n")[1];
    } catch (RuntimeException | AssertionError silent) {
      return "";
    }
  }
}
