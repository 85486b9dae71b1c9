package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.server.testing.NodesConf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Moves a slot key by key, as `redis-cli --cluster reshard` does, and begins again where a node did not answer,
/// until the slot has arrived. What is half done when a node dies is so mended by the next attempt.
///
/// Thread: one.
public final class SlotMove {
  /// What has been done when a fault comes.
  public enum Step {
    TARGET_IMPORTS,
    SOURCE_MIGRATES,
    HALF_OF_THE_KEYS,
    ALL_KEYS,
    TARGET_OWNS
  }

  private static final int KEYS_AT_ONCE = 3;

  private final ClusterProcesses cluster;
  private final int slot;
  private final int from;
  private final int to;
  private final Consumer<Step> whenDone;
  private int keysMoved;

  /// @param whenDone hears of each step when it's done for the first time
  public SlotMove(ClusterProcesses cluster, int slot, int from, int to, Consumer<Step> whenDone) {
    this.cluster = cluster;
    this.slot = slot;
    this.from = from;
    this.to = to;
    this.whenDone = whenDone;
  }

  public void run() throws InterruptedException {
    long end = WaitLimit.endNanos(5);
    Exception last = null;
    while (System.nanoTime() < end) {
      try {
        attempt();
        return;
      } catch (UncheckedIOException notThere) {
        last = notThere;
        TimeUnit.MILLISECONDS.sleep(20);
      }
    }
    throw new AssertionError("slot " + slot + " did not arrive", last);
  }

  private void attempt() {
    String number = "" + slot;
    if (say(to, "SETSLOT", number, "IMPORTING", NodesConf.id(from))) {
      whenDone.accept(Step.TARGET_IMPORTS);
      if (say(from, "SETSLOT", number, "MIGRATING", NodesConf.id(to))) {
        whenDone.accept(Step.SOURCE_MIGRATES);
        while (moveSome()) {}
        whenDone.accept(Step.ALL_KEYS);
      }
      say(to, "SETSLOT", number, "NODE", NodesConf.id(to));
      whenDone.accept(Step.TARGET_OWNS);
    }
    for (int node = 0; node < ClusterProcesses.PRIMARIES; node++) {
      say(node, "SETSLOT", number, "NODE", NodesConf.id(to));
    }
  }

  /// @return whether the node has done it; if not, the slot is its own already, or no longer
  private boolean say(int node, String... words) {
    List<String> all = new ArrayList<>(List.of("CLUSTER"));
    all.addAll(List.of(words));
    String reply = cluster.ask(node, all.toArray(String[]::new));
    if (reply.startsWith("ERR I'm")) {
      return false;
    }
    if (!reply.equals("OK")) {
      throw new UncheckedIOException(new IOException(all + " to " + node + ": " + reply));
    }
    return true;
  }

  private boolean moveSome() {
    String[] lines =
        cluster.ask(from, "CLUSTER", "GETKEYSINSLOT", "" + slot, "" + KEYS_AT_ONCE).split("\r\n");
    List<String> words = new ArrayList<>(List.of("MIGRATE", "127.0.0.1", "" + cluster.port(to)));
    words.addAll(List.of("", "0", "2000", "REPLACE", "KEYS"));
    int options = words.size();
    for (int i = 2; i < lines.length; i += 2) {
      words.add(lines[i]);
    }
    if (words.size() == options) {
      return false;
    }
    String reply = cluster.ask(from, words.toArray(String[]::new));
    if (!reply.equals("OK") && !reply.equals("NOKEY")) {
      throw new UncheckedIOException(new IOException("MIGRATE: " + reply));
    }
    keysMoved += words.size() - options;
    if (keysMoved > 2 * KEYS_AT_ONCE) {
      whenDone.accept(Step.HALF_OF_THE_KEYS);
    }
    return true;
  }
}
