package dev.rediscover.client;

import java.time.Duration;
import java.util.List;

/// A client for a Redis Cluster: it finds the node that has a key, also while nodes fail and slots move. Make one for
/// your program, share it among all threads, and close it at the end.
///
/// ```java
/// try (ClusterClient redis = ClusterClient.connect(ClientSettings.of("127.0.0.1:7000"))) {
///   redis.call("SET", "grape", "414");
///   String value = redis.call("GET", "grape").text();
/// }
/// ```
///
/// A server that isn't part of a cluster will do as well.
///
/// Thread: any. Callers wait for their replies: use as many virtual threads as you like.
///
/// Exercise 6.5.
public final class ClusterClient implements AutoCloseable {
  private final Cluster cluster;
  private final long timeoutMillis;

  private ClusterClient(Cluster cluster, long timeoutMillis) {
    this.cluster = cluster;
    this.timeoutMillis = timeoutMillis;
  }

  /// Finds the cluster that the nodes of the settings belong to.
  ///
  /// @throws UnavailableException if none of them answers
  /// @throws ErrorReplyException if the password is wrong
  public static ClusterClient connect(ClientSettings settings) {
    try {
      return new ClusterClient(new Cluster(settings), settings.timeout().toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted");
    }
  }

  /// The same client with another limit of time. It shares all connections, and need not be closed.
  public ClusterClient within(Duration timeout) {
    return new ClusterClient(cluster, timeout.toMillis());
  }

  /// Sends one command and waits for its reply.
  ///
  /// @throws ErrorReplyException if the server refuses it
  /// @throws UnavailableException if it could not be served in time, and has not run
  /// @throws LostReplyException if it is a write that may have run or not
  /// @throws IllegalArgumentException if it makes no sense on a connection that others use as well, such as MULTI,
  ///     or if it would reach only one of several primaries, as DBSIZE would: see [#callOn(NodeAddress, String...)]
  public Reply call(String... words) {
    return call(Request.of(words));
  }

  /// As [#call(String...)].
  public Reply call(Request request) {
    Reply reply = callAll(List.of(request)).getFirst();
    // So that a write without a look at its reply doesn't fail in silence.
    reply.value();
    return reply;
  }

  /// Sends many commands at once, a *pipeline*: it takes one way there and back, and not one for each. Commands for
  /// the same node run in their order, others at the same time. A command that has to be sent again runs after those
  /// that have not.
  ///
  /// @return a reply for each request. It throws when you look at it if that request has failed
  public List<Reply> callAll(List<Request> requests) {
    Batch batch = new Batch(cluster, cluster.now() + timeoutMillis);
    requests.forEach(batch::add);
    return batch.run();
  }

  /// The primaries, for commands about a node and not about keys: `DBSIZE`, `SCAN`, `FLUSHALL`.
  public List<NodeAddress> primaries() {
    return cluster.primaries();
  }

  /// Asks one node, once, without redirects.
  ///
  /// @throws UnavailableException if it can't be reached
  /// @throws LostReplyException if it has not answered in time
  public Reply callOn(NodeAddress node, String... words) {
    Reply reply = cluster.ask(node, Request.of(words), timeoutMillis);
    reply.value();
    return reply;
  }

  /// Closes all connections. Requests that are on their way may end first; new ones are refused.
  @Override
  public void close() {
    cluster.close();
  }
}
