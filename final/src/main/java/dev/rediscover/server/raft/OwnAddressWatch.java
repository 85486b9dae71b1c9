package dev.rediscover.server.raft;

import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.transport.HostNamePoller;
import dev.rediscover.server.transport.HostNames;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Notices when this member's host name moves to another address of this host. The Raft port
/// listens on the old one, so the log has to be reopened. One instance serves one run of Ratis.
///
/// Thread: any.
@NullMarked
final class OwnAddressWatch implements AgreedLogs.Customizer {
  private volatile @Nullable HostNamePoller poller;
  private volatile boolean hasMoved;

  /// @param listening the address of the Raft port
  void start(String host, InetAddress listening) {
    if (HostNames.isName(host)) {
      poller = new HostNamePoller(host, addresses -> hasMoved = isMove(listening, addresses));
    }
  }

  private static boolean isMove(InetAddress listening, List<InetAddress> addresses) {
    return !addresses.isEmpty()
        && !addresses.contains(listening)
        && RaftAddresses.isLocal(addresses.getFirst());
  }

  boolean hasMoved() {
    return hasMoved;
  }

  @Override
  public void closed() {
    HostNamePoller started = poller;
    if (started != null) {
      started.close();
    }
  }
}
