package dev.rediscover.tools.finale;

import dev.rediscover.history.History;
import dev.rediscover.history.Register;
import dev.rediscover.lessons.fixture.Wire;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A Redis client that records its commands in a history, and never repeats one.
///
/// Thread: any, one command at a time.
@NullMarked
final class Client {
  enum Outcome {
    ANSWERED,
    /// The member did not execute the command.
    REFUSED,
    /// The command may take effect at any later time, or never.
    INDETERMINATE
  }

  private final int number;
  private final History history;
  private final Lock lock = new ReentrantLock(true);
  private @Nullable Wire connection;
  private int connectedPort;

  Client(int number, History history) {
    this.number = number;
    this.history = history;
  }

  Outcome send(int port, Duration timeout, String... command) {
    lock.lock();
    try {
      if (connection == null || connectedPort != port) {
        disconnect();
        connection = Wire.to(port);
        connectedPort = port;
      }
      return exchange(connection.patience(timeout), command);
    } catch (UncheckedIOException notConnected) {
      return Outcome.REFUSED;
    } finally {
      lock.unlock();
    }
  }

  private Outcome exchange(Wire wire, String[] command) {
    History.Call call = history.ask(number, command);
    String reply;
    try {
      reply = wire.ask(command);
    } catch (AssertionError | UncheckedIOException noReply) {
      disconnect();
      return Outcome.INDETERMINATE;
    }
    if (reply.matches("(?s)-(MOVED|CLUSTERDOWN|LOADING|TRYAGAIN) .*")) {
      call.refused();
      return Outcome.REFUSED;
    } else if (reply.startsWith("-")) {
      return Outcome.INDETERMINATE;
    }
    call.answered(
        reply.equals("$-1\r\n")
            ? Register.NIL
            : reply.replaceFirst("^([+:]|\\$\\d+\r\n)", "").strip());
    return Outcome.ANSWERED;
  }

  void disconnect() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
