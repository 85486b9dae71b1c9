package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.RandomCommands.STRINGS;
import static dev.rediscover.project.stages.EchoStageTest.WRONG_ARITY;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.RandomCommands;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p1.4. INCR and INCRBY.
@Exercise("p1.4")
class CountersStageTest extends Stage {
  @Test
  void incr_countsFromZero() {
    StageClient client = sharedServer().connect().inline();
    String key = random.word();
    rule("INCR treats a missing key as 0, and stores the result as a string");
    client.expect(integer(1), "INCR", key);
    client.expect(integer(2), "INCR", key);
    client.expect(bulk(2), "GET", key);
    rule("counters are signed 64-bit integers");
    long start = 5_000_000_000L + random.between(0, 1_000_000);
    client.expect(OK, "SET", key, start);
    client.expect(integer(start + 1), "INCR", key);
    client.expect(integer(1 - start), "INCRBY", key, -2 * start);
    client.expect(integer(2 - start), "INCR", key);
    client.expect(integer(Long.MAX_VALUE), "INCRBY", random.word(), Long.MAX_VALUE);
    client.expect(integer(Long.MIN_VALUE), "INCRBY", key + "min", Long.MIN_VALUE);
    rule("an increment or a result of 0 is not special");
    client.expect(integer(0), "INCRBY", key + "zero", 0);
    client.expect(bulk(0), "GET", key + "zero");
    client.expect(integer(1), "EXISTS", key + "zero");
    rule("a wrong number of arguments is an error");
    for (String command : List.of("INCR", "INCR k 1", "INCRBY k", "INCRBY k 1 1")) {
      client.expect(WRONG_ARITY, command);
    }
  }

  @Test
  void nonNumericValue_isAnErrorAndStaysUnchanged() {
    StageClient client = sharedServer().connect().inline();
    String key = random.word();
    rule("a value or increment that is not an integer is an error, and nothing changes");
    for (String value : List.of(random.word(), "1.5", "12z", "9223372036854775808")) {
      String missing = random.word();
      client.expect(error("ERR"), "INCRBY", missing, value);
      client.expect(NIL, "GET", missing);
      client.expect(OK, "SET", key, value);
      client.expect(error("ERR"), "INCR", key);
      client.expect(error("ERR"), "INCRBY", key, -1);
      client.expect(bulk(value), "GET", key);
    }
  }

  @Test
  void overflow_isAnError() {
    StageClient client = sharedServer().connect().inline();
    String key = random.word();
    rule("a result outside the 64-bit range is an error, and nothing changes");
    client.expect(OK, "SET", key, Long.MAX_VALUE - 1);
    client.expect(integer(Long.MAX_VALUE), "INCR", key);
    client.expect(error("ERR"), "INCR", key);
    client.expect(error("ERR"), "INCRBY", key, Long.MAX_VALUE);
    client.expect(bulk(Long.MAX_VALUE), "GET", key);
    client.expect(OK, "SET", key, Long.MIN_VALUE);
    client.expect(error("ERR"), "INCRBY", key, -random.between(1, 99));
    client.expect(bulk(Long.MIN_VALUE), "GET", key);
    client.expect(integer(Long.MIN_VALUE + 1), "INCR", key);
  }

  @Test
  void randomCommands_matchAModel() {
    StageServer server = sharedServer();
    rule("any sequence of this week's commands gets the replies that the pages specify");
    new RandomCommands(server, server.connect().inline(), random).run(300, List.of(STRINGS));
  }
}
