package dev.rediscover.cluster;

import dev.rediscover.cluster.BusMessage.Gossip;
import dev.rediscover.cluster.BusMessage.Header;
import dev.rediscover.cluster.BusMessage.Hello;
import dev.rediscover.cluster.BusMessage.Kind;
import java.util.random.RandomGenerator;

/// What a PING, PONG or MEET says: who its sender is now, where it is, what it has heard of others.
final class Greetings {
  private static final long CLOCKS_DIFFER_MAX = 500;
  private static final int FAILS = Flags.SUSPECTED | Flags.FAILED;
  private static final int ID_BYTES = 20;

  private final ClusterMap map;
  private final Courier courier;
  private final Links links;
  private final FailoverProtocol failover;
  private final Roles roles;
  private final MembershipEffects effects;
  private final RandomGenerator random;

  Greetings(
      ClusterMap map,
      Courier courier,
      Links links,
      FailoverProtocol failover,
      Roles roles,
      MembershipEffects effects,
      RandomGenerator random) {
    this.map = map;
    this.courier = courier;
    this.links = links;
    this.failover = failover;
    this.roles = roles;
    this.effects = effects;
    this.random = random;
  }

  /// @param sender null if it is not known here
  void received(Link link, ClusterNode sender, Header header, Hello hello) {
    if (hello.kind() != Kind.PONG) {
      findOwnAddress(link, hello.kind());
      if (sender == null && hello.kind() == Kind.MEET) {
        meet(host(link, header), header.port(), header.busPort(), false);
        hello.gossip().forEach(gossip -> hear(null, gossip));
      }
      courier.hello(link, Kind.PONG);
    }
    if (!link.isInbound() && !isWhoItShouldBe(link, sender, header)) {
      return;
    }
    if (sender == null) {
      return;
    }
    sender.set(Flags.NO_FAILOVER, (header.flags() & Flags.NO_FAILOVER) != 0);
    if (hello.kind() == Kind.PING && !sender.is(Flags.HANDSHAKE)) {
      updateAddress(sender, link, header);
    }
    if (!link.isInbound() && hello.kind() == Kind.PONG) {
      failover.onPong(sender);
    }
    updateRole(sender, header);
    failover.dispatch(sender, header, hello);
    failover.claims.resolve(sender, header.configEpoch());
    hello.gossip().forEach(gossip -> hear(sender, gossip));
    if (!sender.hostname.equals(hello.hostname())) {
      String oldHost = effects.hostOf(sender);
      sender.hostname = hello.hostname();
      map.moved(sender);
      courier.learned();
      if (map.myself.primary == sender && !effects.hostOf(sender).equals(oldHost)) {
        effects.follow(effects.hostOf(sender), sender.port);
      }
    }
  }

  private boolean isReachedByName(ClusterNode node) {
    return !effects.hostOf(node).equals(node.ip);
  }

  /// Others know where this node can be reached: there they have just reached it.
  private void findOwnAddress(Link link, Kind kind) {
    ClusterNode myself = map.myself;
    if ((kind == Kind.MEET || myself.ip.isEmpty() || isReachedByName(myself))
        && courier.settings().ip().isEmpty()
        && !link.localHost().isEmpty()
        && !link.localHost().equals(myself.ip)) {
      myself.ip = link.localHost();
      map.moved(myself);
      courier.learned();
    }
  }

  private static String host(Link link, Header header) {
    return header.ip().isEmpty() ? link.remoteHost() : header.ip();
  }

  /// Begins to get to know the node at an address. Its id is a made-up one until it says its own.
  ///
  /// @param introducesItself whether this node wants to be known there, too
  void meet(String ip, int port, int busPort, boolean introducesItself) {
    for (ClusterNode node : map.nodes()) {
      if (node.is(Flags.HANDSHAKE)
          && node.ip.equals(ip)
          && node.port == port
          && node.busPort == busPort) {
        return;
      }
    }
    int flags = Flags.HANDSHAKE | (introducesItself ? Flags.MEET : 0);
    ClusterNode node = new ClusterNode(newId(random), flags, courier.now());
    node.ip = ip;
    node.port = port;
    node.busPort = busPort;
    map.add(node);
  }

  /// 40 hex digits.
  static String newId(RandomGenerator random) {
    byte[] bytes = new byte[ID_BYTES];
    random.nextBytes(bytes);
    return java.util.HexFormat.of().formatHex(bytes);
  }

  /// At the other end of a link that this node made, there is the node that it was made for; or one whose id is
  /// known from now on.
  private boolean isWhoItShouldBe(Link link, ClusterNode sender, Header header) {
    ClusterNode expected = map.find(link.node());
    if (expected == null) {
      return false;
    }
    if (expected.is(Flags.HANDSHAKE)) {
      if (sender != null) {
        // It is known already, perhaps by an old address.
        updateAddress(sender, link, header);
        links.remove(expected);
        return false;
      }
      map.rename(expected, header.sender());
      link.node(header.sender());
      expected.set(Flags.HANDSHAKE | Flags.MEET, false);
      expected.mayBeStranger = true;
      expected.set(header.flags() & (Flags.PRIMARY | Flags.REPLICA), true);
      expected.pongAt = courier.now();
      expected.pingSentAt = 0;
      courier.learned();
      return true;
    }
    if (!expected.id.equals(header.sender())) {
      links.close(expected);
      if (isReachedByName(expected)) {
        // The DNS record may be outdated, so the next link looks it up again.
        expected.isMisrouted = true;
        return false;
      }
      // Somebody else lives there now.
      expected.set(Flags.NO_ADDRESS, true);
      expected.ip = "";
      expected.port = 0;
      expected.busPort = 0;
      courier.learned();
      return false;
    }
    if (expected.isMisrouted && map.myself.primary == expected) {
      // The replication link has probably reached the wrong node too.
      effects.follow(effects.hostOf(expected), expected.port);
    }
    expected.isMisrouted = false;
    return true;
  }

  private void updateAddress(ClusterNode node, Link link, Header header) {
    String ip = host(link, header);
    if (link != node.link && !ip.isEmpty()) {
      move(node, ip, header.port(), header.busPort());
    }
  }

  private void move(ClusterNode node, String ip, int port, int busPort) {
    if (node.ip.equals(ip) && node.port == port && node.busPort == busPort) {
      return;
    }
    node.ip = ip;
    node.port = port;
    node.busPort = busPort;
    node.set(Flags.NO_ADDRESS, false);
    links.close(node);
    map.moved(node);
    courier.learned();
    if (map.myself.primary == node) {
      effects.follow(effects.hostOf(node), port);
    }
  }

  /// Who it follows.
  private void updateRole(ClusterNode sender, Header header) {
    if (header.primary().isEmpty()) {
      roles.isPrimary(sender);
    } else {
      roles.isReplica(sender, map.find(header.primary()));
    }
  }

  /// What a node has heard of another one.
  ///
  /// @param teller null for a node that wants to be known: it is believed, since somebody told it to come
  private void hear(ClusterNode teller, Gossip gossip) {
    ClusterNode node = map.find(gossip.id());
    boolean fails = (gossip.flags() & FAILS) != 0;
    boolean hasAddress = (gossip.flags() & Flags.NO_ADDRESS) == 0;
    if (node == null) {
      if (teller != null
          && hasAddress
          && !isHere(gossip)
          && !map.isForgotten(gossip.id(), courier.now())) {
        learn(gossip);
      }
      return;
    }
    if (node == map.myself) {
      return;
    }
    long pongAt = gossip.pongReceived() * 1000;
    if (!fails
        && node.pingSentAt == 0
        && failover.detector.reports(node) == 0
        && pongAt <= courier.now() + CLOCKS_DIFFER_MAX) {
      node.pongAt = Math.max(node.pongAt, pongAt);
    }
    if (node.is(FAILS) && hasAddress && !fails) {
      move(node, gossip.ip(), gossip.port(), gossip.busPort());
    }
  }

  /// Whether it's about this node, which had another id before CLUSTER RESET HARD.
  private boolean isHere(Gossip gossip) {
    return gossip.ip().equals(map.myself.ip) && gossip.busPort() == map.myself.busPort;
  }

  private void learn(Gossip gossip) {
    int known = Flags.PRIMARY | Flags.REPLICA | Flags.SUSPECTED | Flags.FAILED | Flags.NO_FAILOVER;
    ClusterNode node = new ClusterNode(gossip.id(), gossip.flags() & known, courier.now());
    node.ip = gossip.ip();
    node.port = gossip.port();
    node.busPort = gossip.busPort();
    node.failedAt = node.is(Flags.FAILED) ? courier.now() : 0;
    map.add(node);
    courier.learned();
  }
}
