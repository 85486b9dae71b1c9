package dev.rediscover.server.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// A proxy in front of a node's client port that can stop a slot migration at any command. It
/// forwards a migration one command at a time, and other connections unchanged.
///
/// Thread: any.
final class MigrationRelay implements AutoCloseable {
  /// What [#runUntil] sees after the target has taken the slots, before the source gets the reply.
  static final String TAKEN = "TAKEN";

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final ServerSocket listener;
  private final int nodePort;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile Socket source;
  private Predicate<String> stop = _ -> false;
  private boolean isStopped;

  MigrationRelay(int port, int nodePort) throws IOException {
    this.nodePort = nodePort;
    listener = new ServerSocket(port, 0, LOOPBACK);
    inBackground(listener, this::accept);
  }

  /// Whether a command is this subcommand of CLUSTER SYNCSLOTS.
  static Predicate<String> sync(String subcommand) {
    return command ->
        command.contains("SYNCSLOTS\r\n$" + subcommand.length() + "\r\n" + subcommand);
  }

  /// Resumes the migration, and stops it before the next command that matches.
  synchronized void runUntil(Predicate<String> command) {
    stop = command;
    isStopped = false;
    notifyAll();
  }

  /// Waits until the migration has stopped. The target has then applied all earlier commands.
  void awaitStop() {
    Poll.until("the migration reaches the next stage", this::isStopped);
  }

  private synchronized boolean isStopped() {
    return isStopped;
  }

  void resume() {
    runUntil(_ -> false);
  }

  /// Breaks the connection of a stopped migration, which loses what was in transit.
  void disconnect() {
    close(source);
    resume();
  }

  private synchronized void pass(String command) throws InterruptedException {
    if (stop.test(command)) {
      isStopped = true;
      while (isStopped) {
        wait();
      }
    }
  }

  private void accept() throws IOException {
    while (true) {
      Socket client = listener.accept();
      client.setTcpNoDelay(true);
      sockets.add(client);
      inBackground(client, () -> serve(client));
    }
  }

  private void serve(Socket client) throws IOException, InterruptedException {
    InputStream in = new BufferedInputStream(client.getInputStream());
    String first = readCommand(in);
    if (sync("BEGIN").test(first)) {
      source = client;
      relayMigration(first, in, client);
      return;
    }
    try (Socket node = new Socket(LOOPBACK, nodePort)) {
      node.setTcpNoDelay(true);
      node.getOutputStream().write(first.getBytes(ISO_8859_1));
      inBackground(client, () -> node.getInputStream().transferTo(client.getOutputStream()));
      in.transferTo(node.getOutputStream());
    }
  }

  private void relayMigration(String first, InputStream in, Socket client)
      throws IOException, InterruptedException {
    try (Wire target = Wire.to(nodePort)) {
      for (String command = first; ; command = readCommand(in)) {
        pass(command);
        if (client.isClosed()) {
          return;
        }
        String reply = target.send(command).reply();
        if (sync("TAKE").test(command)) {
          pass(TAKEN);
        }
        client.getOutputStream().write(reply.getBytes(ISO_8859_1));
      }
    }
  }

  private static String readCommand(InputStream in) throws IOException {
    StringBuilder command = new StringBuilder();
    for (int words = readHeader(in, command); words > 0; words--) {
      int length = readHeader(in, command);
      command.append(new String(in.readNBytes(length + 2), ISO_8859_1));
    }
    return command.toString();
  }

  /// Appends a line such as `*3` or `$5`, and returns its number.
  private static int readHeader(InputStream in, StringBuilder command) throws IOException {
    int start = command.length();
    for (int next = 0; next != '\n'; command.append((char) next)) {
      next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
    }
    return Integer.parseInt(command.substring(start + 1).strip());
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  /// Runs a task until either side disconnects, and then closes its socket.
  private static void inBackground(AutoCloseable socket, Task task) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            task.run();
          } catch (IOException
              | UncheckedIOException
              | InterruptedException
              | AssertionError ended) {
            // Closing the socket passes the failure on to the other node.
          } finally {
            close(socket);
          }
        });
  }

  private static void close(AutoCloseable socket) {
    try {
      socket.close();
    } catch (Exception failed) {
      throw new IllegalStateException(failed);
    }
  }

  @Override
  public void close() {
    close(listener);
    sockets.forEach(MigrationRelay::close);
    resume();
  }
}
