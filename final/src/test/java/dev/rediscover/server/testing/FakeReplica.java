package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;

/// A replica that acknowledges what a test wants it to.
///
/// Thread: the test's.
public final class FakeReplica implements AutoCloseable {
  private final Wire wire;
  private final long begin;

  /// Follows the primary at a port, and has loaded its snapshot.
  public FakeReplica(int port) {
    this(port, true);
  }

  /// Follows the primary at a port, up to the end of its snapshot.
  ///
  /// @param loads whether it says that it has loaded it
  public FakeReplica(int port, boolean loads) {
    wire = Wire.to(port);
    assertThat(wire.ask("REPLCONF", "listening-port", "7777", "capa", "eof")).isEqualTo("+OK\r\n");
    wire.sendCommand("PSYNC", "?", "-1");
    begin = Long.parseLong(wire.readLine().strip().split(" ")[2]);
    String mark = wire.readLine().strip().substring("$EOF:".length());
    StringBuilder snapshot = new StringBuilder();
    while (!snapshot.toString().endsWith(mark)) {
      snapshot.append(wire.read(1));
    }
    if (loads) {
      acknowledge(begin);
    }
  }

  /// Sends an empty line, as a replica does that is busy with its snapshot.
  public void sendNewline() {
    wire.send("\n");
  }

  /// Where its snapshot is in the stream.
  public long begin() {
    return begin;
  }

  /// Says that it has the stream up to an offset.
  public void acknowledge(long offset) {
    wire.sendCommand("REPLCONF", "ACK", "" + offset);
  }

  /// What has come of the stream, up to these words.
  public String readUntil(String end) {
    return wire.readUntil(end);
  }

  /// Asks something, and reads what comes until the connection ends.
  public String askAndReadToEnd(String... command) {
    return wire.sendCommand(command).readToEnd();
  }

  @Override
  public void close() {
    wire.close();
  }
}
