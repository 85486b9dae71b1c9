package dev.rediscover.server.management;

import static dev.rediscover.server.testing.ConfiguredServer.concat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.HttpAnswer;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The admin port: who may ask, and what it tells.
@Timeout(60)
class AdminPortTest {
  @TempDir private Path folder;

  private static final String JSON = "Content-Type: application/json";

  private final int port = FreePorts.next();
  @AutoClose private RunningServer server;

  private void start(String... more) {
    server = RunningServer.started(concat(new String[] {"admin-port", "" + port}, more));
  }

  private static JsonObject json(HttpAnswer answer) {
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return JsonParser.parseString(answer.body()).getAsJsonObject();
  }

  @Test
  void cluster_isTold_asANodeAloneToo() {
    start();
    server.ask("SET", "a", "1");
    JsonObject cluster = json(HttpAnswer.get(port, "/api/cluster"));
    assertThat(cluster.get("state").getAsString()).isEqualTo("ok");
    assertThat(cluster.get("playground").getAsBoolean()).isFalse();
    JsonObject node = cluster.getAsJsonArray("nodes").get(0).getAsJsonObject();
    assertThat(node.get("id")).isEqualTo(cluster.get("self"));
    assertThat(node.get("name").getAsString()).startsWith("127.0.0.1:");
    assertThat(node.get("keys").getAsInt()).isOne();
    assertThat(node.get("memory").getAsLong()).isPositive();
  }

  @Test
  void key_hasItsSlotAndItsOwner() {
    String dir = folder.toString();
    start("dir", dir, "cluster-enabled", "yes", "cluster-port", "" + FreePorts.next());
    server.ask("CLUSTER", "ADDSLOTSRANGE", "12000", "12999");
    JsonObject key = json(HttpAnswer.get(port, "/api/key?name=foo"));
    assertThat(key.get("slot").getAsInt()).isEqualTo(12182);
    assertThat(server.ask("CLUSTER", "MYID")).contains(key.get("owner").getAsString());
    assertThat(json(HttpAnswer.get(port, "/api/key?name=%7Bfoo%7Dbar")).get("slot").getAsInt())
        .isEqualTo(12182);
    assertThat(json(HttpAnswer.get(port, "/api/key?name=a")).get("owner").isJsonNull()).isTrue();
    assertThat(HttpAnswer.get(port, "/api/key").status()).isEqualTo(400);
    JsonObject cluster = json(HttpAnswer.get(port, "/api/cluster"));
    assertThat(cluster.getAsJsonObject("ring").getAsJsonArray("points")).hasSize(500);
  }

  @Test
  void events_come_withTheRingOnce() throws IOException {
    start();
    try (Socket viewer = new Socket(InetAddress.getLoopbackAddress(), port)) {
      viewer
          .getOutputStream()
          .write(
              "GET /api/events HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.UTF_8));
      var in = viewer.getInputStream();
      JsonObject first = JsonParser.parseString(HttpAnswer.event(in)).getAsJsonObject();
      assertThat(first.get("ring").isJsonObject()).as("the first event has the ring").isTrue();
      JsonObject second = JsonParser.parseString(HttpAnswer.event(in)).getAsJsonObject();
      assertThat(second.get("ring").isJsonNull()).as("the second event has no ring").isTrue();
      assertThat(second.get("self")).isEqualTo(first.get("self"));
    }
  }

  @Test
  void foreignPages_areRefused() {
    start("admin-hosts", "other Redis.example");
    String path = "/api/cluster";
    assertThat(HttpAnswer.get(port, path, "Host: evil.example:" + port).status()).isEqualTo(403);
    assertThat(HttpAnswer.get(port, path, "Host: 192.0.2.1").status()).isEqualTo(403);
    assertThat(HttpAnswer.get(port, path, "Host:").status()).isEqualTo(403);
    for (String host :
        new String[] {"localhost", "127.0.0.1:" + port, "[::1]:1", "REDIS.example"}) {
      assertThat(HttpAnswer.get(port, path, "Host: " + host).status()).as(host).isEqualTo(200);
    }
    String own = "Origin: http://localhost:" + port;
    assertThat(HttpAnswer.get(port, path, own).status()).isEqualTo(200);
    for (String origin : new String[] {"http://evil.example", "null", "http://localhost:1"}) {
      assertThat(HttpAnswer.get(port, path, "Origin: " + origin).status()).isEqualTo(403);
    }
    assertThat(HttpAnswer.get(port, path, "Sec-Fetch-Site: cross-site").status()).isEqualTo(403);
    // Nobody has such a button: who is refused must not even learn that.
    assertThat(HttpAnswer.post(port, "/api/none", "{}", JSON, own).status()).isEqualTo(404);
    assertThat(HttpAnswer.post(port, "/api/none", "{}", JSON, "Origin: null").status())
        .isEqualTo(403);
    String form = "Content-Type: application/x-www-form-urlencoded";
    assertThat(HttpAnswer.post(port, "/api/none", "a=1", form).status()).isEqualTo(415);
    assertThat(HttpAnswer.post(port, "/api/none", "a=1", own).status()).isEqualTo(415);
  }

  private static String basic(String pair) {
    return "Authorization: Basic "
        + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void password_isTheServers_andMayChange() {
    start("requirepass", "one:two");
    try (Wire wire = server.connect()) {
      for (String path : new String[] {"/probe.js", "/api/cluster", "/api/events", "/none"}) {
        HttpAnswer refused = HttpAnswer.get(port, path);
        assertThat(refused.status()).as(path).isEqualTo(401);
        assertThat(refused.headers().toLowerCase(Locale.ROOT)).contains("www-authenticate: basic");
      }
      assertThat(HttpAnswer.get(port, "/probe.js", basic("default:one:two")).status())
          .isEqualTo(200);
      assertThat(HttpAnswer.get(port, "/probe.js", basic("default:one")).status()).isEqualTo(401);
      assertThat(HttpAnswer.get(port, "/probe.js", "Authorization: Basic %%%").status())
          .isEqualTo(401);
      wire.ask("AUTH", "one:two");
      wire.ask("CONFIG", "SET", "requirepass", "other");
      assertThat(HttpAnswer.get(port, "/probe.js", basic(":one:two")).status()).isEqualTo(401);
      assertThat(HttpAnswer.get(port, "/probe.js", basic(":other")).status()).isEqualTo(200);
    }
  }

  @Test
  void users_mayLook_ifTheyMayRunInfo() {
    start("user", "alice on >a +info", "user", "bob on >b +get");
    try (Wire wire = server.connect()) {
      assertThat(HttpAnswer.get(port, "/probe.js").status()).isEqualTo(200);
      wire.ask("ACL", "SETUSER", "default", "off");
      assertThat(HttpAnswer.get(port, "/probe.js").status()).isEqualTo(401);
      assertThat(HttpAnswer.get(port, "/probe.js", basic("default:")).status()).isEqualTo(401);
      assertThat(HttpAnswer.get(port, "/probe.js", basic("alice:b")).status()).isEqualTo(401);
      assertThat(HttpAnswer.get(port, "/probe.js", basic("alice:a")).status()).isEqualTo(200);
      assertThat(HttpAnswer.get(port, "/probe.js", basic("bob:b")).status()).isEqualTo(401);
    }
  }

  @Test
  void files_haveTheirTypes_andStrictRules() {
    start();
    HttpAnswer script = HttpAnswer.get(port, "/probe.js");
    assertThat(script.body()).contains("export const probe");
    assertThat(script.headers().toLowerCase(Locale.ROOT))
        .contains("content-type: text/javascript")
        .contains("content-security-policy: default-src 'none'; script-src 'self'")
        .contains("x-content-type-options: nosniff");
    assertThat(HttpAnswer.send(port, "GET / HTTP/1.0\r\n\r\n").status()).isEqualTo(403);
    HttpAnswer head = HttpAnswer.send(port, "HEAD /probe.js HTTP/1.0\r\nHost: localhost\r\n\r\n");
    assertThat(head.status()).isEqualTo(200);
    assertThat(head.body()).isEmpty();
  }

  @Test
  void otherFiles_areNotThere() {
    String[] paths = {
      "/../logback.xml",
      "/..%2fdev/rediscover/server/Main.class",
      "/%2e%2e/page/probe.js",
      "/../page/probe.js",
      "//probe.js",
      "/./probe.js",
      "/.hidden.js",
      "/probe.js/",
      "/README.md",
      "/%00.js",
      "/none",
      "/\\probe.js",
      "/%zz"
    };
    start();
    for (String path : paths) {
      assertThat(HttpAnswer.get(port, path).status()).as(path).isIn(400, 404);
    }
  }

  @Test
  void whatIsTooLong_isRefused_andTheNextOneServed() {
    start();
    String long1 = "a".repeat(100_000);
    assertThat(HttpAnswer.get(port, "/" + long1).status()).isIn(400, 414);
    assertThat(HttpAnswer.get(port, "/probe.js", "Long: " + long1).status()).isIn(400, 431);
    assertThat(HttpAnswer.post(port, "/api/none", long1, JSON).status()).isEqualTo(413);
    assertThat(HttpAnswer.send(port, "SET a 1\r\n\r\n").status()).isIn(400, 403);
    // Two at once get their answers in order.
    String one = "GET /probe.js HTTP/1.1\r\nHost: localhost\r\n";
    HttpAnswer both = HttpAnswer.send(port, one + "\r\n" + one + "Connection: close\r\n\r\n");
    assertThat(both.body().split("export const probe", -1)).hasSize(3);
  }

  @Test
  void metrics_haveTheNamesOfTheExporter() {
    start();
    try (Wire wire = server.connect()) {
      wire.ask("SET", "a", "1");
      wire.ask("GET", "a");
      wire.ask("GET", "none");
      wire.ask("NONE");
      HttpAnswer metrics = HttpAnswer.get(port, "/metrics");
      assertThat(metrics.headers()).contains("text/plain; version=0.0.4");
      assertThat(metrics.body())
          .contains("\nredis_up 1.0\n", "# TYPE redis_up gauge\n")
          .contains("\nredis_connected_clients 1.0\n")
          .contains("\n# TYPE redis_memory_used_bytes gauge\n")
          .contains("\n# TYPE redis_commands_total counter\n")
          .contains("\nredis_commands_total{cmd=\"get\"} 2.0\n")
          .contains("\nredis_keyspace_hits_total 1.0\n", "\nredis_keyspace_misses_total 1.0\n")
          .contains("\nredis_db_keys{db=\"db0\"} 1.0\n")
          .contains("\nredis_errors_total{err=\"ERR\"} 1.0\n")
          .contains("\nredis_rdb_last_bgsave_status 1.0\n")
          .contains("jvm_memory_used_bytes{area=\"heap\"");
    }
  }

  @Test
  void metrics_areThere_whateverErrorsScriptsMake() {
    start();
    for (String error : new String[] {"NO:WAY it is", "SHORT", "a".repeat(40) + " long"}) {
      server.ask("EVAL", "return redis.error_reply(ARGV[1])", "0", error);
    }
    assertThat(server.ask("INFO", "errorstats"))
        .contains("\r\nerrorstat_ERR:count=2\r\nerrorstat_NO_WAY:count=1\r\n");
    assertThat(HttpAnswer.get(port, "/metrics").body())
        .contains("\nredis_errors_total{err=\"NO_WAY\"} 1.0\n");
  }

  @Test
  void health_needsNoPassword_andSaysWhatIsWrong() {
    start("requirepass", "x", "replicaof", "127.0.0.1 1");
    assertThat(HttpAnswer.get(port, "/health/live", "Host: 10.0.0.1").body()).isEqualTo("ok\n");
    HttpAnswer ready = HttpAnswer.get(port, "/health/ready");
    assertThat(ready.status()).isEqualTo(503);
    assertThat(ready.body()).contains("without a link to its primary");
  }

  @Test
  void off_unlessAskedFor() {
    server = RunningServer.started();
    assertThat(server.ask("CONFIG", "GET", "admin-port")).contains("$1\r\n0\r\n");
    assertThat(Thread.getAllStackTraces().keySet())
        .noneMatch(thread -> thread.getName().startsWith("admin-port"));
  }
}
