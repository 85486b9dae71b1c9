package dev.rediscover.server.raft.log;

import dev.rediscover.consensus.Member;
import dev.rediscover.server.testing.FreePorts;
import java.util.List;
import java.util.stream.Stream;

/// Finds places for the members of a group: each needs a port for clients, and one for the log.
public final class MemberPorts {
  private MemberPorts() {}

  /// Members on this machine with reserved ports.
  public static List<Member> free(int count) {
    return Stream.generate(() -> new Member("127.0.0.1", FreePorts.next())).limit(count).toList();
  }
}
