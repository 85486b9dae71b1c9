package dev.rediscover.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.connection.Client;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FakeReplica;
import dev.rediscover.server.testing.RunningServer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A primary writes to its replicas' sockets before it replies. The tests stop its threads right
/// after the reply, as `kill -9` would.
@Timeout(60)
final class ReplicasFirstTest {
  private static final String OK = "+OK\r\n";

  private final CompletableFuture<Void> resumed = new CompletableFuture<>();
  private RunningServer primary;
  private FakeReplica replica;
  private Wire wire;

  private void start(int ioThreads) {
    primary = RunningServer.started("repl-diskless-sync-delay", "0", "io-threads", "" + ioThreads);
    replica = new FakeReplica(primary.port());
    wire = primary.connect();
    wire.ask("SET", "first", "value");
    replica.readUntil("value\r\n");
  }

  @AfterEach
  void stop() {
    resumed.complete(null);
    wire.close();
    replica.close();
    primary.close();
  }

  private Client client(Client.Peer peer) {
    return primary.onEngine(() ->
        primary.node().clients.all().stream()
            .filter(client -> client.peer() == peer)
            .findFirst()
            .orElseThrow());
  }

  private void assertRepliedAndReplicated() {
    assertThat(wire.readLine()).isEqualTo(OK);
    assertThat(replica.readUntil("written\r\n")).contains("SET");
  }

  @Test
  void atTheEndOfAnIteration() {
    start(1);
    Client writer = client(Client.Peer.USER);
    primary.runOnEngine(() -> {
      var handler = writer.channel().pipeline().last();
      Object stopsAfterFlush =
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Client.Connection.class},
              (_, method, arguments) -> {
                Object result = method.invoke(handler, arguments);
                if (method.getName().equals("flush")) {
                  resumed.join();
                }
                return result;
              });
      writer.setConnection((Client.Connection) stopsAfterFlush);
    });
    wire.sendCommand("SET", "k", "written");
    assertRepliedAndReplicated();
  }

  @Test
  void inTheMiddleOfABatch() {
    start(1);
    primary.addCommand("STOP", (_, _) -> resumed.join());
    primary.ask("SETRANGE", "large", "2000000", "x");
    wire.send("SET k written\r\nGET large\r\nSTOP now\r\n");
    assertRepliedAndReplicated();
  }

  @Test
  void whenTheClientHasClosedItsOutput() {
    start(1);
    Channel channel = client(Client.Peer.USER).channel();
    primary.runOnEngine(() -> {
      Future<?> _ = channel.closeFuture().addListener(_ -> resumed.join());
      // The engine finds the command and the end of the input at once.
      wire.sendCommand("SET", "k", "written").halfClose();
    });
    assertRepliedAndReplicated();
  }

  /// The replica's I/O thread is held until the client's has either replied or begun to wait.
  @ParameterizedTest
  @ValueSource(ints = {10, 1_000_000})
  void withIoThreads(int bytes) {
    start(3);
    Channel replicaSocket = client(Client.Peer.REPLICA).channel().parent();
    Channel writerSocket = client(Client.Peer.USER).channel().parent();
    assertThat(replicaSocket.eventLoop()).isNotSameAs(writerSocket.eventLoop());
    Thread writerThread =
        CompletableFuture.supplyAsync(Thread::currentThread, writerSocket.eventLoop()).join();
    var toReplica = new AtomicLong();
    var toReplicaAtReply = new CompletableFuture<Long>();
    onWrite(replicaSocket, buffer -> toReplica.addAndGet(buffer.readableBytes()));
    onWrite(writerSocket, _ -> toReplicaAtReply.complete(toReplica.get()));
    long before = primary.onEngine(() -> primary.replication().stream().offset());
    var isHeld = new CompletableFuture<Void>();
    replicaSocket
        .eventLoop()
        .execute(() -> {
          isHeld.complete(null);
          resumed.join();
        });
    isHeld.join();

    wire.sendCommand("SET", "k", "v".repeat(bytes));
    Poll.until(
        "the client's thread has the reply",
        () -> toReplicaAtReply.isDone() || writerThread.getState() == Thread.State.TIMED_WAITING);
    resumed.complete(null);

    assertThat(wire.readLine()).isEqualTo(OK);
    long after = primary.onEngine(() -> primary.replication().stream().offset());
    assertThat(toReplicaAtReply.join()).isEqualTo(after - before);
  }

  private static void onWrite(Channel socket, Consumer<ByteBuf> listener) {
    socket
        .pipeline()
        .addFirst(
            new ChannelOutboundHandlerAdapter() {
              @Override
              public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise)
                  throws Exception {
                listener.accept((ByteBuf) bytes);
                super.write(context, bytes, promise);
              }
            });
  }
}
