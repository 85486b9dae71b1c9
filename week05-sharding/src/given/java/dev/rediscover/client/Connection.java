package dev.rediscover.client;

import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.ReplyReader;
import dev.rediscover.resp.RespValue;
import dev.rediscover.resp.RespWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// One connection to a node: sends requests in one go, and reads as many replies.
///
/// After a request without a reply it is of no use anymore: the reply may still come, and whoever asks next would take
/// it for his own.
///
/// Thread: any one at a time.
final class Connection implements AutoCloseable {
  private static final int READ_BYTES = 8 << 10;

  /// What a socket takes without anybody reading at the other end. More is written by a thread of its own, while this
  /// one reads: else both sides could wait for each other with full hands.
  private static final int QUICK_BYTES = 16 << 10;

  /// Within this time nobody hangs up: looking whether he has would cost more than it brings.
  private static final long FRESH_NANOS = 1_000_000;

  /// Errors that another attempt wouldn't change.
  private static final Set<String> LOGIN_ERRORS = Set.of("WRONGPASS", "NOAUTH", "NOPERM");

  private final SocketChannel channel;
  private final InputStream in;
  private final ReplyReader reader = new ReplyReader();
  private final RespWriter out = new RespWriter();
  private final byte[] buffer = new byte[READ_BYTES];
  private String trouble;

  /// When bytes went out or came in for the last time. Written by the thread that writes, too.
  private volatile long movedAt;

  private Connection(SocketChannel channel) throws IOException {
    this.channel = channel;
    in = channel.socket().getInputStream();
  }

  /// Connects, says who we are, and asks for version 3 of the protocol.
  ///
  /// @throws IOException if that wasn't possible in time
  /// @throws ErrorReplyException if the node doesn't let us in
  static Connection open(NodeAddress node, ClientSettings settings, long millis)
      throws IOException {
    Patience patience = Patience.of(millis);
    InetSocketAddress address = new InetSocketAddress(node.host(), node.port());
    if (address.isUnresolved()) {
      throw new UnknownHostException("cannot resolve host " + node.host());
    }
    SocketChannel channel = SocketChannel.open();
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.socket().connect(address, (int) millis);
      Connection connection = new Connection(channel);
      connection.greet(settings, patience);
      return connection;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private void greet(ClientSettings settings, Patience patience) throws IOException {
    String password = settings.password();
    Request hello =
        password == null
            ? Request.of("HELLO", "3")
            : Request.of("HELLO", "3", "AUTH", settings.user(), password);
    String error = errorOf(hello, patience);
    // Before version 6 there were no users, and no HELLO.
    if (error != null && error.startsWith("ERR unknown command") && password != null) {
      error = errorOf(Request.of("AUTH", password), patience);
    }
    if (error != null && LOGIN_ERRORS.contains(error.split(" ", 2)[0])) {
      throw new ErrorReplyException(error);
    }
    if (error != null && !error.startsWith("ERR unknown command")) {
      throw new IOException(error);
    }
    if (settings.readsFromReplicas()) {
      // Outside a cluster it's refused, and not needed.
      errorOf(Request.of("READONLY"), patience);
    }
  }

  /// What a node has against a request, or null.
  private String errorOf(Request request, Patience patience) throws IOException {
    List<RespValue> replies = exchange(List.of(request), patience);
    if (replies.isEmpty()) {
      throw new IOException(trouble);
    }
    return replies.getFirst() instanceof RespValue.Failure(String line) ? line : null;
  }

  /// Sends requests and waits for the replies.
  ///
  /// @param patience how long the node may do nothing at all
  /// @return the replies that came. If some are missing, the connection is broken: see [#trouble()]
  List<RespValue> exchange(List<Request> requests, Patience patience) {
    movedAt = System.nanoTime();
    int expected = 0;
    for (Request request : requests) {
      request.writeTo(out);
      expected += request.replyCount();
    }
    List<RespValue> replies = new ArrayList<>(expected);
    try {
      Thread writer = null;
      if (out.size() > QUICK_BYTES) {
        writer = Thread.startVirtualThread(this::writeAll);
      } else {
        write();
      }
      while (replies.size() < expected) {
        replies.add(read(patience));
      }
      if (writer != null) {
        writer.join();
      }
    } catch (IOException | ProtocolException e) {
      fail(e.getMessage() == null ? "connection lost" : e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      fail("interrupted");
    }
    return replies;
  }

  private void write() throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(out.array(), 0, out.size());
    while (bytes.hasRemaining()) {
      bytes.limit(Math.min(out.size(), bytes.position() + QUICK_BYTES));
      channel.write(bytes);
      bytes.limit(out.size());
      movedAt = System.nanoTime();
    }
    out.clear();
  }

  /// For a thread of its own. The one that reads finds out when this fails.
  private void writeAll() {
    try {
      write();
    } catch (IOException e) {
      close();
    }
  }

  private RespValue read(Patience patience) throws IOException {
    while (true) {
      RespValue reply = reader.next();
      if (reply instanceof RespValue.Attributed noted) {
        return noted.value();
      }
      // A push is news that nobody has asked for.
      if (reply != null && !(reply instanceof RespValue.Push)) {
        return reply;
      }
      if (reply == null) {
        receive(patience);
      }
    }
  }

  private void receive(Patience patience) throws IOException {
    int count = 0;
    while (count == 0) {
      long millis = patience.left(movedAt);
      if (millis < 1) {
        throw new InterruptedIOException("timed out waiting for a reply");
      }
      channel.socket().setSoTimeout((int) Math.min(millis, Integer.MAX_VALUE));
      try {
        count = in.read(buffer);
      } catch (SocketTimeoutException e) {
        // Perhaps our own bytes are still going out.
      }
    }
    if (count < 0) {
      throw new IOException("connection closed by the server");
    }
    movedAt = System.nanoTime();
    reader.feed(buffer, 0, count);
  }

  private void fail(String why) {
    trouble = why;
    close();
  }

  /// Why it's broken, or null.
  String trouble() {
    return trouble;
  }

  /// Whether it can be used: the other side hasn't hung up since the last time. What is sent to somebody who has would
  /// be lost, and nobody could say whether it has run.
  boolean isUsable() {
    if (trouble != null || !channel.isOpen()) {
      return false;
    }
    if (System.nanoTime() - movedAt < FRESH_NANOS) {
      return true;
    }
    try {
      channel.configureBlocking(false);
      int count = channel.read(ByteBuffer.wrap(buffer));
      channel.configureBlocking(true);
      reader.feed(buffer, 0, Math.max(count, 0));
      return count >= 0;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      // It's gone in any case.
    }
  }
}
