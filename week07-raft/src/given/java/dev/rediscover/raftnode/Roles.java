package dev.rediscover.raftnode;

import org.jspecify.annotations.NullMarked;

/// Shows a node's role to code outside this package.
@NullMarked
public final class Roles {
  private Roles() {}

  public static boolean isLeader(BasicRaft node) {
    return node.role == AbstractRaft.Role.LEADER;
  }
}
