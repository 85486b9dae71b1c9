package dev.rediscover.server.testing;

import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A client for many commands, which sends a batch in one write.
///
/// Words and replies are Latin-1, a byte a character.
///
/// Thread: one.
public final class Replies implements AutoCloseable {
  private final Wire wire;

  public Replies(int port) {
    wire = Wire.to(port).patience(Duration.ofSeconds(WaitLimit.seconds()));
  }

  /// Sends one command on a connection of its own, and returns the reply.
  public static String ask(int port, String... words) {
    try (Wire wire = Wire.to(port)) {
      return wire.ask(words);
    }
  }

  /// Sends all commands at once and reads a reply for each.
  public List<String> ask(List<String[]> commands) {
    Thread sender = Thread.ofVirtual().start(() -> wire.send(frames(commands)));
    List<String> replies = new ArrayList<>();
    for (int i = 0; i < commands.size(); i++) {
      replies.add(next());
    }
    try {
      sender.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return replies;
  }

  /// Commands as RESP, one behind the other.
  public static byte[] frames(List<String[]> commands) {
    StringBuilder frames = new StringBuilder();
    commands.forEach(words -> frames.append(WireText.array(words)));
    return frames.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  /// Reads one reply.
  public String next() {
    return wire.reply();
  }

  @Override
  public void close() {
    wire.close();
  }
}
