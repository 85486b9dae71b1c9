package dev.rediscover.server.testing;

import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.raft.shards.ShardSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// Servers that agree on every write, in this JVM.
///
/// Thread: the test's.
public final class RaftGroup extends RaftHosts {
  /// The election timeout for a test whose leader must not change on a busy machine. It is not the
  /// maximum, because a split vote in the first election costs a whole timeout.
  public static final String STABLE_TIMEOUT = "10000";

  /// The election timeout for a group of one, whose leader steps down after any longer JVM pause.
  public static final String MAX_TIMEOUT = "60000";

  private static final int SHARDS_MAX = 3;

  private final String[] settings;
  private int lastLeader;

  /// Starts so many servers.
  ///
  /// @param settings names and values by turns
  public RaftGroup(Path folder, int members, String... settings) throws IOException {
    super(folder, List.of());
    this.settings = settings;
    for (int i = 0; i < members; i++) {
      choosePort();
    }
    startAll();
  }

  /// A client port that is free, together with its Raft port.
  public static int freePort() {
    return FreePorts.series(SHARDS_MAX, ShardSettings.PORT_DISTANCE);
  }

  /// The settings of a group of one on a port, followed by `more`.
  public static String[] soleMember(int port, String... more) {
    String[] settings = {
      "port", "" + port, "raft-members", "127.0.0.1:" + port, "raft-election-timeout", MAX_TIMEOUT
    };
    return ConfiguredServer.concat(settings, more);
  }

  private void choosePort() {
    int port = freePort();
    while (collides(port)) {
      port = freePort();
    }
    add(new Member("127.0.0.1", port));
  }

  /// Whether another server may need the same port for one of its shards.
  private boolean collides(int port) {
    int distance = ShardSettings.PORT_DISTANCE;
    return IntStream.range(0, size()).anyMatch(i -> port(i) % distance == port % distance);
  }

  public int port(int i) {
    return member(i).port();
  }

  /// `host:port`.
  public String address(int i) {
    return member(i).address();
  }

  /// Starts a server that is stopped, with the group's settings and `more`.
  @Override
  public void start(int i, String... more) throws IOException {
    List<String> all = new ArrayList<>();
    if (List.of(settings).contains("tls-cluster")) {
      Collections.addAll(all, "port", "0", "tls-port", "" + port(i));
    }
    if (size() == 1) {
      Collections.addAll(all, "raft-election-timeout", MAX_TIMEOUT);
    }
    Collections.addAll(all, ConfiguredServer.concat(settings, more));
    super.start(i, all.toArray(String[]::new));
  }

  /// Starts one more, which waits until the others take it in.
  ///
  /// @return its number
  public int join() throws IOException {
    int more = size();
    choosePort();
    super.start(more, "raft-members", address(more), "raft-join", "yes");
    return more;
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
    return awaitMember("a member leads", i -> ask(i, "SET", "probe", "1").equals("+OK\r\n"));
  }

  /// One that runs and doesn't lead.
  public int follower() {
    int leader = leader();
    return awaitMember("another member runs", i -> i != leader);
  }

  /// Asks a follower for what it has, even if that is old.
  public String askOld(int i, String... words) {
    try (Wire wire = server(i).connect()) {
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
    Poll.until(
        String.join(" ", words) + " on server " + i + " is " + expected,
        () -> askOld(i, words).equals(expected));
  }
}
