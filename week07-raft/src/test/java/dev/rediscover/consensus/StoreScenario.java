package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.client.RaftClient;

/// Stops the leader of the members a, b and c, and restarts it once the log has been purged.
record StoreScenario(LocalGroup servers, RaftClient client, Consumer<String> trace) {
  private static final int WRITES_MAX = 300;

  /// Returns the name of the member that was stopped, after it has caught up.
  String run() throws IOException {
    for (String name : List.of("a", "b", "c")) {
      servers.start(name);
    }
    trace.accept(servers.leader() + " is the leader");
    show("SET old 7");
    show("INCR hits");
    String stopped = servers.leader();
    long missed = servers.lastIndex(stopped) + 10;
    servers.stop(stopped);
    trace.accept(stopped + " stops");
    show("DEL old");
    show("INCR hits");
    trace.accept(servers.leader() + " is the leader");
    int writes = 0;
    for (; writes < WRITES_MAX && !servers.hasPurged(missed); writes++) {
      write("SET filler ", "x".repeat(4_000));
    }
    rule("Ratis takes snapshots and purges the log; check steps 2 and 4")
        .did(stopped + " stops", writes + " writes of 4,000 bytes")
        .expect(true, "the others have purged their logs")
        .got(servers.hasPurged(missed));
    trace.accept("after " + writes + " more writes, the others have purged their logs");
    servers.start(stopped);
    servers.awaitInstallation(stopped, missed);
    trace.accept(stopped + " restarts and installs the leader's snapshot");
    return stopped;
  }

  private void show(String command) {
    trace.accept(command + " -> " + write(command, ""));
  }

  private String write(String command, String padding) {
    return servers.call(command, () -> StoreClient.write(client, command + padding));
  }
}
