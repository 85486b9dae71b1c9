package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.stages.EchoStageTest.WRONG_ARITY;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// Stage p1.3. SET, GET, DEL, EXISTS and DBSIZE.
@Exercise("p1.3")
class KeyspaceStageTest extends Stage {
  @Test
  void get_returnsTheLastValueThatWasSet() {
    StageClient client = sharedServer().connect().inline();
    String key = random.word();
    rule("GET of a missing key replies with the null bulk string");
    client.expect(NIL, "GET", key);
    rule("SET stores a value and replaces the previous one");
    for (String value : random.words(3)) {
      client.expect(OK, "SET", key, value);
      client.expect(bulk(value), "GET", key);
    }
    rule("keys are case-sensitive");
    client.expect(NIL, "GET", key.toUpperCase(Locale.ROOT));
    rule("a value is returned unchanged, also if it looks like a number or like RESP");
    for (String value : BoundaryValues.WORDS) {
      client.expect(OK, "SET", key, value);
      client.expect(bulk(value), "GET", key);
    }
    rule("a wrong number of arguments is an error");
    for (String command : List.of("SET k", "GET", "GET k k", "DEL", "EXISTS", "DBSIZE k")) {
      client.expect(WRONG_ARITY, command);
    }
  }

  @Test
  void data_outlivesTheConnection() {
    StageServer server = sharedServer();
    rule("all connections share one keyspace");
    String key = random.word();
    String value = random.word();
    StageClient writer = server.connect().inline();
    writer.expect(OK, "SET", key, value);
    writer.disconnect();
    server.connect().inline().expect(bulk(value), "GET", key);
  }

  @Test
  void delAndExists_countTheKeysThatExist() {
    StageClient client = start().connect().inline();
    List<String> keys = random.words(random.between(5, 20));
    rule("DBSIZE replies with the number of keys");
    client.expect(integer(0), "DBSIZE");
    keys.forEach(key -> client.expect(OK, "SET", key, random.word()));
    client.expect(OK, "SET", keys.getLast(), random.word());
    client.expect(NIL, "GET", random.word());
    client.expect(integer(keys.size()), "DBSIZE");
    rule("EXISTS counts each argument that names an existing key");
    client.expect(integer(3), "EXISTS", keys.get(0), random.word(), keys.get(1), keys.get(0));
    rule("DEL removes keys and replies with the number that it removed");
    client.expect(integer(2), "DEL", keys.get(0), random.word(), keys.get(1), keys.get(0));
    client.expect(NIL, "GET", keys.get(1));
    client.expect(integer(keys.size() - 2), "DBSIZE");
  }
}
