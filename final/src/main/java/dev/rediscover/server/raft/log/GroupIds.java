package dev.rediscover.server.raft.log;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroupId;

/// Groups have numbers here, and UUIDs in Ratis.
final class GroupIds {
  private static final UUID FIRST =
      UUID.nameUUIDFromBytes("rediscover".getBytes(StandardCharsets.UTF_8));

  private GroupIds() {}

  static RaftGroupId of(int number) {
    return RaftGroupId.valueOf(
        new UUID(FIRST.getMostSignificantBits(), FIRST.getLeastSignificantBits() + number));
  }

  static int number(RaftGroupId id) {
    return (int) (id.getUuid().getLeastSignificantBits() - FIRST.getLeastSignificantBits());
  }
}
