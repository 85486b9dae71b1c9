package dev.rediscover.sharding;

import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.Rows;
import dev.rediscover.net.RespServer;
import dev.rediscover.net.SingleNode;
import dev.rediscover.resp.RespWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Runs a [DynamoNode] on the loopback interface. A node's name is its port, on which it serves
/// `GET` and `SET` at `QUORUM` over TCP, and exchanges messages with the other nodes over UDP.
///
/// Thread: any; this object's lock guards the node.
final class DynamoServer implements DynamoHost {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final ObjectInputFilter ONLY_MESSAGES =
      ObjectInputFilter.Config.createFilter("dev.rediscover.sharding.*;!*");

  private final DynamoNode node;
  private final DatagramSocket socket;
  private final Map<Long, CompletableFuture<Consumer<RespWriter>>> clients = new HashMap<>();
  private long lastId;

  DynamoServer(int port, DynamoSettings settings) throws IOException {
    node = new DynamoNode(settings, this);
    socket = new DatagramSocket(port, LOOPBACK);
  }

  /// Starts to serve, on threads of its own.
  void start() throws IOException {
    var commands = new SingleNode(System::currentTimeMillis);
    var rows = new Rows(commands.table(), CommandGroup.STRING);
    rows.add("GET", 2, KeySpec.ONE, (call, reply) -> get(call.word(1).toString(), reply));
    rows.add(
        "SET",
        3,
        KeySpec.ONE,
        (call, reply) -> set(call.word(1).toString(), call.word(2).toString(), reply));
    RespServer.start(commands, socket.getLocalPort(), 10, Throwable::printStackTrace);
    Thread.ofPlatform().daemon().start(this::receive);
  }

  synchronized void tick() {
    node.onTick();
  }

  private void get(String key, RespWriter reply) {
    submit(id -> node.get(id, key, Consistency.QUORUM)).join().accept(reply);
  }

  private void set(String key, String text, RespWriter reply) {
    var value = new Versioned(text, ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
    submit(id -> node.put(id, key, value, Consistency.QUORUM)).join().accept(reply);
  }

  private synchronized CompletableFuture<Consumer<RespWriter>> submit(LongConsumer request) {
    var outcome = new CompletableFuture<Consumer<RespWriter>>();
    clients.put(++lastId, outcome);
    request.accept(lastId);
    return outcome;
  }

  private void receive() {
    byte[] buffer = new byte[1 << 16];
    while (true) {
      var packet = new DatagramPacket(buffer, buffer.length);
      try {
        socket.receive(packet);
        var in = new ObjectInputStream(new ByteArrayInputStream(buffer, 0, packet.getLength()));
        in.setObjectInputFilter(ONLY_MESSAGES);
        var message = (DynamoMessage) in.readObject();
        synchronized (this) {
          node.dispatch(String.valueOf(packet.getPort()), message);
        }
      } catch (IOException | ClassNotFoundException e) {
        System.err.println("Dropped a datagram: " + e);
      }
    }
  }

  @Override
  public long now() {
    return System.nanoTime() / 1_000_000;
  }

  @Override
  public void send(String to, DynamoMessage message) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(message);
      out.flush();
      socket.send(
          new DatagramPacket(bytes.toByteArray(), bytes.size(), LOOPBACK, Integer.parseInt(to)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void replyOk(long id) {
    clients.remove(id).complete(writer -> writer.ok());
  }

  @Override
  public void replyValue(long id, Versioned value) {
    boolean isAbsent = value.equals(Versioned.ABSENT);
    clients.remove(id).complete(isAbsent ? RespWriter::nil : reply -> reply.bulk(value.value()));
  }

  @Override
  public void replyTimeout(long id) {
    clients.remove(id).complete(reply -> reply.error("TIMEOUT too few replicas responded"));
  }

  @Override
  public void storeHint(String replica, String key, Versioned value) {
    // Hinted handoff is off, because a killed server of this lab never returns.
  }
}
