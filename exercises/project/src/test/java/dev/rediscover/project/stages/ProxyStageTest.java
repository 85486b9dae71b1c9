package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.FakeBackend;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p5.1. Forwarding commands to shards.
@Exercise("p5.1")
class ProxyStageTest extends Stage {
  private List<FakeBackend> backends;
  private StageServer proxy;
  private StageClient client;

  @Test
  void requestsAndReplies_passThroughUnchanged() throws IOException {
    begin(1);
    FakeBackend backend = backends.getFirst();
    String key = random.bytes(10) + " \r\n";
    rule("the proxy forwards SET, GET and INCR with all their arguments, as RESP arrays");
    client.expect(OK, "SET", key, "-5000000001", "EX", 900);
    backend.awaitReceived("SET", key, "-5000000001", "EX", "900");
    client.expect(integer(-5_000_000_000L), "incr", key);
    client.expect(bulk(-5_000_000_000L), "GET", key);
    rule("the proxy keeps no data, and passes each reply on unchanged");
    for (String value : List.of("", "a\r\n+OK\r\n", random.bytes(300_000))) {
      backend.values().put(key, value);
      client.expect(bulk(value), "GET", key);
    }
    client.expect(error("ERR value is not an integer or out of range"), "INCR", key);
    client.expect(NIL, "GET", random.word());
    rule("a large request reaches the backend intact");
    String large = random.bytes(300_000);
    client.expect(OK, "SET", key, large);
    client.expect(bulk(large), "GET", key);
    rule("every byte of a key and of a value passes through in both directions");
    String name = random.word();
    BoundaryValues.set(client, name);
    BoundaryValues.byKey(name).forEach((each, value) -> backend.awaitReceived("SET", each, value));
    BoundaryValues.expect(client, name);
  }

  @Test
  void ping_isAnsweredByTheProxy() throws IOException {
    begin(1);
    rule("the proxy answers PING itself");
    backends.getFirst().stall();
    client.expect(PONG, "PING");
  }

  @Test
  void eachKey_isStoredOnOneBackend() throws IOException {
    begin(3);
    List<String> keys = random.words(100);
    rule("the key alone selects the backend, whatever the command or the client");
    keys.forEach(key -> client.expect(OK, "SET", key, "41"));
    StageClient other = proxy.connect();
    keys.forEach(key -> other.expect(integer(42), "INCR", key));
    keys.forEach(key -> client.expect(bulk(42), "GET", key));
    rule("the proxy stores each key on exactly one backend, and uses all backends");
    for (String key : keys) {
      var owners = backends.stream().filter(backend -> backend.values().containsKey(key)).toList();
      require(owners.size() == 1, key + " on one backend", "on " + owners);
    }
    for (FakeBackend backend : backends) {
      require(!backend.values().isEmpty(), "keys on every backend", "none on " + backend);
    }
  }

  @Test
  void pipelinedReplies_keepTheirOrder() throws IOException {
    begin(3);
    List<String> keys = random.words(60);
    rule("each client gets its own replies in request order, whichever backend answers first");
    keys.forEach(key -> client.expect(OK, "SET", key, "v" + key));
    FakeBackend slow = backends.getFirst();
    String slowKey = BackendFailureStageTest.keyOn(run, slow);
    slow.stall();
    Runnable release =
        () -> {
          awaitClock(System.currentTimeMillis() + 50);
          slow.release();
        };
    concurrently(List.of(() -> readAll(keys), () -> readAll(keys.reversed()), release));
    rule("a reply that the proxy makes itself also waits for the earlier ones");
    slow.stall();
    client.sendRaw(ServerReply.command("GET", slowKey) + ServerReply.command("PING"));
    release.run();
    client.receive(bulk("v" + slowKey));
    client.receive(PONG);
    rule("the reply for a client that has disconnected does not reach another client");
    slow.stall();
    client.send("SET", slowKey, "last");
    slow.awaitReceived("SET", slowKey, "last");
    client.disconnect();
    StageClient next = proxy.connect();
    next.send("GET", slowKey);
    release.run();
    next.receive(bulk("last"));
  }

  private void readAll(List<String> keys) {
    proxy.connect().pipeline(keys, key -> List.of("GET", key), key -> bulk("v" + key));
  }

  private void begin(int backendCount) throws IOException {
    backends = FakeBackend.start(run, backendCount);
    proxy = FakeBackend.startProxy(run, backends);
    client = proxy.connect();
  }
}
