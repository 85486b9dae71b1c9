package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulks;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.matching;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.project.harness.ClusterFixture;
import dev.rediscover.project.harness.Expected;
import dev.rediscover.project.harness.FlakyLink;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.StageServer;
import dev.rediscover.project.harness.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Stage p6.5. All features so far, while slots move and migrations fail.
@Exercise("p6.5")
class ClusterWorkloadStageTest extends Stage {
  private static final int[] BOUNDS = {0, 5000, 11_000, ClusterFixture.SLOTS};

  /// The index of the node that owns each hash tag.
  private final Map<String, Integer> owners = new LinkedHashMap<>();

  private List<StageServer> nodes;
  private List<StageClient> clients;
  private Workload workload;
  private int commandCount;

  @Test
  void migrate_neverMergesWithACopyOnTheTarget() {
    List<StageServer> pair = ClusterFixture.pair(run);
    StageClient source = pair.get(0).connect();
    StageClient target = pair.get(1).connect();
    String key = ClusterFixture.unusedTag(random, source);
    source.expect(integer(2), "RPUSH", key, "a", "b");
    ClusterFixture.beginMove(ClusterFixture.slotOf(key), source, target);
    rule("if the target already has the key, MIGRATE replaces that copy or fails");
    target.expect(OK, "ASKING");
    target.expect(integer(1), "RPUSH", key, "stale");
    ServerReply reply =
        source.expect(
            OK.or(error("")),
            "MIGRATE",
            "127.0.0.1",
            pair.get(1).port(),
            key,
            0,
            run.limit().toMillis());
    StageClient holder = reply.isError() ? source : target;
    holder.expect(OK, "ASKING");
    holder.expect(bulks("a", "b"), "LRANGE", key, 0, -1);
  }

  @Test
  void workload_survivesMigrationsAndIsLogged() throws IOException {
    nodes = ClusterFixture.start(run, 3, Workload.flags("--cluster-enabled", "yes"), BOUNDS);
    clients = nodes.stream().map(StageServer::connect).toList();
    for (int node = 0; node < nodes.size(); node++) {
      int slot = random.between(BOUNDS[node], BOUNDS[node + 1] - 1);
      owners.put("{" + ClusterFixture.keyIn(slot) + "}", node);
    }
    List<String> tags = random.shuffled(List.copyOf(owners.keySet()));
    workload = new Workload(run, random, tags);
    workload.sendTo(this::route);
    runCommands(200);
    String first = tags.getFirst();
    int home = owners.get(first);
    rule("at the memory limit, a key has its last value or is missing");
    workload.overfillMemory(first, () -> workload.runCommands(1));
    move(first, (home + 1) % 3);
    AofRewriteStageTest.rewrite(clients.get(home));
    workload.combineFeatures(tags.get(1));
    move(tags.get(1), (owners.get(tags.get(1)) + random.between(1, 2)) % 3);
    move(first, home);

    nodes.forEach(StageServer::kill);
    workload.mark("kill -9 of all nodes");
    for (int node = 0; node < nodes.size(); node++) {
      expectLogged(node);
    }
  }

  private void runCommands(int count) {
    rule("for a client that follows redirects, every reply agrees with the earlier commands");
    workload.runCommands(count);
  }

  private void move(String tag, int to) throws IOException {
    int slot = ClusterFixture.slotOf(tag);
    StageClient source = clients.get(owners.get(tag));
    StageServer target = nodes.get(to);
    event("the slot of " + tag + " starts to move to " + target.name());
    ClusterFixture.beginMove(slot, source, clients.get(to));
    var broken = new FlakyLink(run, nodes.get(owners.get(tag)), target);
    broken.down();
    var moved = new ArrayList<String>();
    while (findKey(source, slot, moved)) {
      String key = moved.getLast();
      runCommands(3);
      rule("MIGRATE fails if its connection breaks, and otherwise moves the key");
      if (moved.size() % 4 == 0) {
        workload.migrate(key, source, broken.port(), error(""));
      }
      workload.migrate(key, source, target.port(), OK);
    }
    ClusterFixture.finishMove(slot, source, clients.get(to));
    rule("a node that took no part in the migration accepts SETSLOT NODE too");
    String id = ClusterFixture.idOf(clients.get(to));
    clients.get(3 - to - owners.get(tag)).expect(OK, "CLUSTER", "SETSLOT", slot, "NODE", id);
    owners.put(tag, to);
    event("the slot of " + tag + " belongs to " + target.name());
    rule("after a migration, every key has its value and deadline");
    workload.verify();
    workload.whileBlocked(target, tag, () -> runCommands(40));
  }

  private void event(String text) {
    run.event("", text);
    workload.mark(text);
  }

  /// Adds a key of the source to `moved`, and tells whether it had one. A key that has expired may
  /// be listed until active expiration deletes it.
  private boolean findKey(StageClient source, int slot, List<String> moved) {
    rule("GETKEYSINSLOT lists the keys that are still on the source");
    int before = moved.size();
    Expected array = matching("an array of keys", reply -> reply.items() != null);
    run.await(
        "a key that has not moved yet, or none",
        run.limit(),
        () -> {
          for (ServerReply key :
              source.expect(array, "CLUSTER", "GETKEYSINSLOT", slot, 1).items()) {
            if (moved.contains(key.text())) {
              return key + " again";
            }
            moved.add(key.text());
          }
          return null;
        });
    return moved.size() > before;
  }

  /// Sends the command to one node after another, and follows their redirects.
  private ServerReply route(Object... argv) {
    ServerReply reply = clients.get(commandCount++ % nodes.size()).call(argv);
    WaitLimit wait = WaitLimit.of(run.limit());
    for (int hops = 0; reply.isError() && reply.text().matches("(MOVED|ASK) .*"); hops++) {
      String redirect = reply.text();
      int node = nodes.stream().map(n -> redirect.endsWith(n.address())).toList().indexOf(true);
      require(node >= 0, "a redirect to a node of the cluster", reply);
      if (hops > 3) {
        require(!wait.isOver(), "a node that runs the command", "endless redirects");
        // Nodes that gossip may disagree for a moment.
        StageRun.pause(50);
      }
      if (redirect.startsWith("ASK")) {
        clients.get(node).expect(OK, "ASKING");
      }
      reply = clients.get(node).call(argv);
    }
    return reply;
  }

  /// The slot table need not survive a restart, so a server without cluster mode loads the log.
  private void expectLogged(int node) throws IOException {
    StageServer crashed = nodes.get(node);
    StageServer copy = run.server("copy-of-" + crashed.name(), Workload.flags());
    for (Path file : crashed.files()) {
      Path to = copy.directory().resolve(crashed.directory().relativize(file));
      Files.createDirectories(to.getParent());
      Files.copy(file, to);
    }
    rule("the AOF of a node has the keys of its slots, including those that it has imported");
    StageClient client = copy.start().connect();
    Map<Boolean, List<String>> keys =
        workload.keys().stream()
            .collect(
                Collectors.partitioningBy(
                    key -> owners.get(key.substring(0, key.indexOf('}') + 1)) == node));
    workload.verify(client::call, keys.get(true));
    rule("MIGRATE is logged as a DEL on the source, so a key that has moved does not return");
    keys.get(false).forEach(key -> client.expect(integer(0), "EXISTS", key));
  }
}
