package dev.rediscover.cluster;

import dev.rediscover.resp.RespError;
import dev.rediscover.sharding.SlotTable;
import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.SimulatedDisk;
import dev.rediscover.simulator.SimulatedFile;
import dev.rediscover.simulator.Time;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/// A [Membership] in the simulator.
final class ClusterMachine extends NoEffects implements Machine {
  /// Half of them are primaries.
  static final int FOUNDERS = 6;

  /// Nodes 0 to 2 start as the primaries, with a third of the slots each.
  static final int PRIMARIES = 3;

  private static final String FILE = "nodes.conf";
  private static final int TICK = 0;

  /// The simulator's clock begins at 0, which means never in a map.
  private static final long FIRST_MILLIS = 1_000_000;

  private final SimulatedDisk disk;
  private final ObjLongConsumer<String> won;
  private final Membership membership;
  private final SlotTable table = new SlotTable();
  private final Map<Integer, Link> links = new HashMap<>();
  private final Map<Link, Integer> connections = new HashMap<>();
  private final long offset;
  private final Map<Long, Set<String>> votesByEpoch = new TreeMap<>();
  private Effects effects;
  private boolean follows;

  /// Whoever leaves for good is a primary again, and has won nothing.
  private boolean isLeaving;

  ClusterMachine(Boot boot, ObjLongConsumer<String> won) throws IOException {
    this(
        boot,
        won,
        List.of(0, 1, 2, 0, 1, 2),
        boot.parameters().pick("node timeout ms", 300, 2000),
        1);
  }

  /// @param shards for each founding node, the primary of its shard
  /// @param timeout the node timeout in milliseconds
  /// @param offset this node's replication offset
  ClusterMachine(
      Boot boot, ObjLongConsumer<String> won, List<Integer> shards, int timeout, long offset)
      throws IOException {
    disk = boot.disk();
    this.won = won;
    this.offset = offset;
    String nodes =
        disk.exists(FILE)
            ? new String(disk.bytes(FILE), StandardCharsets.UTF_8)
            : firstMap(boot.node(), shards);
    var settings =
        new MembershipSettings(
            timeout,
            true,
            false,
            0,
            1000,
            1,
            true,
            "10.0.0." + boot.node(),
            1,
            boot.node() + 1,
            "");
    membership = new Membership(FIRST_MILLIS, nodes, table, settings, this, boot.random());
  }

  /// As if an operator had made the cluster. Whoever isn't one of the founders knows nobody.
  private static String firstMap(int self, List<Integer> shards) {
    if (self >= shards.size()) {
      return "";
    }
    StringBuilder map = new StringBuilder();
    for (int node = 0; node < shards.size(); node++) {
      boolean isPrimary = node < PRIMARIES;
      int part = shards.get(node);
      map.append(id(node)).append(String.format(Locale.ROOT, " 10.0.0.%d:1@%d ", node, node + 1));
      map.append(node == self ? "myself," : "").append(isPrimary ? "master - " : "slave ");
      map.append(isPrimary ? "" : id(part) + " ").append("0 0 ").append(part + 1);
      map.append(" connected");
      if (isPrimary) {
        map.append(
            String.format(Locale.ROOT, " %d-%d", 16_384 * part / 3, 16_384 * (part + 1) / 3 - 1));
      }
      map.append('\n');
    }
    return map.append("vars currentEpoch 3 lastVoteEpoch 0\n").toString();
  }

  static String id(int node) {
    return Integer.toString(node).repeat(40);
  }

  ClusterMap map() {
    return membership.map();
  }

  boolean isServing() {
    return table.isServing();
  }

  long epoch() {
    return map().myself().configEpoch();
  }

  boolean ownsSlots() {
    return map().myself().votes();
  }

  boolean shares(ClusterMachine other) {
    boolean[] shares = new boolean[1];
    map()
        .myself()
        .slots()
        .forEachRange((first, last) -> shares[0] |= other.map().myself().slots().has(first));
    return shares[0];
  }

  @Override
  public void step(long time, Event event, Effects to) throws IOException {
    effects = to;
    long now = FIRST_MILLIS + time / Time.MILLISECOND;
    try {
      switch (event) {
        case Event.Started() -> to.timer(TICK, 1);
        case Event.Timer(int id) -> {
          to.timer(TICK, 100 * Time.MILLISECOND);
          membership.tick(now);
        }
        case Event.Opened(int connection, int peer, boolean isMine) ->
            opened(now, connection, peer, isMine);
        case Event.Received(int connection, Object content) -> {
          Link link = links.get(connection);
          if (link != null) {
            recordVote((BusMessage) content);
            membership.received(now, link, (BusMessage) content);
          }
        }
        case Event.Request(long id, Object order) -> to.reply(id, obey(now, (Order) order));
        case Event.Closed(int connection) -> {
          Link link = links.remove(connection);
          if (link != null) {
            connections.remove(link);
            membership.linkDown(now, link);
          }
        }
        default -> {}
      }
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
  }

  private void recordVote(BusMessage message) {
    BusMessage.Header header = message.header();
    if (message.body() instanceof BusMessage.Vote && header.primary().isEmpty()) {
      votesByEpoch
          .computeIfAbsent(header.currentEpoch(), _ -> new HashSet<>())
          .add(header.sender());
    }
  }

  /// The primaries whose votes have reached this process, whether or not the protocol counted them.
  Map<Long, Set<String>> votesByEpoch() {
    return votesByEpoch;
  }

  @Override
  public String timerName(int id) {
    return "tick";
  }

  private Object obey(long now, Order order) {
    try {
      switch (order) {
        case Order.Meet(int node) ->
            membership.operate(now, it -> it.meet("10.0.0." + node, 1, node + 1));
        case Order.Copy(int founder) ->
            membership.operate(now, it -> it.replicate(id(founder), true));
        case Order.Forget(String id) -> membership.operate(now, it -> it.forget(id));
        case Order.Leave() -> {
          String id = map().myself().id();
          if (map().myself().slots().isEmpty()) {
            isLeaving = true;
            membership.operate(now, it -> it.reset(true));
            isLeaving = false;
            return id;
          }
        }
      }
    } catch (RespError notNow) {
      return notNow.getMessage();
    }
    return null;
  }

  private void opened(long now, int connection, int peer, boolean isMine) {
    if (isMine) {
      Link link = links.get(connection);
      if (link != null) {
        membership.linkUp(now, link);
      }
    } else {
      Link link = Link.accepted(now, "10.0.0." + peer, "");
      links.put(connection, link);
      connections.put(link, connection);
    }
  }

  @Override
  public void connect(Link link, String host, int port) {
    int connection = effects.connect(port - 1);
    links.put(connection, link);
    connections.put(link, connection);
  }

  @Override
  public void send(Link link, BusMessage message) {
    Integer connection = connections.get(link);
    if (connection != null) {
      effects.write(connection, message);
    }
  }

  @Override
  public void close(Link link) {
    Integer connection = connections.remove(link);
    if (connection != null) {
      links.remove(connection);
      effects.close(connection);
    }
  }

  @Override
  public void save(String nodes) {
    try {
      if (disk.exists("new")) {
        disk.delete("new");
      }
      SimulatedFile file = disk.create("new");
      file.append(nodes.getBytes(StandardCharsets.UTF_8));
      file.sync();
      disk.rename("new", FILE);
      disk.syncDirectory();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void follow(String host, int port) {
    follows = true;
  }

  @Override
  public void lead() {
    follows = false;
    if (!isLeaving) {
      won.accept(map().myself().id(), epoch());
    }
  }

  @Override
  public boolean follows() {
    return follows;
  }

  @Override
  public long offset() {
    return offset;
  }
}
