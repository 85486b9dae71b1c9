package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.stages.EchoStageTest.WRONG_ARITY;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.Expected;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p2.2. Requests that are split at any byte, or that share a packet.
@Exercise("p2.2")
class PipeliningStageTest extends Stage {
  @Test
  void request_splitAtEveryByte_isReassembled() {
    StageServer server = sharedServer();
    StageClient client = server.connect();
    StageClient other = server.connect();
    rule("a request may arrive in any number of pieces");
    String text = " " + random.word() + "\r\n" + random.word() + "\r\n";
    for (String request : List.of(ServerReply.command("ECHO", text), "PING\r\n")) {
      for (int i = 0; i < request.length(); i++) {
        client.sendRaw(request.substring(i, i + 1));
        // This round trip gives the server time to read the byte alone.
        other.expect(PONG, "PING");
      }
      client.receive(request.startsWith("*") ? bulk(text) : PONG);
    }
  }

  @Test
  void pipelinedRequests_areAnsweredInOrder() {
    StageClient client = sharedServer().connect();
    rule("pipelined requests get one reply each, in order");
    client.pipeline(random.words(2000), word -> List.of("ECHO", word), Expected::bulk);
    client.pipeline(BoundaryValues.ALL, value -> List.of("ECHO", value), Expected::bulk);
  }

  @Test
  void completeRequest_beforeAnIncompleteOne_isAnsweredAtOnce() {
    StageClient client = sharedServer().connect();
    rule("the server answers each complete request, and keeps the bytes that follow it");
    String text = random.word();
    String second = ServerReply.command("ECHO", text);
    int cut = random.between(1, second.length() - 1);
    client.sendRaw(ServerReply.command("PING") + second.substring(0, cut));
    client.receive(PONG);
    client.sendRaw(second.substring(cut));
    client.receive(bulk(text));
  }

  @Test
  void largeValue_spansManyReads() {
    StageClient client = sharedServer().connect();
    rule("a request may be larger than the read buffer");
    String key = random.word();
    String value = random.bytes(random.between(900_000, 1_000_000));
    client.expect(OK, "SET", key, value);
    client.expect(bulk(value), "GET", key);
    client.expect(integer(1), "DEL", key);
  }

  @Test
  void pipeline_mayMixFormsAndErrors() {
    StageClient client = sharedServer().connect();
    rule("a pipeline continues after an inline command, an empty line and an error reply");
    String key = random.word();
    String incr = ServerReply.command("INCR", key);
    client.sendRaw(incr + "INCR " + key + "\n\r\n" + ServerReply.command("GET") + incr);
    List.of(integer(1), integer(2), WRONG_ARITY, integer(3)).forEach(client::receive);
    rule("the requests before a malformed one get their replies");
    client.sendRaw(incr + "*x\r\n");
    client.receive(integer(4));
    client.receive(error("ERR Protocol error:"));
    client.expectClosed();
  }
}
