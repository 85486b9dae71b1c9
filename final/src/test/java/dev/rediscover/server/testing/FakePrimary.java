package dev.rediscover.server.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.WaitLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/// A primary that sends what a test tells it to. Text is Latin-1.
///
/// Thread: one at a time.
public final class FakePrimary implements AutoCloseable {
  /// The replication ID of its full resyncs, which start at [#OFFSET].
  public static final String ID = "a".repeat(40);

  public static final long OFFSET = 7;

  private static final String FULL_RESYNC = "+FULLRESYNC " + ID + " " + OFFSET + "\r\n";
  private static final String MARK = "b".repeat(40);

  private final ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private Socket link = new Socket();

  public FakePrimary() throws IOException {
    listening.setSoTimeout((int) WaitLimit.seconds() * 1000);
  }

  /// Sends REPLICAOF to a server, and accepts its connection.
  ///
  /// @return its PSYNC command
  public String beFollowedBy(RunningServer replica) throws IOException {
    replica.replicate(port());
    return accept();
  }

  public int port() {
    return listening.getLocalPort();
  }

  /// Accepts the next connection and answers the handshake.
  ///
  /// @return the PSYNC command, which is not answered yet
  public String accept() throws IOException {
    link.close();
    link = listening.accept();
    link.setSoTimeout(listening.getSoTimeout());
    for (String reply : List.of("+PONG", "+OK", "+OK")) {
      readCommand();
      say(reply + "\r\n");
    }
    return readCommand();
  }

  /// An RDB file without a checksum, which consists of these records.
  public static String rdb(String records) {
    return "REDIS0010" + records + "\u00ff" + "\0".repeat(8);
  }

  /// The RDB record of a string. Key and value are shorter than 64 bytes.
  public static String record(String key, String value) {
    return "\0" + (char) key.length() + key + (char) value.length() + value;
  }

  /// Answers PSYNC with a snapshot that is preceded by its length.
  public void sendSnapshot(String rdb) throws IOException {
    say(FULL_RESYNC + "$" + rdb.length() + "\r\n" + rdb);
  }

  /// Sends a snapshot, and waits until the replica has acknowledged it.
  public void synchronize(String rdb) throws IOException {
    sendSnapshot(rdb);
    readCommand();
  }

  /// Answers PSYNC with a snapshot that ends with an EOF mark.
  public void sendMarkedSnapshot(String rdb) throws IOException {
    say(FULL_RESYNC + "$EOF:" + MARK + "\r\n" + rdb + MARK);
  }

  /// Sends commands, whose words are separated by spaces, in one write.
  ///
  /// @return their length in bytes
  public int send(String... commands) throws IOException {
    byte[] frames = Replies.frames(List.of(commands).stream().map(it -> it.split(" ")).toList());
    link.getOutputStream().write(frames);
    return frames.length;
  }

  public void say(String text) throws IOException {
    link.getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  /// Reads the replica's next command, and joins its words with spaces.
  public String readCommand() throws IOException {
    String header = readLine();
    while (header.isEmpty()) {
      header = readLine();
    }
    List<String> words = new ArrayList<>();
    for (int i = Integer.parseInt(header.substring(1)); i > 0; i--) {
      readLine();
      words.add(readLine());
    }
    return String.join(" ", words);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = read(); next != '\n'; next = read()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }

  private int read() throws IOException {
    int next = link.getInputStream().read();
    assertThat(next).as("the replica keeps the connection").isNotNegative();
    return next;
  }

  /// Returns what the replica sends until it closes the connection.
  public String readToEnd() throws IOException {
    return new String(link.getInputStream().readAllBytes(), ISO_8859_1);
  }

  /// Closes the connection, but keeps listening.
  public void hangUp() throws IOException {
    link.close();
  }

  @Override
  public void close() throws IOException {
    listening.close();
    link.close();
  }
}
