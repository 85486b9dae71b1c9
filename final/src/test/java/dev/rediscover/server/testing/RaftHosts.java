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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;

/// A Raft group in this JVM whose members are started one by one, each with its own settings.
///
/// Thread: the test's.
public class RaftHosts implements AutoCloseable {
  /// The names of snapshot files.
  public static final String SNAPSHOT = "snapshot\\.\\d+_\\d+";

  private final Path folder;
  private final List<Member> members;
  private final Map<Integer, RunningServer> running = new ConcurrentHashMap<>();

  public RaftHosts(Path folder, List<Member> members) {
    this.folder = folder;
    this.members = new ArrayList<>(members);
  }

  /// Members on 127.0.0.1, none of them started.
  public static RaftHosts onLoopback(Path folder, int count) {
    return new RaftHosts(folder, freeMembers(count));
  }

  /// Addresses on 127.0.0.1 whose client ports and Raft ports are free.
  public static List<Member> freeMembers(int count) {
    return Stream.generate(() -> new Member("127.0.0.1", FreePorts.next())).limit(count).toList();
  }

  /// Adds a member that is not started yet.
  final void add(Member member) {
    members.add(member);
  }

  public final int size() {
    return members.size();
  }

  public Member member(int i) {
    return members.get(i);
  }

  /// A running member, or null.
  public RunningServer server(int i) {
    return running.get(i);
  }

  public Path dir(int i) {
    return folder.resolve("member" + i);
  }

  public Path raftFolder(int i) {
    return dir(i).resolve("raft");
  }

  /// Starts a member; `settings` are names and values by turns.
  public void start(int i, String... settings) throws IOException {
    Path dir = Files.createDirectories(dir(i));
    String all = String.join(" ", members.stream().map(Member::address).toList());
    List<String> words = new ArrayList<>(List.of("dir", dir.toString(), "raft-members", all));
    words.addAll(List.of("bind", member(i).host(), "port", "" + member(i).port()));
    words.addAll(List.of(settings));
    running.put(i, RunningServer.startedNow(words.toArray(String[]::new)));
  }

  public void startAll(String... settings) throws IOException {
    for (int i = 0; i < size(); i++) {
      start(i, settings);
    }
  }

  public void stop(int i) {
    if (running.containsKey(i)) {
      running.remove(i).close();
    }
  }

  public void wipe(int i) throws IOException {
    stop(i);
    FileUtils.deleteFully(raftFolder(i));
  }

  /// Partitions one member from the others.
  public void isolate(int isolated) {
    List<Member> others = new ArrayList<>(members);
    List<Member> one = List.of(others.remove(/* index */ isolated));
    running.forEach((i, server) -> server.cut(i == isolated ? others : one));
  }

  public void heal() {
    running.values().forEach(server -> server.cut(List.of()));
  }

  /// The reply, or "" if the member is down or closes the connection.
  public String ask(int i, String... words) {
    if (server(i) == null) {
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
    return awaitMember(
        "a leader acknowledges SET " + key,
        i -> {
          assertThat(server(i).death()).isNull();
          return ask(i, "SET", key, value).equals("+OK\r\n");
        });
  }

  /// Waits until a running member passes a test, and returns that member.
  public int awaitMember(String what, IntPredicate test) {
    int[] found = {-1};
    Poll.until(
        what,
        () -> {
          found[0] =
              IntStream.range(0, size())
                  .filter(running::containsKey)
                  .filter(test)
                  .findFirst()
                  .orElse(-1);
          return found[0] >= 0;
        });
    return found[0];
  }

  /// Waits until a member has this text in INFO raft, and returns that member.
  public int awaitInfo(String text) {
    return awaitMember("a member reports " + text, i -> ask(i, "INFO", "raft").contains(text));
  }

  /// The number of keys in a member's own engine, whatever its role.
  public int localKeys(int i) {
    return server(i).onEngine(() -> server(i).node().engine.databases().get(0).size());
  }

  /// Waits until a member holds so many keys and may vote freely.
  public void awaitCaughtUp(int i, int keys) {
    Poll.until(
        "member " + i + " has caught up",
        () -> localKeys(i) == keys && !Files.exists(raftFolder(i).resolve("catching-up")));
  }

  public void awaitAllCaughtUp(int keys) {
    IntStream.range(0, size()).forEach(i -> awaitCaughtUp(i, keys));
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
    IntStream.range(0, size()).forEach(this::stop);
  }

  @Override
  public void close() {
    stopAll();
  }
}
