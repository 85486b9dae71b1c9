package dev.rediscover.types.testing;

import static dev.rediscover.server.testing.Replies.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.RunningServer;

/// Replication between servers that are given by port, so each may be Rediscover or Redis.
public final class ReplicaLinks {
  private ReplicaLinks() {}

  /// Sends REPLICAOF, and waits for the link.
  public static void follow(int replica, int primary) {
    assertThat(ask(replica, "REPLICAOF", "127.0.0.1", "" + primary)).isEqualTo("+OK\r\n");
    Poll.eventually("the link is up", () -> isLinked(replica));
  }

  /// Waits until a replica is linked and has reached its primary's offset.
  public static void awaitSame(int primary, int replica) {
    Poll.eventually(
        "the same offset",
        () ->
            isLinked(replica)
                && info(replica, "slave_repl_offset").equals(info(primary, "master_repl_offset")));
  }

  private static boolean isLinked(int replica) {
    return ask(replica, "INFO", "replication").contains("master_link_status:up");
  }

  /// The value of a line of INFO.
  public static String info(int port, String name) {
    return RunningServer.value(ask(port, "INFO", "everything"), name);
  }
}
