package dev.rediscover.cluster;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.cluster.BusMessage.Header;
import dev.rediscover.lessons.Check;
import dev.rediscover.sharding.SlotSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// Runs one node's [FailoverProtocol] in a [SmallCluster], one handler at a time, and records the
/// effects of the last handler. Times count from [#START].
final class FailoverFixture extends SmallCluster {
  /// The time between two runs of a node's timers.
  static final int TICK = 100;

  final Handover handover = new Handover(courier, this);
  final FailoverProtocol protocol;

  /// What the test has done so far.
  final List<String> story = new ArrayList<>();

  /// Changes of the replication link, and deleted keys.
  final List<String> dataEffects = new ArrayList<>();

  /// The header of the last PONG.
  Header lastPong;

  /// The epoch of the last vote request.
  long requestEpoch;

  /// The currentEpoch in `nodes.conf`.
  long savedEpoch;

  boolean isSaved;
  long replicationOffset;

  private final Map<String, List<String>> receivers = new LinkedHashMap<>();

  FailoverFixture(char myself) {
    map.be(node(myself));
    var roles = new Roles(map, courier, handover, this);
    var random = new SplittableRandom(1);
    protocol =
        new FailoverProtocol(
            new AbstractFailover.Context(map, courier, handover, roles, this, random));
    story.add("this node is " + myself + "; primaries a to e have ten slots each, r replicates b");
  }

  /// The replica `r`, whose primary was marked FAIL five seconds ago.
  static FailoverFixture candidate() {
    var fixture = new FailoverFixture('r');
    fixture.failed('b', -5000);
    return fixture;
  }

  Check check(String rule) {
    return rule(rule).did(story.toArray(String[]::new));
  }

  /// Calls a handler or changes the node's state, and then saves and sends as the server does.
  void run(String description, Runnable action) {
    story.add(description);
    receivers.clear();
    dataEffects.clear();
    isSaved = false;
    action.run();
    courier.end();
  }

  // The node's state and settings.

  void clock(long millis) {
    story.add("the time is " + millis + " ms");
    at(START + millis);
  }

  long time() {
    return courier.now() - START;
  }

  void nodeTimeout(int millis) {
    run("the node timeout is " + millis + " ms", () -> courier.settings(settings(millis)));
  }

  void configure(boolean noFailover, boolean replicaMigration) {
    var settings =
        new MembershipSettings(TIMEOUT, false, noFailover, 0, 0, 1, replicaMigration, "", 1, 2, "");
    run(
        "cluster-replica-no-failover is "
            + noFailover
            + ", cluster-allow-replica-migration is "
            + replicaMigration,
        () -> courier.settings(settings));
  }

  void suspected(char name) {
    run(name + " is marked PFAIL", () -> node(name).set(Flags.SUSPECTED, true));
  }

  void failed(char name, long millis) {
    run(name + " was marked FAIL at " + millis + " ms", () -> node(name).set(Flags.FAILED, true));
    node(name).failedAt = START + millis;
  }

  void recovered(char name) {
    run(name + " is no longer marked FAIL", () -> node(name).set(Flags.FAILED, false));
  }

  void owns(char name, int first, int last) {
    run(
        name + " owns slots " + first + " to " + last,
        () -> SlotSet.of(first, last).forEach(slot -> map.give(slot, node(name))));
  }

  void replica(char name, char primary, long offset) {
    var replica = new ClusterNode(id(name), Flags.REPLICA, START);
    replica.link = Link.accepted(START, "", "");
    replica.offset = offset;
    replica.follow(node(primary));
    run(name + " replicates " + primary + " at offset " + offset, () -> map.add(replica));
  }

  void ownOffset(long offset) {
    run("this node's replication offset is " + offset, () -> replicationOffset = offset);
  }

  void manualFailover() {
    run("an operator sends CLUSTER FAILOVER FORCE", () -> handover.begin(true));
  }

  void ping(char name) {
    run("this node sends " + name + " a PING", () -> node(name).pingSentAt = courier.now());
  }

  // The handlers.

  void fail(char name) {
    run("onFail(" + name + ")", () -> protocol.onFail(node(name)));
  }

  void gossip(char sender, char name, boolean isFailing) {
    run(
        "onGossip: " + sender + " says that " + name + " is " + (isFailing ? "failing" : "healthy"),
        () -> protocol.onGossip(node(sender), node(name), isFailing));
  }

  void checkPingTimeout(char name) {
    run("checkPingTimeout(" + name + ")", () -> protocol.checkPingTimeout(node(name)));
  }

  void pong(char name) {
    run("onPong(" + name + ")", () -> protocol.onPong(node(name)));
  }

  void scheduleElection() {
    run("scheduleElection()", protocol::scheduleElection);
  }

  void startElection() {
    run("startElection()", protocol::startElection);
  }

  void electionTick() {
    run("onElectionTick()", protocol::onElectionTick);
  }

  /// Ticks from now until `limit`, and returns true at the first tick that asks for votes.
  boolean tickUntilRequest(long limit) {
    long from = time();
    while (true) {
      String ticks = "onElectionTick() every " + TICK + " ms, from " + from + " to " + time();
      run(ticks + " ms", protocol::onElectionTick);
      boolean hasAsked = messages().stream().anyMatch(m -> m.startsWith("FAILOVER_AUTH_REQUEST"));
      if (hasAsked || time() >= limit) {
        return hasAsked;
      }
      story.removeLast();
      at(START + Math.min(time() + TICK, limit));
    }
  }

  /// A request from `r`. As in the server, its epoch raises `currentEpoch` before the handler runs.
  void authRequest(long epoch, long configEpoch) {
    Header request = request(epoch, configEpoch);
    map.currentEpoch = Math.max(map.currentEpoch, epoch);
    run(
        "onFailoverAuthRequest: r asks in epoch " + epoch + ", with configEpoch " + configEpoch,
        () -> protocol.onFailoverAuthRequest(node('r'), request));
  }

  void authAck(char voter, long epoch) {
    map.currentEpoch = Math.max(map.currentEpoch, epoch);
    run(
        "onFailoverAuthAck: " + voter + " votes in epoch " + epoch,
        () -> protocol.onFailoverAuthAck(node(voter), epoch));
  }

  /// A heartbeat, which has already updated the claimant's role and configEpoch.
  void claim(char name, long configEpoch, int first, int last) {
    ClusterNode claimant = node(name);
    claimant.follow(null);
    claimant.flags = Flags.PRIMARY;
    claimant.configEpoch = Math.max(claimant.configEpoch, configEpoch);
    run(
        "onSlotClaim: " + name + " claims " + slots(first, last, configEpoch),
        () -> protocol.applyClaim(claimant, configEpoch, SlotSet.of(first, last)));
  }

  void advertise(char name, long configEpoch, int first, int last) {
    run(
        "correctStaleClaim: " + name + " advertises " + slots(first, last, configEpoch),
        () -> protocol.correctStaleClaim(node(name), configEpoch, SlotSet.of(first, last)));
  }

  void update(char name, long configEpoch, int first, int last) {
    run(
        "onUpdate: " + name + " owns " + slots(first, last, configEpoch),
        () -> protocol.onUpdate(node(name), configEpoch, SlotSet.of(first, last)));
  }

  private static String slots(int first, int last, long configEpoch) {
    return "slots " + first + " to " + last + " with configEpoch " + configEpoch;
  }

  // The results.

  String health(char name) {
    ClusterNode node = node(name);
    return node.isFail() ? "FAIL" : node.isPfail() ? "PFAIL" : "healthy";
  }

  String role(char name) {
    ClusterNode node = node(name);
    return node.isReplica()
        ? "replica of " + (node.primary == null ? "an unknown node" : name(node.primary.id))
        : "primary of " + describe(node.slots) + " with configEpoch " + node.configEpoch;
  }

  static String describe(SlotSet slots) {
    var ranges = new ArrayList<String>();
    slots.forEachRange((first, last) -> ranges.add(first + "-" + last));
    return ranges.isEmpty() ? "no slots" : String.join(",", ranges);
  }

  /// The messages of the last handler, such as `FAIL b to all`.
  List<String> messages() {
    var lines = new ArrayList<String>();
    receivers.forEach((message, to) ->
        lines.add(message + " to " + (to.size() == map.size() - 1 ? "all" : String.join(" ", to))));
    return lines;
  }

  /// An extra heartbeat does no harm, so most checks ignore it.
  List<String> messagesExceptPongs() {
    return messages().stream().filter(message -> !message.startsWith("PONG")).toList();
  }

  /// The nodes to which the last handler sent a PONG.
  List<String> pongReceivers() {
    return receivers.getOrDefault("PONG", List.of()).stream().distinct().toList();
  }

  private static String name(String id) {
    return id.substring(0, 1);
  }

  private static String describe(BusMessage message) {
    String epoch = "epoch " + message.header().currentEpoch();
    String forced = (message.header().marks() & BusMessage.FORCED) == 0 ? "" : ", forced";
    return switch (message.body()) {
      case BusMessage.Hello hello -> hello.kind().name();
      case BusMessage.Fail(String id) -> "FAIL " + name(id);
      case BusMessage.VoteRequest() -> "FAILOVER_AUTH_REQUEST (" + epoch + forced + ")";
      case BusMessage.Vote() -> "FAILOVER_AUTH_ACK (" + epoch + ")";
      case BusMessage.Update update -> "UPDATE about " + name(update.node());
      default -> message.body().toString();
    };
  }

  @Override
  public void send(Link link, BusMessage message) {
    switch (message.body()) {
      case BusMessage.Hello _ -> lastPong = message.header();
      case BusMessage.VoteRequest() -> requestEpoch = message.header().currentEpoch();
      default -> {}
    }
    List<String> to = receivers.computeIfAbsent(describe(message), _ -> new ArrayList<>());
    map.nodes().stream().filter(node -> node.link == link).forEach(node -> to.add(name(node.id)));
  }

  @Override
  public void save(String nodes) {
    isSaved = true;
    savedEpoch = map.currentEpoch;
  }

  @Override
  public String hostOf(ClusterNode node) {
    return name(node.id);
  }

  @Override
  public void follow(String host, int port) {
    dataEffects.add("replicate " + host);
  }

  @Override
  public void lead() {
    dataEffects.add("stop replicating");
  }

  @Override
  public void deleteKeys(SlotSet slots) {
    dataEffects.add("delete the keys of " + describe(slots));
  }

  @Override
  public long offset() {
    return replicationOffset;
  }
}
