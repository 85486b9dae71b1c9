package dev.rediscover.net;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The shortest log there is: each entry goes to the end of a file at once. At the start the file is
/// what a client would have sent, so it is run as if a client sent it.
///
/// It never waits for the disk, it does not notice a full one, and a torn end of the file glues to the
/// next entry. The exercises of week 3 are about that.
///
/// Thread: engine.
public final class FirstLog implements NodeLog, AutoCloseable {
  private static final String DEFAULT_FILE = "first.aof";
  private static final long TICK_MILLIS = 100;

  private final PrintStream file;

  /// A log at the end of what a file holds.
  FirstLog(Path path) throws IOException {
    file =
        new PrintStream(new FileOutputStream(path.toFile(), true), false, StandardCharsets.UTF_8);
  }

  @Override
  public boolean isOn() {
    return true;
  }

  /// Exercise 3.0: appends the bytes of one command to [#file], unchanged.
  ///
  /// @param resp the command in RESP, as a view of part of a larger array
  @Override
  public void append(int database, Slice resp) {
    throw new UnsupportedOperationException(
        "exercise 3.0: append exactly the bytes of the slice to the file");
  }

  /// Closes the file.
  @Override
  public void close() {
    file.close();
  }

  /// Runs what a file holds.
  static void repeat(Path path, SingleNode node) throws IOException {
    byte[] bytes = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
    RespReader reader = new RespReader(RespLimits.DEFAULT);
    Words words = new Words();
    RespWriter reply = new RespWriter();
    reader.feed(bytes, 0, bytes.length);
    node.enter();
    try {
      while (reader.next(words)) {
        node.replay(words, new ReplaySession(), reply);
        reply.clear();
      }
      node.replayed();
    } finally {
      node.leave();
    }
  }

  /// Serves a node with such a log until it is interrupted.
  ///
  /// @param arguments the port, 7000 if there is none; then the file
  public static void main(String... arguments) throws IOException, InterruptedException {
    Path path = Path.of(arguments.length > 1 ? arguments[1] : DEFAULT_FILE);
    LabData.lock(path);
    int port = LabPorts.choose(arguments);
    SingleNode node = new SingleNode(System::currentTimeMillis, new FirstLog(path));
    repeat(path, node);
    RespServer server =
        RespServer.start(node, port, RespServer.CLIENTS_MAX, Throwable::printStackTrace);
    System.out.println(Terminal.keys(node.size()) + " from " + path);
    System.out.println("Talk to it: ./course lab connect " + server.port());
    System.out.println(Terminal.howToKill());
    while (true) {
      Thread.sleep(TICK_MILLIS);
      node.tick();
    }
  }
}
