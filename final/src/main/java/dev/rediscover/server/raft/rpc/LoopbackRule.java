package dev.rediscover.server.raft.rpc;

import dev.rediscover.config.Config;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Confines a member without authentication to loopback addresses, both for its own Raft port and
/// for the members that it connects to, unless the operator has set `raft-secret-required no`.
///
/// Thread: any.
@NullMarked
public final class LoopbackRule {
  private static final Logger LOG = LoggerFactory.getLogger(LoopbackRule.class);

  private final boolean applies;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  /// None of the settings that it reads can change while a member runs.
  public LoopbackRule(Config config) {
    applies =
        config.raftAuth.raftSecretRequired.get()
            && config.raftAuth.raftSecret.get().isEmpty()
            && !config.tls.tlsCluster.get();
  }

  public boolean applies() {
    return applies;
  }

  /// Why a host cannot be a member at this address, or nothing if it can.
  public Optional<String> refusal(String host, InetAddress address) {
    if (!applies || address.isLoopbackAddress()) {
      return Optional.empty();
    }
    return Optional.of(
        "The Raft member "
            + host
            + " is not on a loopback address, and requirepass does not protect the Raft port."
            + " Restart all members with the same raft-secret, or with tls-cluster yes. To add the"
            + " secret to a running group one member at a time, or to do without authentication,"
            + " set raft-secret-required no (see docs/raft-operations.md)");
  }

  /// Whether to connect to a peer at this address. Logs the first refusal of each host.
  boolean allows(String host, InetAddress address) {
    Optional<String> refusal = refusal(host, address);
    refusal.filter(reported::add).ifPresent(LOG::warn);
    return refusal.isEmpty();
  }
}
