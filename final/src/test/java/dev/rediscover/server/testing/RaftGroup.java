package dev.rediscover.server.testing;

import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.raft.shards.ShardSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Servers that agree on every write, in this JVM.
///
/// Thread: the test's.
public final class RaftGroup implements AutoCloseable {
  /// The election timeout for a test whose leader must not change on a busy machine. It is not the
  /// maximum, because a split vote in the first election costs a whole timeout.
  public static final String STABLE_TIMEOUT = "10000";

  /// The election timeout for a group of one, whose leader steps down after any longer JVM pause.
  public static final String MAX_TIMEOUT = "60000";

  private static final int SHARDS_MAX = 3;

  private final Path folder;
  private final String[] settings;
  private final List<Integer> ports = new ArrayList<>();
  private final List<RunningServer> servers = new ArrayList<>();
  private int lastLeader;

  /// Starts so many servers.
  ///
  /// @param settings names and values by turns
  public RaftGroup(Path folder, int members, String... settings) throws IOException {
    this.folder = folder;
    this.settings = settings;
    for (int i = 0; i < members; i++) {
      choosePort();
    }
    for (int i = 0; i < members; i++) {
      start(i);
    }
  }

  /// A client port that is free, together with its Raft port.
  public static int freePort() {
    return FreePorts.series(SHARDS_MAX, ShardSettings.PORT_DISTANCE);
  }

  private void choosePort() {
    int port = freePort();
    while (collides(port)) {
      port = freePort();
    }
    ports.add(port);
    servers.add(null);
  }

  /// Whether another server may need the same port for one of its shards.
  private boolean collides(int port) {
    int distance = ShardSettings.PORT_DISTANCE;
    return ports.stream().anyMatch(other -> other % distance == port % distance);
  }

  public int size() {
    return ports.size();
  }

  public int port(int i) {
    return ports.get(i);
  }

  /// `host:port`.
  public String address(int i) {
    return "127.0.0.1:" + ports.get(i);
  }

  public RunningServer server(int i) {
    return servers.get(i);
  }

  /// Starts a server that is stopped.
  public void start(int i) throws IOException {
    servers.set(i, started(i, ports, settings));
  }

  /// Starts one more, which waits until the others take it in.
  ///
  /// @return its number
  public int join() throws IOException {
    int more = size();
    choosePort();
    servers.set(more, started(more, List.of(port(more)), "raft-join", "yes"));
    return more;
  }

  private RunningServer started(int i, List<Integer> members, String... more) throws IOException {
    Path own = Files.createDirectories(folder.resolve("" + ports.get(i)));
    String all = String.join(" ", members.stream().map(port -> "127.0.0.1:" + port).toList());
    String port = Arrays.asList(settings).contains("tls-cluster") ? "tls-port" : "port";
    List<String> words =
        List.of(port, "" + ports.get(i), "dir", own.toString(), "save", "", "raft-members", all);
    List<String> timeout = size() == 1 ? List.of("raft-election-timeout", MAX_TIMEOUT) : List.of();
    return RunningServer.startedNow(
        Stream.of(words, timeout, Arrays.asList(more))
            .flatMap(Collection::stream)
            .toArray(String[]::new));
  }

  public void stop(int i) {
    if (servers.get(i) != null) {
      servers.get(i).close();
      servers.set(i, null);
    }
  }

  /// Cuts a server off from all others, for both sides; -1: all hear each other.
  public void cut(int which) {
    for (int i = 0; i < size(); i++) {
      if (servers.get(i) != null) {
        List<String> silent = new ArrayList<>();
        for (int j = 0; j < size(); j++) {
          if (i != j && which >= 0 && (i == which || j == which)) {
            silent.add(address(j));
          }
        }
        servers.get(i).cut(Member.parse(String.join(" ", silent)));
      }
    }
  }

  /// Waits until all servers know who leads.
  public void awaitLeaders() {
    for (int i = 0; i < size(); i++) {
      int which = i;
      Poll.until(
          "server " + i + " knows who leads",
          () -> ask(which, "CLUSTER", "INFO").contains("cluster_state:ok"));
    }
  }

  /// Waits until one of the servers that run serves writes.
  public int leader() {
    int[] found = {-1};
    Poll.until(
        "somebody leads",
        () -> {
          for (int i = 0; i < size() && found[0] < 0; i++) {
            if (servers.get(i) != null && ask(i, "SET", "probe", "1").equals("+OK\r\n")) {
              found[0] = i;
            }
          }
          return found[0] >= 0;
        });
    return found[0];
  }

  /// One that runs and doesn't lead.
  public int follower() {
    int leader = leader();
    for (int i = 0; i < size(); i++) {
      if (i != leader && servers.get(i) != null) {
        return i;
      }
    }
    throw new AssertionError("there is no other server");
  }

  /// Asks a server.
  ///
  /// @return the reply; "" if the connection was cut
  public String ask(int i, String... words) {
    if (servers.get(i) == null) {
      return "";
    }
    try (Wire wire = servers.get(i).connect()) {
      return wire.ask(words);
    } catch (RuntimeException | AssertionError cut) {
      return "";
    }
  }

  /// Asks a follower for what it has, even if that is old.
  public String askOld(int i, String... words) {
    try (Wire wire = servers.get(i).connect()) {
      wire.ask("READONLY");
      return wire.ask(words);
    }
  }

  /// Writes to whoever leads, until it's acknowledged.
  public void write(String key) {
    Poll.until(
        "a write",
        () -> {
          boolean isDone = ask(lastLeader, "SET", key, "1").equals("+OK\r\n");
          lastLeader = isDone ? lastLeader : leader();
          return isDone;
        });
  }

  /// Waits until a server gives this answer from its own data.
  public void awaitOld(int i, String expected, String... words) {
    String[] got = {""};
    Poll.until(
        String.join(" ", words) + " on server " + i + " is " + expected,
        () -> {
          got[0] = askOld(i, words);
          return got[0].equals(expected);
        });
  }

  @Override
  public void close() {
    for (int i = 0; i < size(); i++) {
      stop(i);
    }
  }
}
