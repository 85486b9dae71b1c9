package dev.rediscover.server.raft.shards;

import dev.rediscover.consensus.Member;
import dev.rediscover.scripting.Digest;
import dev.rediscover.sharding.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/// A group of servers that agree on every write to its slots, as one of them sees it. Most clusters have one, with all
/// slots.
///
/// Thread: any; never changes.
///
/// @param committed the last entry of its log that is safe
/// @param leader who leads, or did last; null if that isn't known yet
/// @param isServed whether somebody leads now
/// @param silent members that the leader doesn't hear
public record RaftShard(
    SlotSet slots,
    long term,
    long committed,
    Member leader,
    boolean isServed,
    List<Member> members,
    Set<Member> silent) {
  /// The name of a server, as nodes of a cluster have one: 40 hexadecimal digits. Everybody can make it of the
  /// address.
  public static String id(Member member) {
    byte[] address = member.address().getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(Digest.sha1().digest(address));
  }

  public boolean isLeader(Member member) {
    return member.equals(leader);
  }

  /// The leader first.
  public List<Member> inOrder() {
    return members.stream()
        .sorted(Comparator.comparing((Member member) -> !isLeader(member)))
        .toList();
  }
}
