package dev.rediscover.server.raft;

import dev.rediscover.config.Config;
import dev.rediscover.consensus.Member;
import dev.rediscover.server.transport.HostNames;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds this server in `raft-members` at start-up. The DNS record of a new container can appear
/// after its process has started, so the search waits for it.
///
/// Thread: any but the engine's.
@NullMarked
final class OwnMemberLookup {
  private static final Logger LOG = LoggerFactory.getLogger(OwnMemberLookup.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

  private OwnMemberLookup() {}

  /// The entry that `cluster-announce-hostname` names, or else the one that [RaftAddresses#self]
  /// picks. The setting is the safer way, because an outdated DNS record can't mislead it.
  ///
  /// @throws IOException if no entry or more than one fits
  static Member find(Config config) throws IOException {
    long plainPort = config.network.port.get();
    int port = Math.toIntExact(plainPort > 0 ? plainPort : config.tls.tlsPort.get());
    List<Member> onPort =
        config.raft.raftMembers.get().stream().filter(member -> member.port() == port).toList();
    String hostname = config.cluster.clusterAnnounceHostname.get();
    List<Member> announced =
        onPort.stream().filter(member -> member.host().equalsIgnoreCase(hostname)).toList();
    awaitLocalAddress(announced.isEmpty() ? onPort : announced);
    return announced.isEmpty() ? RaftAddresses.self(config, port) : announced.getFirst();
  }

  private static void awaitLocalAddress(List<Member> candidates) throws IOException {
    List<String> names = candidates.stream().map(Member::host).filter(HostNames::isName).toList();
    String anyName = String.join(" or ", names);
    if (names.isEmpty() || SlowLookups.watch(anyName, () -> anyIsLocal(candidates))) {
      return;
    }
    LOG.warn(
        "Waiting up to {} seconds for {} to resolve to an address of this host",
        TIMEOUT.toSeconds(),
        anyName);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    try {
      do {
        Thread.sleep(RETRY_INTERVAL);
      } while (!anyIsLocal(candidates) && System.nanoTime() - deadline < 0);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while resolving raft-members");
    }
  }

  private static boolean anyIsLocal(List<Member> members) {
    return members.stream().anyMatch(RaftAddresses::isOnThisHost);
  }
}
