package dev.rediscover.consensus;

import static dev.rediscover.consensus.LocalGroup.Feature.SNAPSHOTS;
import static dev.rediscover.lessons.Check.rule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.ratis.client.RaftClient;

/// Runs exercise 8.2 up to its first unsolved step, at first without a server.
public final class CatchUpLab {
  private static final int WRITES_MAX = 300;

  private CatchUpLab() {}

  public static void main(String[] args) throws IOException {
    LabFolder.runAndExit(folder -> {
      withoutServers(folder.resolve("one"));
      run(folder, System.out::println);
    });
  }

  private static void withoutServers(Path folder) throws IOException {
    StoreFixture store = StoreFixture.withStorage(folder);
    System.out.println("entry 5: INCR hits -> " + store.apply(5, "INCR hits"));
    System.out.println("takeSnapshot -> " + store.machine.takeSnapshot());
    Path file = store.snapshotFile(5);
    System.out.println(file.getFileName() + " has " + Files.size(file) + " bytes");
    System.out.println("restart: GET hits -> " + StoreFixture.start(folder).query("GET hits"));
    System.out.println();
  }

  /// Stops the leader, and restarts it once the others have purged their logs.
  ///
  /// @return its replies to `GET old` and `GET hits` after it has caught up
  static List<String> run(Path folder, Consumer<String> trace) throws IOException {
    try (var servers = new LocalGroup(folder, Set.of(SNAPSHOTS), "a", "b", "c");
        RaftClient client = servers.client()) {
      Consumer<String> show = it -> trace.accept(it + " -> " + servers.write(client, it));
      servers.startAll();
      List.of("SET old 7", "INCR hits").forEach(show);
      String stopped = servers.leader();
      long missed = servers.lastIndex(stopped) + 10;
      servers.stop(stopped);
      trace.accept("The leader takes a snapshot and shuts down.");
      List.of("DEL old", "INCR hits").forEach(show);
      int writes = 0;
      for (; writes < WRITES_MAX && !servers.hasPurged(missed); writes++) {
        servers.call("SET", () -> StoreClient.write(client, "SET filler " + "x".repeat(4_000)));
      }
      rule("Ratis takes snapshots and purges the log; check step 1")
          .did(stopped + " stops", writes + " writes of 4,000 bytes")
          .expect(true, "the others have purged their logs")
          .got(servers.hasPurged(missed));
      trace.accept("The other two take snapshots and purge their logs.");
      servers.start(stopped);
      servers.awaitInstallation(stopped, missed);
      trace.accept("The old leader restarts and installs a snapshot. It now has:");
      var replies = List.of(servers.query(stopped, "GET old"), servers.query(stopped, "GET hits"));
      trace.accept("GET old -> " + replies.getFirst() + ", GET hits -> " + replies.getLast());
      return replies;
    }
  }
}
