package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RespValues;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Reads one server's own copy of the data, whether it is a leader, a follower or a replica. It
/// retries while the server is unavailable, but never follows a redirect.
///
/// Thread: one.
public final class MemberReader implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final String address;
  private Wire wire;
  private String lastError = "";

  public MemberReader(String address) {
    this.address = address;
  }

  String address() {
    return address;
  }

  /// The values of the reply to one command.
  public List<String> read(String... command) {
    return pipeline(List.<String[]>of(command));
  }

  /// The values of the replies to `command key` for each key.
  List<String> readEach(String command, List<String> keys) {
    return pipeline(keys.stream().map(key -> new String[] {command, key}).toList());
  }

  /// The values of the replies to several commands.
  List<String> pipeline(List<String[]> commands) {
    List<String> values = new ArrayList<>();
    try {
      Poll.eventually(address + " serves reads", () -> tryPipeline(commands, values));
    } catch (AssertionError timedOut) {
      throw new AssertionError(timedOut.getMessage() + ": " + lastError, timedOut);
    }
    return values;
  }

  private boolean tryPipeline(List<String[]> commands, List<String> values) {
    values.clear();
    try {
      if (wire == null) {
        wire = Wire.to(address).patience(TIMEOUT);
        // A standalone replica rejects this command, and serves reads without it.
        wire.ask("READONLY");
      }
      wire.send(Replies.frames(commands));
      commands.forEach(_ -> values.addAll(RespValues.of(wire.reply())));
      return true;
    } catch (UncheckedIOException | AssertionError unavailable) {
      lastError = unavailable.toString();
      close();
      return false;
    }
  }

  @Override
  public void close() {
    if (wire != null) {
      wire.close();
      wire = null;
    }
  }
}
