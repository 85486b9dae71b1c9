package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.connection.Client;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.ServerInternals;
import dev.rediscover.server.cluster.ClusterClientState;
import dev.rediscover.server.raft.gate.Forwarder;
import dev.rediscover.server.raft.gate.RaftGate;
import dev.rediscover.server.raft.gate.ReadIndexBarrier;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Follower reads on one server, while the test plays the Raft log and the clock.
class ReadIndexBarrierTest {
  private static final long ELECTION_TIMEOUT = 1_000;
  private static final String LEADER = "leader.invalid:6379";
  private static final String VALUE = "$1\r\nv\r\n";

  @RegisterExtension final RunningServer server = new RunningServer();

  private final List<CompletableFuture<Void>> requests = new CopyOnWriteArrayList<>();
  private final AtomicLong now = new AtomicLong();
  private final AtomicBoolean isWithinBound = new AtomicBoolean(true);
  @AutoClose private Wire wire;
  private RaftGate gate;

  private static final class NoForwarding implements Forwarder {
    @Override
    public void forward(Client client) {
      throw new AssertionError("raft-forward is off");
    }

    @Override
    public void onLeaderChange() {}
  }

  @BeforeEach
  void becomeFollower() {
    wire = server.connect().patience(Duration.ofSeconds(WaitLimit.seconds()));
    wire.ask("SET", "k", "v");
    server.runOnEngine(() -> {
      ServerInternals parts = server.node();
      var barrier = new ReadIndexBarrier(parts.loop, this::request, now::get, ELECTION_TIMEOUT);
      gate =
          new RaftGate(
              parts.config.raftClients,
              barrier,
              new NoForwarding(),
              parts.tracking,
              parts.loading::isOn,
              isWithinBound::get,
              () -> {});
      parts.featureGate.install(gate);
    });
    setReadOnly(true);
    setLeader(LEADER);
  }

  private CompletableFuture<Void> request() {
    requests.add(new CompletableFuture<>());
    return requests.getLast();
  }

  private void setReadOnly(boolean readOnly) {
    server.runOnEngine(() ->
        server
            .node()
            .clients
            .all()
            .forEach(client -> ClusterClientState.setReadOnly(client, readOnly)));
  }

  private void setLeader(String leader) {
    server.runOnEngine(() -> gate.setLeader(leader));
  }

  private CompletableFuture<Void> awaitRequest(int number) {
    server.await("ReadIndex request " + number, () -> requests.size() >= number);
    return requests.get(number - 1);
  }

  @Test
  void pipeline_sharesOneRequest_andKeepsItsOrder() {
    wire.send("GET k\r\nECHO a\r\nDBSIZE\r\n".repeat(100));
    CompletableFuture<Void> request = awaitRequest(1);
    assertThat(wire.isSilent()).isTrue();
    request.complete(null);
    for (int i = 0; i < 100; i++) {
      assertThat(wire.reply() + wire.reply() + wire.reply()).isEqualTo(VALUE + "$1\r\na\r\n:1\r\n");
    }
    assertThat(requests).hasSize(1);
  }

  @Test
  void readsThatArriveDuringARequest_needTheNextOne_andShareIt(Wire second, Wire third) {
    wire.sendCommand("GET", "k");
    CompletableFuture<Void> first = awaitRequest(1);
    wire.sendCommand("GET", "k");
    second.sendCommand("DBSIZE");
    third.sendCommand("DBSIZE");
    server.awaitHeld(3);
    first.complete(null);
    assertThat(wire.reply()).isEqualTo(VALUE);
    server.awaitHeld(3);
    assertThat(List.of(wire, second, third)).allMatch(Wire::isSilent);
    awaitRequest(2).complete(null);
    assertThat(second.reply() + third.reply()).isEqualTo(":1\r\n:1\r\n");
    awaitRequest(3).complete(null);
    assertThat(wire.reply()).isEqualTo(VALUE);
  }

  @Test
  void failedOrOutdatedRequest_isRepeated() {
    wire.sendCommand("GET", "k");
    awaitRequest(1).completeExceptionally(new IOException("no answer"));
    now.addAndGet(ELECTION_TIMEOUT);
    CompletableFuture<Void> outdated = awaitRequest(2);
    setLeader("other.invalid:6379");
    outdated.complete(null);
    CompletableFuture<Void> current = awaitRequest(3);
    assertThat(wire.isSilent()).isTrue();
    current.complete(null);
    assertThat(wire.reply()).isEqualTo(VALUE);
  }

  @Test
  void followerThatLagsBehindItsLeader_redirects() {
    wire.send("GET k\r\nDBSIZE\r\n");
    assertThat(awaitRequest(1)).isNotDone();
    now.addAndGet(3 * ELECTION_TIMEOUT);
    assertThat(wire.reply()).startsWith("-MOVED ").contains(LEADER);
    assertThat(wire.reply()).startsWith("-TRYAGAIN ");
  }

  @Test
  void withoutALeader_linearizableReadsFail_howeverRecentTheData() {
    setLeader("");
    wire.sendCommand("GET", "k");
    server.awaitHeld(1);
    now.addAndGet(ELECTION_TIMEOUT);
    assertThat(wire.reply()).startsWith("-CLUSTERDOWN");
  }

  @Test
  void withoutALeader_onlyReadOnlyClientsGetStaleData_withinTheBound() {
    wire.ask("CONFIG", "SET", "raft-follower-reads", "stale");
    setLeader("");
    now.addAndGet(ELECTION_TIMEOUT);
    assertThat(wire.ask("GET", "k")).isEqualTo(VALUE);
    isWithinBound.set(false);
    assertThat(wire.ask("GET", "k")).startsWith("-CLUSTERDOWN");
    isWithinBound.set(true);
    setReadOnly(false);
    assertThat(wire.ask("KEYS", "*")).startsWith("-CLUSTERDOWN");
  }

  @Test
  void staleReads_areOptIn() {
    wire.ask("CONFIG", "SET", "raft-follower-reads", "stale");
    assertThat(wire.ask("GET", "k")).isEqualTo(VALUE);
    assertThat(requests).isEmpty();
    isWithinBound.set(false);
    wire.sendCommand("GET", "k");
    awaitRequest(1).complete(null);
    assertThat(wire.reply()).isEqualTo(VALUE);
  }

  @Test
  void memberThatIsElected_servesTheReadsThatWait() {
    wire.sendCommand("GET", "k");
    server.awaitHeld(1);
    setLeader(null);
    assertThat(wire.reply()).isEqualTo(VALUE);
  }

  @Test
  void write_waitsForAShortElection() {
    setLeader("");
    wire.sendCommand("SET", "k", "w");
    server.awaitHeld(1);
    setLeader(LEADER);
    awaitRequest(1).complete(null);
    assertThat(wire.reply()).startsWith("-MOVED ");
  }

  @Test
  void transactionQueuedOnADeposedLeader_isRedirected() {
    setReadOnly(false);
    for (String queued : List.of("GET k", "SET k w", "EVAL \"return 1\" 1 k")) {
      setLeader(null);
      wire.ask("MULTI");
      assertThat(wire.send(queued + "\r\n").reply()).isEqualTo("+QUEUED\r\n");
      setLeader(LEADER);
      int slot = Slots.of(Slice.of("k"));
      assertThat(wire.ask("EXEC")).isEqualTo("-MOVED " + slot + " " + LEADER + "\r\n");
    }
  }

  @Test
  void clientSideCache_isDropped_whenTheLeaderIsLost() {
    wire.ask("HELLO", "3");
    wire.ask("CLIENT", "TRACKING", "ON");
    wire.sendCommand("GET", "k");
    awaitRequest(1).complete(null);
    assertThat(wire.reply()).isEqualTo(VALUE);
    wire.ask("CONFIG", "SET", "raft-follower-reads", "stale");
    setLeader("");
    assertThat(wire.reply()).isEqualTo(">2\r\n$10\r\ninvalidate\r\n_\r\n");
    now.addAndGet(ELECTION_TIMEOUT);
    assertThat(wire.ask("GET", "k")).startsWith("-CLUSTERDOWN");
  }
}
