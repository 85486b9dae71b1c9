package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.integer;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.FakeBackend;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Stage p5.3. Commands that involve several shards.
@Exercise("p5.3")
class ScatterGatherStageTest extends Stage {
  private List<FakeBackend> backends;
  private StageClient client;

  @Test
  void dbsize_isTheSumOverAllBackends() throws IOException {
    List<String> keys = storeKeys();
    rule("DBSIZE is the sum over all backends");
    client.expect(integer(keys.size()), "DBSIZE");
    run.event("", "a key appears on each backend");
    backends.forEach(backend -> backend.values().put(random.word(), "x"));
    client.expect(integer(keys.size() + backends.size()), "DBSIZE");
  }

  @Test
  void multiKeyCommands_addUpTheRepliesOfAllBackends() throws IOException {
    List<String> keys = storeKeys();
    rule("EXISTS and DEL send each key to its own backend, and add up the replies");
    client.expect(integer(1), "EXISTS", keys.getFirst());
    client.expect(integer(0), "DEL", random.word());
    var argv = new ArrayList<>(List.of("EXISTS", random.word(), keys.getFirst()));
    argv.addAll(keys.subList(0, 30));
    client.expect(integer(31), argv.toArray());
    argv.set(0, "del");
    client.expect(integer(30), argv.toArray());
    client.expect(integer(keys.size() - 30), "DBSIZE");
    rule("the keys of a command that is split keep all their bytes");
    String name = random.word();
    BoundaryValues.set(client, name);
    for (String command : List.of("EXISTS", "DEL")) {
      var words = Stream.concat(Stream.of(command), BoundaryValues.byKey(name).keySet().stream());
      client.expect(integer(BoundaryValues.ALL.size()), words.toArray());
    }
  }

  @Test
  void staleCopyOnAnotherBackend_isNotCounted() throws IOException {
    List<String> keys = storeKeys();
    rule("a backend is not asked about keys that belong to another");
    run.event("", "a stale copy of every key appears on every backend");
    keys.forEach(key -> backends.forEach(backend -> backend.values().put(key, "x")));
    for (String name : List.of("EXISTS", "DEL")) {
      client.expect(integer(keys.size()), Stream.concat(Stream.of(name), keys.stream()).toArray());
    }
  }

  @Test
  void sum_waitsForTheSlowestBackend() throws IOException {
    List<String> keys = storeKeys();
    rule("the sum waits for every backend, and keeps its place among pipelined replies");
    backends.getFirst().stall();
    client.send(Stream.concat(Stream.of("EXISTS"), keys.stream()).toArray());
    client.send("DBSIZE");
    keys.forEach(key -> client.send("GET", key));
    awaitClock(System.currentTimeMillis() + 30);
    backends.getFirst().release();
    client.receive(integer(keys.size()));
    client.receive(integer(keys.size()));
    keys.forEach(_ -> client.receive(bulk("x")));
  }

  private List<String> storeKeys() throws IOException {
    backends = FakeBackend.start(run, 3);
    client = FakeBackend.startProxy(run, backends).connect();
    List<String> keys = random.words(random.between(40, 60));
    rule("the proxy forwards SET as in stage p5.1");
    keys.forEach(key -> client.expect(OK, "SET", key, "x"));
    return keys;
  }
}
