package dev.rediscover.cluster;

import dev.rediscover.bytes.Slice;
import dev.rediscover.cluster.BusMessage.Header;
import dev.rediscover.sharding.SlotTable;
import java.util.random.RandomGenerator;

/// A node among others that share the slots: a pure state machine. It is told of the time, of messages and of
/// links; it decides who is alive, who replaces whom and who owns which slot, and writes that into the
/// [SlotTable]. What operators ask for is in [Operations].
///
/// Redis: `cluster.c`, whose messages and rules these are, so that nodes of both kinds form one cluster.
///
/// Thread: engine.
public final class Membership {
  private final ClusterMap map;
  private final Courier courier;
  private final MembershipEffects effects;
  private final Links links;
  private final Handover handover;
  private final Roles roles;
  private final Greetings greetings;
  private final FailoverProtocol failover;
  private final ReplicaMigration migration;
  private final Health health;
  private final Operations operations;
  private final long[] received = new long[BusCounts.TYPES];

  /// @param nodes what [MembershipEffects#save(String)] got last, or "" for a node that knows nobody yet
  /// @param table of a node that has no slots yet
  /// @throws IllegalArgumentException if `nodes` is damaged: the message says where
  public Membership(
      long now,
      String nodes,
      SlotTable table,
      MembershipSettings settings,
      MembershipEffects effects,
      RandomGenerator random) {
    this.effects = effects;
    map = new ClusterMap(table);
    courier = new Courier(map, effects, random, settings);
    links = new Links(map, courier, effects, random);
    handover = new Handover(courier, effects);
    roles = new Roles(map, courier, handover, effects);
    var context = new AbstractFailover.Context(map, courier, handover, roles, effects, random);
    failover = new FailoverProtocol(context);
    greetings = new Greetings(map, courier, links, failover, roles, effects, random);
    migration = new ReplicaMigration(map, courier, roles);
    health = new Health(map, courier, effects);
    operations = new Operations(map, courier, links, handover, roles, greetings, effects, random);
    courier.begin(now);
    if (nodes.isBlank()) {
      ClusterNode myself =
          new ClusterNode(Greetings.newId(random), Flags.MYSELF | Flags.PRIMARY, now);
      map.add(myself);
      map.be(myself);
      courier.mapChanged();
    } else {
      NodesText.read(nodes, map, now);
    }
    apply(settings);
    courier.end();
  }

  /// The settings are others from now on. Everybody hears at once what that changes for them: a replica that must not
  /// take over, an address.
  public void settings(long now, MembershipSettings settings) {
    courier.begin(now);
    apply(settings);
    courier.learned();
    courier.pongAll();
    end();
  }

  private void apply(MembershipSettings settings) {
    ClusterNode myself = map.myself;
    courier.settings(settings);
    myself.ip = settings.ip().isEmpty() ? myself.ip : settings.ip();
    myself.port = settings.port();
    myself.busPort = settings.busPort();
    myself.hostname = settings.hostname();
    myself.set(Flags.NO_FAILOVER, settings.neverTakesOver());
    map.moved(myself);
  }

  /// Says what clients are told of where a node is.
  public void endpoint(Endpoint preferred) {
    map.endpoint(preferred);
  }

  /// What is to be done ten times a second.
  public void tick(long now) {
    courier.begin(now);
    links.tick();
    for (ClusterNode node : map.nodes()) {
      if (node != map.myself && !node.is(Flags.NO_ADDRESS | Flags.HANDSHAKE)) {
        failover.checkPingTimeout(node);
      }
    }
    followPrimary();
    handover.tick();
    if (handover.successor() != null) {
      // It waits to hear where the stream ends.
      courier.ping(handover.successor());
    }
    failover.checkElection();
    if (map.myself.isReplica()) {
      migration.tick();
    }
    health.tick();
    courier.end();
  }

  /// A replica that has just started does not copy its primary yet.
  private void followPrimary() {
    ClusterNode primary = map.myself.primary;
    if (primary != null && !primary.is(Flags.NO_ADDRESS) && !effects.follows()) {
      effects.follow(effects.hostOf(primary), primary.port);
    }
  }

  private void end() {
    if (courier.hasNews()) {
      // The primary may have failed: nobody can write until there is another one.
      failover.checkElection();
      health.tick();
    }
    courier.end();
  }

  /// A connection that was wanted is there.
  public void linkUp(long now, Link link) {
    courier.begin(now);
    links.up(link);
    end();
  }

  /// A connection has ended, or could not be made.
  public void linkDown(long now, Link link) {
    courier.begin(now);
    links.down(link);
    end();
  }

  /// A message came.
  public void received(long now, Link link, BusMessage message) {
    courier.begin(now);
    received[BusCounts.type(message.body())]++;
    Header header = message.header();
    ClusterNode sender = sender(link, header);
    if (sender != null) {
      sender.heardAt = now;
      if (!sender.is(Flags.HANDSHAKE)) {
        follow(sender, header);
      }
    }
    if (message.body() instanceof BusMessage.Hello hello) {
      greetings.received(link, sender, header, hello);
    } else if (sender != null) {
      told(link, sender, header, message.body());
    }
    end();
  }

  /// Who sent it, or null for a stranger.
  private ClusterNode sender(Link link, Header header) {
    ClusterNode known = link.node() == null ? null : map.find(link.node());
    if (known != null && !known.is(Flags.HANDSHAKE)) {
      // Another node may have taken over the address, and its epochs are not this node's.
      return link.isInbound() || known.id.equals(header.sender()) ? known : null;
    }
    ClusterNode sender = map.find(header.sender());
    if (sender != null && link.isInbound()) {
      links.isFrom(link, sender);
    }
    return sender;
  }

  /// Epochs only grow; and how far the sender is tells its replicas and siblings something.
  private void follow(ClusterNode sender, Header header) {
    map.currentEpoch = Math.max(map.currentEpoch, header.currentEpoch());
    if (header.configEpoch() > sender.configEpoch) {
      sender.configEpoch = header.configEpoch();
      if (sender.votes()) {
        courier.mapChanged();
      } else {
        courier.learned();
      }
    }
    sender.offset = header.offset();
    if (map.myself.primary == sender && (header.marks() & BusMessage.PAUSED) != 0) {
      handover.primaryStoppedAt(sender.offset);
      handover.tick();
      failover.checkElection();
    }
  }

  private void told(Link link, ClusterNode sender, Header header, BusMessage.Body body) {
    if (!header.primary().isEmpty()) {
      // Who asks for a vote may have changed its primary since its last greeting.
      roles.isReplica(sender, map.find(header.primary()));
    }
    switch (body) {
      case BusMessage.Publish(boolean isSharded, Slice channel, Slice text) ->
          effects.published(isSharded, channel, text);
      case BusMessage.PauseRequest() -> {
        if (sender.primary == map.myself) {
          handover.yieldTo(sender);
          courier.hello(link, BusMessage.Kind.PING);
        }
      }
      default -> failover.dispatch(sender, header, body);
    }
  }

  /// A client published a message here: others have listeners, too.
  ///
  /// @param isSharded whether only the nodes with the same slots are to hear it
  public void publish(long now, boolean isSharded, Slice channel, Slice message) {
    courier.begin(now);
    var publish = new BusMessage.Publish(isSharded, channel, message);
    if (!isSharded) {
      courier.broadcast(publish, 0);
    } else {
      ClusterNode primary = map.myself.primary == null ? map.myself : map.myself.primary;
      courier.send(primary.link, publish);
      primary.replicas.forEach(replica -> courier.send(replica.link, publish));
    }
    courier.end();
  }

  /// What an operator asks for.
  ///
  /// @throws dev.rediscover.resp.RespError if it can't be, then nothing has changed
  public void operate(long now, java.util.function.Consumer<Operations> what) {
    courier.begin(now);
    try {
      what.accept(operations);
    } finally {
      end();
    }
  }

  /// This node ends: what is not on the disk yet goes there.
  public void close(long now) {
    courier.begin(now);
    courier.mapChanged();
    courier.end();
  }

  /// The nodes and their slots. It is for reading.
  public ClusterMap map() {
    return map;
  }

  /// Whether this node serves clients.
  public boolean isOk() {
    return courier.isOk();
  }

  /// How many others say now that they can't reach a node.
  public int failureReports(long now, ClusterNode node) {
    courier.begin(now);
    return failover.detector.reports(node);
  }

  /// Messages sent, by [BusCounts#type(BusMessage.Body)].
  public long[] sent() {
    return courier.sent().clone();
  }

  /// Messages received, by the same.
  public long[] received() {
    return received.clone();
  }
}
