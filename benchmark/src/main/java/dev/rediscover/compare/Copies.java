package dev.rediscover.compare;

import static dev.rediscover.compare.FreePorts.MEMBERS;
import static dev.rediscover.compare.FreePorts.OTHER_PORT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Servers that keep several copies of what clients write.
///
/// @param name for the table
/// @param processes end with it
/// @param startSeconds from the start of the first process to the first acknowledged write
record Copies(
    String name,
    WriteLoad.Opening clients,
    List<Process> processes,
    Children children,
    double startSeconds)
    implements AutoCloseable {
  private static final long START_NANOS_MAX = 300_000_000_000L;
  private static final int POLL_MILLIS = 25;
  private static final int GRACE_SECONDS = 15;

  /// The election timeout of a Raft group.
  enum Elections {
    /// The server's default.
    DEFAULT,
    /// Five seconds, so that the leader stays however busy the machine is.
    RARE
  }

  /// Three of ours that agree on every write.
  static Copies agreeing(Lab lab, Elections elections) throws IOException, InterruptedException {
    int port = FreePorts.first();
    Contestant all = lab.ours().set("raft", "" + MEMBERS).set("admin-port", "0").set("dir", ".");
    if (elections == Elections.RARE) {
      all = all.set("raft-election-timeout", "5000");
    }
    long begun = System.nanoTime();
    Process process = start(lab, all.commandFor(port));
    return await(
        "Raft: " + MEMBERS + " Rediscover nodes, each write persisted on 2",
        lab,
        List.of(process),
        begun,
        () -> {
          int leader;
          try (Connection connection = new Connection(port)) {
            String address = String.valueOf(connection.call("RAFT", "LEADER"));
            leader = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
          }
          return () -> new RedisWriter(leader, false);
        });
  }

  /// A primary of ours with a replica that has each write in memory.
  static Copies waiting(Lab lab) throws IOException, InterruptedException {
    int port = FreePorts.first();
    long begun = System.nanoTime();
    Process primary = start(lab, lab.ours().commandFor(port));
    Contestant copy = lab.ours().set("replicaof", "127.0.0.1 " + port);
    Process replica = start(lab, copy.commandFor(port + 1));
    return await(
        "WAIT 1: a Rediscover primary and replica, each write in memory on both",
        lab,
        List.of(primary, replica),
        begun,
        () -> () -> new RedisWriter(port, true));
  }

  /// Three members of etcd.
  static Copies etcd(Lab lab, Elections elections) throws IOException, InterruptedException {
    int port = FreePorts.first();
    List<String> all = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      all.add("m" + i + "=http://127.0.0.1:" + (port + OTHER_PORT + i));
    }
    long begun = System.nanoTime();
    List<Process> members = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      String clients = "http://127.0.0.1:" + (port + i);
      String peers = "http://127.0.0.1:" + (port + OTHER_PORT + i);
      List<String> command =
          new ArrayList<>(
              List.of(
                  "etcd",
                  "--name=m" + i,
                  "--data-dir=data",
                  "--listen-client-urls=" + clients,
                  "--advertise-client-urls=" + clients,
                  "--listen-peer-urls=" + peers,
                  "--initial-advertise-peer-urls=" + peers,
                  "--initial-cluster=" + String.join(",", all),
                  "--log-level=error"));
      if (elections == Elections.RARE) {
        command.addAll(List.of("--heartbeat-interval=500", "--election-timeout=5000"));
      }
      members.add(start(lab, command));
    }
    return await(
        "etcd: 3 members, each write persisted on 2",
        lab,
        members,
        begun,
        () -> () -> new EtcdWriter(EtcdWriter.leader(port, MEMBERS)));
  }

  private static Process start(Lab lab, List<String> command) throws IOException {
    Path home = lab.newFolder();
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("output.txt").toFile());
    builder.environment().putAll(Map.of("REDISCOVER_PREPARED", "yes"));
    return lab.children().start(builder);
  }

  private interface Finding {
    WriteLoad.Opening find() throws IOException;
  }

  /// Waits until a client can write.
  private static Copies await(
      String name, Lab lab, List<Process> processes, long begun, Finding finding)
      throws IOException, InterruptedException {
    long end = begun + START_NANOS_MAX;
    while (true) {
      try {
        WriteLoad.Opening found = finding.find();
        try (WriteLoad.Writer writer = found.open()) {
          writer.write("key", "value");
        }
        return new Copies(
            name, found, processes, lab.children(), (System.nanoTime() - begun) / 1e9);
      } catch (IOException | RuntimeException notYet) {
        if (System.nanoTime() > end || lab.children().areEnding()) {
          processes.forEach(process -> lab.children().end(process, GRACE_SECONDS));
          throw new CannotCompare(name + ": does not serve writes. " + notYet.getMessage());
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  /// CPU time that all servers have taken.
  long cpuNanos() {
    return processes.stream()
        .flatMap(process -> Stream.concat(Stream.of(process.toHandle()), process.descendants()))
        .mapToLong(process -> new CpuClock(process).now().total())
        .sum();
  }

  @Override
  public void close() {
    processes.forEach(process -> children.end(process, GRACE_SECONDS));
  }
}
