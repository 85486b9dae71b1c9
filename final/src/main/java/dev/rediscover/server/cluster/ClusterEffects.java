package dev.rediscover.server.cluster;

import dev.rediscover.bytes.Slice;
import dev.rediscover.cluster.BusMessage;
import dev.rediscover.cluster.ClusterNode;
import dev.rediscover.cluster.Link;
import dev.rediscover.cluster.Membership;
import dev.rediscover.cluster.MembershipEffects;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.engine.SlotIndex;
import dev.rediscover.pubsub.Channels;
import dev.rediscover.server.core.FaultInjection;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.sharding.SlotSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does what a [Membership] decides, with the sockets, the disk, the replication and the keys of this server.
///
/// Thread: engine.
public record ClusterEffects(
    NodeContext context,
    Pause pause,
    Channels channels,
    FaultInjection faultInjection,
    Replication replication,
    BusSockets sockets,
    MapOnDisk disk)
    implements MembershipEffects {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterEffects.class);

  @Override
  public String hostOf(ClusterNode node) {
    boolean isByName = context.config().cluster.clusterConnectByHostname.get();
    return isByName && !node.hostname().isEmpty() ? node.hostname() : node.ip();
  }

  @Override
  public void connect(Link link, String host, int toPort) {
    sockets.connect(link, host, toPort);
  }

  @Override
  public void send(Link link, BusMessage message) {
    if (!faultInjection.isPartitioned()) {
      disk.whenSafe(() -> sockets.send(link, message));
    }
  }

  @Override
  public void close(Link link) {
    sockets.close(link);
  }

  @Override
  public void save(String nodes) {
    disk.changed(nodes);
  }

  @Override
  public void follow(String host, int toPort) {
    replication.follow(host, toPort);
  }

  @Override
  public void lead() {
    replication.lead();
  }

  @Override
  public boolean follows() {
    return replication.follows();
  }

  @Override
  public void pauseWrites(long until) {
    // Whoever asks for it ends it long before.
    pause.holdWrites(Pause.Reason.FAILOVER, true);
  }

  @Override
  public void resumeWrites() {
    pause.holdWrites(Pause.Reason.FAILOVER, false);
  }

  @Override
  public long offset() {
    // A replica that is loading has nothing yet: no client is to be sent there, and others take
    // over first.
    boolean loads = replication.follows() && replication.followed().loads();
    return loads ? 0 : replication.stream().offset();
  }

  @Override
  public long dataAge() {
    return replication.follows()
        ? context.nowMillis() - replication.followed().downSinceMillis()
        : 0;
  }

  @Override
  public int keysIn(int slot) {
    return SlotIndex.of(context.engine().databases().get(0)).size(slot);
  }

  @Override
  public void deleteKeys(SlotSet slots) {
    context.engine().keyspaces().remove(slots);
  }

  @Override
  public void published(boolean isSharded, Slice channel, Slice message) {
    if (isSharded) {
      channels.publishOnShard(channel, message);
    } else {
      channels.publish(channel, message);
    }
  }

  @Override
  public void note(String what) {
    LOG.warn(what);
  }
}
