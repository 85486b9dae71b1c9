package dev.rediscover.raftkv;

import dev.rediscover.raftnode.ReadEnvironment;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/// Takes a client's read to the leader, whose `ReadIndexRaft` decides when to answer it (7.8).
///
/// A read is safe to repeat, so it goes to every node until one answers. The others reject it.
///
/// Thread: a connection's for [#read], and otherwise the host's.
@NullMarked
final class ReadForwarder implements ReadEnvironment {
  static final String REQUEST = "Read";
  static final String REPLY = "ReadReply";

  private static final int NODES = 3;
  private static final long RETRY_MILLIS = 250;

  /// A read that this node's Raft has neither served nor rejected yet.
  private record Admitted(int origin, String requestId, String command) {}

  private final KeyValueMachine data;
  private final Map<String, CompletableFuture<String>> waiting = new ConcurrentHashMap<>();
  private final Map<Long, Admitted> admitted = new HashMap<>();
  private volatile BiConsumer<Integer, String> sender = (_, _) -> {};
  private long lastReadId;

  ReadForwarder(KeyValueMachine data) {
    this.data = data;
  }

  void connect(BiConsumer<Integer, String> hostSender) {
    sender = hostSender;
  }

  /// The result of a command that changes nothing. It fails after five seconds, as a write does.
  CompletableFuture<String> read(String command) {
    // Random, so that a reply from before a restart cannot answer a later read.
    String requestId = UUID.randomUUID().toString();
    var result = new CompletableFuture<String>();
    waiting.put(requestId, result);
    broadcast(REQUEST + " " + requestId + " " + command, result);
    return result.orTimeout(5, TimeUnit.SECONDS).whenComplete((_, _) -> waiting.remove(requestId));
  }

  private void broadcast(String request, CompletableFuture<String> result) {
    if (!result.isDone()) {
      for (int node = 0; node < NODES; node++) {
        sender.accept(node, request);
      }
      CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS)
          .execute(() -> broadcast(request, result));
    }
  }

  /// Notes a request, and returns the ID under which Raft knows it.
  long admit(int origin, String requestId, String command) {
    admitted.put(++lastReadId, new Admitted(origin, requestId, command));
    return lastReadId;
  }

  void complete(String requestId, String value) {
    CompletableFuture<String> result = waiting.get(requestId);
    if (result != null) {
      result.complete(value);
    }
  }

  @Override
  public void serve(long readId) {
    Admitted read = admitted.remove(readId);
    if (read != null) {
      sender.accept(read.origin, REPLY + " " + read.requestId + " " + data.apply(read.command));
    }
  }

  @Override
  public void reject(long readId) {
    admitted.remove(readId);
  }

  /// The host's clock counts ticks and stops during a pause, so its drift has no bound.
  @Override
  public boolean leasesEnabled() {
    return false;
  }

  @Override
  public int driftPercent() {
    return 100;
  }
}
