package dev.rediscover.raftkv;

import dev.rediscover.project.raft.host.HostOptions;
import dev.rediscover.project.raft.host.RaftHost;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// One process of `./course serve --own-raft`. It reports to that command on standard output, and
/// ends when standard input does, so it cannot outlive the command.
@NullMarked
public final class KeyValueNode {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int ENTRIES_PER_SNAPSHOT = 100;

  /// The log stores these addresses. They are placeholders, so that ports can change between runs.
  private static final String MEMBERS = "n1=node:1,n2=node:2,n3=node:3";

  private final PrintStream reports = System.out;
  private final StepWatchdog watchdog = new StepWatchdog(this::stop);
  private final KeyValueMachine data = new KeyValueMachine();
  private final ReadForwarder reads = new ReadForwarder(data);
  private final Set<String> solved;

  private KeyValueNode(Set<String> solved) {
    this.solved = solved;
  }

  /// Takes the node's ID, its directory, its client port, the Raft ports of all three nodes, and
  /// the IDs of the optional exercises to run.
  public static void main(String[] arguments) throws InterruptedException {
    var node = new KeyValueNode(Stream.of(arguments).skip(6).collect(Collectors.toSet()));
    // Debug prints belong in the log file.
    System.setOut(System.err);
    Thread.ofPlatform().start(KeyValueNode::haltAtEndOfInput);
    List<Integer> ports = Stream.of(arguments).skip(2).limit(4).map(Integer::valueOf).toList();
    try {
      node.run(
          options(Integer.parseInt(arguments[0]), Path.of(arguments[1]), ports.subList(1, 4)),
          ports.getFirst());
    } catch (IOException | RuntimeException e) {
      e.printStackTrace();
      node.stop("cannot start: " + (e instanceof IOException ? e.getMessage() : e));
    }
  }

  private static HostOptions options(int id, Path directory, List<Integer> raftPorts) {
    var address = new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), raftPorts.get(id));
    return new HostOptions(
        "n" + (id + 1),
        address,
        MEMBERS,
        directory,
        ENTRIES_PER_SNAPSHOT,
        member ->
            LOOPBACK + ":" + raftPorts.get(Integer.parseInt(member.replace("node:", "")) - 1));
  }

  private void run(HostOptions options, int port) throws IOException, InterruptedException {
    var listener = new ServerSocket();
    listener.bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), port));
    var host =
        new RaftHost(
            options,
            new OptionalSessions(data),
            env -> watchdog.watch(new ExtendedRaft(env, solved, reads)));
    Thread.ofPlatform().start(() -> acceptClients(listener, host));
    reports.println("is up");
    long reportedTerm = 0;
    while (true) {
      long term = host.term();
      if (host.isLeader() && term > reportedTerm) {
        reportedTerm = term;
        reports.println("leads term " + term);
      }
      watchdog.check();
      Thread.sleep(StepWatchdog.CHECK_INTERVAL_MILLIS);
    }
  }

  private void acceptClients(ServerSocket listener, RaftHost host) {
    try {
      while (true) {
        Socket socket = listener.accept();
        Thread.startVirtualThread(() -> new KeyValueConnection(host, reads, solved).serve(socket));
      }
    } catch (IOException e) {
      stop("cannot accept a client: " + e.getMessage());
    }
  }

  private void stop(String reason) {
    reports.println(reason);
    Runtime.getRuntime().halt(1);
  }

  private static void haltAtEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // A broken pipe also means that the command has ended.
    }
    Runtime.getRuntime().halt(0);
  }
}
