package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;

/// A Raft group in this JVM whose members are started one by one, each with its own settings.
///
/// Thread: the test's.
public final class RaftHosts implements AutoCloseable {
  /// The names of snapshot files.
  public static final String SNAPSHOT = "snapshot\\.\\d+_\\d+";

  private final Path folder;
  private final List<Member> members;
  private final RunningServer[] servers;

  public RaftHosts(Path folder, List<Member> members) {
    this.folder = folder;
    this.members = members;
    this.servers = new RunningServer[members.size()];
  }

  /// Members on 127.0.0.1, none of them started.
  public static RaftHosts onLoopback(Path folder, int count) {
    return new RaftHosts(
        folder, Stream.generate(() -> new Member("127.0.0.1", freePort())).limit(count).toList());
  }

  /// A free client port whose Raft port is free too.
  public static int freePort() {
    return FreePorts.next();
  }

  public Member member(int i) {
    return members.get(i);
  }

  public RunningServer server(int i) {
    return servers[i];
  }

  public Path raftFolder(int i) {
    return folder.resolve("member" + i).resolve("raft");
  }

  /// Starts a member; `settings` are names and values by turns.
  public void start(int i, String... settings) throws IOException {
    Path dir = Files.createDirectories(raftFolder(i).getParent());
    String all = String.join(" ", members.stream().map(Member::address).toList());
    List<String> words = new ArrayList<>(List.of("dir", dir.toString(), "raft-members", all));
    words.addAll(List.of("bind", member(i).host(), "port", "" + member(i).port()));
    words.addAll(List.of(settings));
    servers[i] = RunningServer.startedNow(words.toArray(String[]::new));
  }

  public void startAll(String... settings) throws IOException {
    for (int i = 0; i < servers.length; i++) {
      start(i, settings);
    }
  }

  public void stop(int i) {
    if (servers[i] != null) {
      servers[i].close();
      servers[i] = null;
    }
  }

  public void wipe(int i) throws IOException {
    stop(i);
    FileUtils.deleteFully(raftFolder(i));
  }

  /// Partitions one member from the others.
  public void isolate(int isolated) {
    for (int i = 0; i < servers.length; i++) {
      servers[i].cut(i == isolated ? members : List.of(member(isolated)));
    }
  }

  public void heal() {
    Stream.of(servers).forEach(server -> server.cut(List.of()));
  }

  /// The reply, or "" if the member is down or closes the connection.
  public String ask(int i, String... words) {
    if (servers[i] == null) {
      return "";
    }
    try (Wire wire = Wire.to(member(i).address())) {
      return wire.ask(words);
    } catch (RuntimeException | AssertionError closed) {
      return "";
    }
  }

  /// Sets a key on whichever member leads.
  ///
  /// @return that member
  public int set(String key, String value) {
    int[] leader = {0};
    Poll.until(
        "a leader acknowledges SET " + key,
        () -> {
          leader[0] = (leader[0] + 1) % servers.length;
          assertThat(servers[leader[0]] == null ? null : servers[leader[0]].death()).isNull();
          return ask(leader[0], "SET", key, value).equals("+OK\r\n");
        });
    return leader[0];
  }

  /// The number of keys in a member's own engine, whatever its role.
  public int localKeys(int i) {
    return servers[i].onEngine(() -> servers[i].node().engine.databases().get(0).size());
  }

  /// Waits until a member holds so many keys and may vote freely.
  public void awaitCaughtUp(int i, int keys) {
    Poll.until(
        "member " + i + " has caught up",
        () -> localKeys(i) == keys && !Files.exists(raftFolder(i).resolve("catching-up")));
  }

  /// The files in a member's Raft folder whose names match a pattern, sorted.
  public List<Path> files(int i, String regex) throws IOException {
    try (Stream<Path> all = Files.walk(raftFolder(i))) {
      return all.filter(file -> file.getFileName().toString().matches(regex)).sorted().toList();
    }
  }

  /// Whether a member's Raft folder has a file whose name matches a pattern.
  public boolean has(int i, String regex) {
    try {
      return !files(i, regex).isEmpty();
    } catch (IOException | UncheckedIOException renamedMeanwhile) {
      return false;
    }
  }

  /// Requests a snapshot, and waits until the member has one.
  public void snapshot(int i) {
    Poll.until("a snapshot", () -> ask(i, "RAFT", "SNAPSHOT").equals("+OK\r\n"));
    Poll.until("its file", () -> has(i, SNAPSHOT));
  }

  public void stopAll() {
    IntStream.range(0, servers.length).forEach(this::stop);
  }

  @Override
  public void close() {
    stopAll();
  }
}
