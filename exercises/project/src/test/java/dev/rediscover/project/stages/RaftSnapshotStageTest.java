package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.RaftCluster.without;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.RaftCluster;
import dev.rediscover.project.harness.RaftCounter;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;

/// Stage p8.3. Snapshots, log compaction and InstallSnapshot.
@Exercise("p8.3")
class RaftSnapshotStageTest extends Stage {
  private static final int VALUE_BYTES = 4000;
  private static final int MAX_OVERWRITES = 2000;
  private static final int COUNTERS = 10;

  private RaftCluster cluster;

  /// Starts the first `count` members, and returns their leader.
  private StageServer startGroup(int count) {
    cluster = RaftCluster.ofStage(run, "p8.3", "--raft-snapshot-every", "20");
    List<StageServer> nodes = RaftCluster.start(cluster.founders().subList(0, count));
    rule("a majority of the nodes elects one leader and accepts writes");
    return cluster.awaitWritable(nodes);
  }

  @Test
  void overwrittenValues_leaveTheDirectory() {
    StageClient client = connectToMajority();
    String key = random.word();
    rule("each node deletes the log entries that a snapshot covers, and its old snapshots");
    // A library may delete its log in large segments, so the writes continue until it has.
    for (int writes = 1; ; writes++) {
      cluster.expect(client, OK, "SET", key, random.bytes(VALUE_BYTES));
      long allowed = (long) writes * VALUE_BYTES / 2;
      if (writes == MAX_OVERWRITES) {
        String expected = "at most " + allowed / 1000 + " KB, half of what was written to one key";
        run.await(expected, run.limit(), () -> oversized(allowed));
        return;
      } else if (writes % 200 == 0 && oversized(allowed) == null) {
        return;
      }
    }
  }

  /// Compression takes the file format and preallocated space out of the measurement.
  private String oversized(long allowed) {
    for (StageServer node : cluster.running()) {
      long size = dataFiles(node).mapToLong(file -> compressedSize(StageServer.read(file))).sum();
      if (size > allowed) {
        return "the files of " + node.name() + " have " + size / 1000 + " KB when compressed";
      }
    }
    return null;
  }

  private static long compressedSize(String bytes) {
    try (var deflater = new Deflater(Deflater.BEST_SPEED)) {
      deflater.setInput(bytes.getBytes(ISO_8859_1));
      deflater.finish();
      for (byte[] output = new byte[64 * 1024]; !deflater.finished(); ) {
        deflater.deflate(output);
      }
      return deflater.getBytesWritten();
    }
  }

  /// Ratis locks one file, and Windows does not allow reading a locked file.
  private static Stream<Path> dataFiles(StageServer node) {
    return node.files().stream().filter(file -> !file.endsWith("in_use.lock"));
  }

  @Test
  void restartedNode_appliesEachEntryOnce() {
    List<RaftCounter> counters = count(startGroup(2));
    List<StageServer> majority = cluster.running();
    majority.forEach(StageServer::kill);
    rule("a restarted node loads its snapshot and applies exactly the entries after its index");
    for (StageServer node : RaftCluster.start(majority)) {
      counters.forEach(counter -> counter.expectValue(node));
    }
  }

  /// Increments new keys until the latest snapshot ends with an INCR. The clients are concurrent,
  /// because a library may append an entry of its own whenever the log is idle.
  private List<RaftCounter> count(StageServer node) {
    var counters = new ArrayList<RaftCounter>();
    var clients = new ArrayList<Runnable>();
    for (String key : random.words(COUNTERS)) {
      var counter = new RaftCounter(cluster, key);
      StageClient client = cluster.connect(node);
      counters.add(counter);
      clients.add(() -> counter.increment(client, 7));
    }
    concurrently(clients);
    return counters;
  }

  @Test
  void snapshots_replaceTheLogAndReachALaggingNode() {
    StageClient client = connectToMajority();
    List<StageServer> majority = cluster.running();
    long size = cluster.awaitSameSize(majority);
    String marker = random.letters(30);
    String value = random.bytes(VALUE_BYTES);
    List<String> keys = random.words(100);
    rule("two of three nodes commit writes");
    cluster.expect(client, OK, "SET", keys.getFirst(), marker);
    keys.forEach(key -> cluster.expect(client, OK, "SET", key, key + value));
    List<RaftCounter> counters = count(cluster.awaitLeader());
    cluster.awaitSameSize(majority);
    rule("each node takes snapshots and deletes the log entries that they cover");
    for (StageServer node : majority) {
      run.await(
          "no file of " + node.name() + " contains the overwritten value " + marker,
          run.limit(),
          () ->
              dataFiles(node)
                  .filter(file -> StageServer.read(file).contains(marker))
                  .map(file -> node.directory().relativize(file) + " does")
                  .findFirst()
                  .orElse(null));
    }
    majority.forEach(StageServer::kill);
    rule("a restarted node loads its snapshot, and a lagging node installs the leader's");
    for (StageServer node : RaftCluster.start(cluster.founders())) {
      cluster.expect(node, bulk(keys.getFirst() + value), "GET", keys.getFirst());
      counters.forEach(counter -> counter.expectValue(node));
      cluster.connect(node).eventually(integer(size + keys.size() + COUNTERS), "DBSIZE");
    }
  }

  @Test
  void installedSnapshot_replacesTheStateAndSurvivesARestart() {
    StageServer leader = startGroup(3);
    StageServer lagging = without(cluster.founders(), leader).getFirst();
    StageServer third = without(cluster.founders(), leader).getLast();
    StageClient client = cluster.connect(leader);
    String deleted = random.word();
    String key = random.word();
    String value = random.bytes(VALUE_BYTES);
    var counter = new RaftCounter(cluster, random.word());
    cluster.expect(client, OK, "SET", deleted, "x");
    cluster.expect(client, OK, "SET", key, "x");
    // After these entries, the node that will miss the DEL has the key in a snapshot of its own.
    counter.increment(client, 40);
    cluster.awaitSameSize(cluster.founders());
    lagging.kill();
    cluster.expect(client, integerBetween(0, 1), "DEL", deleted);
    run.event(lagging.name(), "DEL " + deleted + " commits while " + lagging.name() + " is down");
    Map<String, String> boundaries = BoundaryValues.byKey(random.word());
    boundaries.forEach((each, bytes) -> cluster.expect(client, OK, "SET", each, bytes));
    for (int i = 0; i < 40; i++) {
      cluster.expect(client, OK, "SET", key, value);
    }
    counter.increment(client, random.between(40, 60));
    rule("an installed snapshot replaces the whole state, so deleted keys disappear");
    cluster.awaitSameSize(RaftCluster.start(cluster.founders()));
    // Reads may all go to the leader. With the only complete log, the lagging node must become it.
    rule("a node stores the snapshot that it installs, and continues at the entry after it");
    third.kill();
    counter.increment(client, 1);
    leader.kill();
    lagging.kill();
    RaftCluster.start(List.of(lagging, third));
    counter.expectValue(lagging);
    cluster.expect(lagging, bulk(value), "GET", key);
    cluster.expect(lagging, NIL, "GET", deleted);
    rule("a snapshot keeps every byte of a key and of a value");
    boundaries.forEach((each, bytes) -> cluster.expect(lagging, bulk(bytes), "GET", each));
  }

  /// Starts n1 and n2, and connects to their leader.
  private StageClient connectToMajority() {
    StageServer leader = startGroup(2);
    return cluster.connect(leader);
  }
}
