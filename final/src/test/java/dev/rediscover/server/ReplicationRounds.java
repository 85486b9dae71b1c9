package dev.rediscover.server;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.ServerProcess;
import dev.rediscover.server.testing.faults.MemberAudit;
import dev.rediscover.server.testing.faults.MemberReader;
import dev.rediscover.server.testing.faults.MixedWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// The replication fault test: injects one fault per round into a primary with two replicas while a
/// [MixedWorkload] writes, and then checks all three servers with [MemberAudit].
///
/// The servers use `appendfsync always`, so every acknowledged write must survive, unless a replica
/// replaces a lost primary. In such a round only the writes that WAIT confirmed must survive.
///
/// ```
/// ./course lab replication-rounds 50
/// ```
///
/// Thread: one, besides its clients'.
final class ReplicationRounds implements AutoCloseable {
  /// The fault of a round.
  enum Fault {
    /// The replicas reconnect and resynchronize from the backlog.
    LINKS_CLOSED,
    /// A frozen replica falls behind the backlog, so it needs a full resynchronization.
    BACKLOG_OVERRUN,
    REPLICA_KILLED,
    /// The primary restarts from its AOF.
    PRIMARY_KILLED,
    /// The FAILOVER command.
    FAILOVER,
    /// The primary is killed, a replica is promoted, and the old primary returns as a replica.
    PRIMARY_LOST
  }

  private static final int NODES = 3;
  private static final int WRITES = 100;
  private static final String HOST = "127.0.0.1";

  private final Path folder;
  private final SplittableRandom random;
  private final List<Integer> ports =
      IntStream.range(0, NODES).map(_ -> FreePorts.next()).boxed().toList();
  private final List<String> addresses = ports.stream().map(port -> HOST + ":" + port).toList();
  private final ServerProcess[] nodes = new ServerProcess[NODES];
  private final MemberAudit audit = new MemberAudit("audit:");
  private int primary;

  ReplicationRounds(Path folder, long seed) throws IOException {
    this.folder = folder;
    this.random = new SplittableRandom(seed);
    for (int node = 0; node < NODES; node++) {
      start(node);
    }
  }

  private void start(int node) throws IOException {
    String settings =
        "--appendonly yes --appendfsync always --enable-debug-command yes"
            + " --repl-diskless-sync-delay 0 --repl-backlog-size 256kb";
    var flags = new ArrayList<>(List.of(settings.split(" ")));
    flags.addAll(List.of("--bind", HOST, "--port", "" + ports.get(node)));
    flags.addAll(List.of("--dir", Files.createDirectories(folder.resolve("" + node)).toString()));
    flags.addAll(List.of("--logfile", folder.resolve(node + ".log").toString()));
    if (node != primary) {
      flags.addAll(List.of("--replicaof", HOST + " " + ports.get(primary)));
    }
    nodes[node] = ServerProcess.start(flags.toArray(String[]::new));
  }

  /// Runs one round, and returns the number of acknowledged writes.
  ///
  /// @throws AssertionError if a check fails or the servers do not recover
  int round(Fault fault) throws IOException {
    awaitReplicas();
    int confirmations = fault == Fault.PRIMARY_LOST ? NODES - 1 : 0;
    try (var workload = audit.startRound(addresses, random.nextLong(), confirmations)) {
      workload.awaitWrites(random.nextInt(WRITES / 2, WRITES));
      inject(fault, (primary + random.nextInt(1, NODES)) % NODES, workload);
      awaitReplicas();
      workload.awaitWrites(WRITES);
      audit.check(workload, addresses);
      return workload.acknowledged();
    }
  }

  private void inject(Fault fault, int replica, MixedWorkload workload) throws IOException {
    switch (fault) {
      case LINKS_CLOSED -> command(primary, "CLIENT", "KILL", "TYPE", "replica");
      case BACKLOG_OVERRUN -> {
        nodes[replica].signal("STOP");
        command(primary, "CLIENT", "KILL", "TYPE", "replica");
        command(primary, "SET", "large", "x".repeat(600_000));
        workload.awaitWrites(WRITES);
        nodes[replica].signal("CONT");
      }
      case REPLICA_KILLED -> {
        nodes[replica].close();
        start(replica);
      }
      case PRIMARY_KILLED -> {
        nodes[primary].close();
        start(primary);
      }
      case FAILOVER -> {
        command(primary, "FAILOVER", "TO", HOST, "" + ports.get(replica));
        awaitInfo(replica, "role:master");
        awaitInfo(primary, "master_failover_state:no-failover");
        follow(replica);
      }
      case PRIMARY_LOST -> {
        int old = primary;
        nodes[old].close();
        command(replica, "REPLICAOF", "NO", "ONE");
        follow(replica);
        start(old);
      }
    }
  }

  /// Points the replica that took no part in a change of roles at the new primary.
  private void follow(int newPrimary) {
    int third = 0 + 1 + 2 - primary - newPrimary;
    primary = newPrimary;
    command(third, "REPLICAOF", HOST, "" + ports.get(primary));
  }

  private void awaitReplicas() {
    for (int node = 0; node < NODES; node++) {
      awaitInfo(node, node == primary ? "connected_slaves:2" : "master_link_status:up");
    }
  }

  private void awaitInfo(int node, String line) {
    try (var reader = new MemberReader(addresses.get(node))) {
      Poll.eventually(
          "node " + node + " reports " + line,
          () -> reader.read("INFO", "replication").getFirst().contains(line));
    }
  }

  /// Sends a command that must succeed.
  private void command(int node, String... words) {
    try (Wire wire = Wire.to(addresses.get(node)).patience(Duration.ofMinutes(1))) {
      RespValues.of(wire.ask(words));
    }
  }

  @Override
  public void close() {
    for (ServerProcess node : nodes) {
      node.close();
    }
  }

  /// @param arguments the number of rounds, and optionally a seed
  public static void main(String... arguments) throws IOException {
    long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
    Path folder = Files.createTempDirectory("replication-rounds");
    System.out.println("seed " + seed + ", logs in " + folder);
    var random = new SplittableRandom(seed);
    try (var rounds = new ReplicationRounds(folder, random.nextLong())) {
      for (int i = 1; i <= Integer.parseInt(arguments[0]); i++) {
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        System.out.print("round " + i + ", " + fault + ": ");
        System.out.println(rounds.round(fault) + " acknowledged writes on every member");
      }
    }
    FileTrees.empty(folder);
    Files.delete(folder);
    System.out.println("PASSED: no write was lost, and all members have the same data.");
  }
}
