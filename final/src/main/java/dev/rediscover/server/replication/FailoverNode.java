package dev.rediscover.server.replication;

import dev.rediscover.replication.WriteStream;
import io.netty.channel.EventLoop;

/// What a [Failover] needs of the node that hands over.
///
/// Thread: engine.
interface FailoverNode {
  EventLoop loop();

  /// The stream of writes that replicas follow.
  WriteStream stream();

  /// Follows a replica of this node, which is to be the primary.
  void handOver(String host, int port);

  /// Is a primary, again or from now on.
  void lead();
}
