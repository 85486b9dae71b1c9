package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p2.1. Requests as RESP arrays of binary-safe strings.
@Exercise("p2.1")
class RespRequestsStageTest extends Stage {
  @Test
  void arraysAndInlineCommands_bothWork() {
    StageClient client = sharedServer().connect();
    rule("a request that starts with * is an array of bulk strings; any other is inline");
    String text = random.word();
    client.sendRaw(ServerReply.command("ECHO", text));
    client.receive(bulk(text));
    client.sendRaw("PING\r\n");
    client.receive(PONG);
    client.expect(bulk(text), "echo", text);
  }

  @Test
  void keysAndValues_areBinarySafe() {
    StageClient client = sharedServer().connect();
    rule("a bulk string may contain any bytes, and its length counts bytes");
    String key = random.word() + " \r\n\377";
    for (String value :
        List.of("", "a b\r\nc", "\0\303\050\377", random.bytes(random.between(300, 900)))) {
      client.expect(OK, "SET", key, value);
      client.expect(bulk(value), "GET", key);
    }
    client.expect(NIL, "GET", key.replace('\377', '\376'));
    rule("keys and values keep any bytes, including white space at either end");
    String name = random.word();
    BoundaryValues.set(client, name);
    BoundaryValues.expect(client, name);
    BoundaryValues.ALL.forEach(value -> client.expect(bulk(value), "ECHO", value));
    rule("an empty value exists, and is not an integer");
    client.expect(OK, "SET", key, "");
    client.expect(integer(1), "EXISTS", key);
    client.expect(error("ERR"), "INCR", key);
    client.expect(integer(1), "DEL", key);
  }

  @Test
  void malformedRequest_getsAnErrorAndClosesTheConnection() {
    StageServer server = sharedServer();
    rule("a malformed request gets a protocol error, and the server closes that connection");
    var requests = new ArrayList<>(List.of("*x\r\n", "*1\r\n:5\r\n"));
    for (String length : List.of("-7", "x", "" + ((512 << 20) + 1), "9999999999", "4294967297")) {
      requests.add("*1\r\n$" + length + "\r\n");
    }
    requests.add("*2\r\n$4\r\nECHO\r\n$-1\r\n");
    for (String bad : requests) {
      StageClient client = server.connect();
      client.sendRaw(bad);
      client.receive(error("ERR Protocol error:"));
      client.expectClosed();
    }
  }
}
