package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.RandomCommands.DEADLINES;
import static dev.rediscover.project.harness.RandomCommands.STRINGS;
import static dev.rediscover.project.stages.EchoStageTest.WRONG_ARITY;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.RandomCommands;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p2.5. Deadlines and lazy expiration.
@Exercise("p2.5")
class TtlStageTest extends Stage {
  @Test
  void pttl_reportsTheRemainingTime() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    long ttl = 1000L * random.between(1000, 9000);
    long since = System.currentTimeMillis();
    rule("PTTL is -2 for a missing key, and -1 for a key without a deadline");
    client.expect(integer(-2), "PTTL", key);
    client.expect(integer(0), "PEXPIRE", key, ttl);
    client.expect(OK, "SET", key, "1");
    client.expect(integer(-1), "PTTL", key);
    rule("EX counts seconds, PX and PEXPIRE milliseconds, PXAT and PEXPIREAT Unix milliseconds");
    client.expect(OK, "SET", key, "1", "EX", ttl / 1000);
    expectTtl(client, key, ttl, since);
    client.expect(OK, "SET", key, "1", "px", 2 * ttl);
    expectTtl(client, key, 2 * ttl, since);
    client.expect(OK, "SET", key, "1", "PXAT", since + 3 * ttl);
    expectTtl(client, key, 3 * ttl, since);
    client.expect(integer(1), "PEXPIRE", key, 4 * ttl);
    expectTtl(client, key, 4 * ttl, since);
    client.expect(integer(1), "PEXPIREAT", key, since + 5 * ttl);
    expectTtl(client, key, 5 * ttl, since);
    rule("PEXPIRE replaces a later deadline too");
    client.expect(integer(1), "PEXPIRE", key, ttl);
    long after = System.currentTimeMillis();
    rule("the remaining time decreases, and reading the key does not renew it");
    awaitClock(after + 60);
    client.expect(bulk(1), "GET", key);
    client.expect(integerBetween(1, ttl - 50), "PTTL", key);
    rule("a TTL may have more milliseconds than fit in 32 bits");
    client.expect(OK, "SET", key, "1", "EX", 5_000_000);
    awaitClock(System.currentTimeMillis());
    expectTtl(client, key, 5_000_000_000L, since);
  }

  @Test
  void invalidTime_isAnErrorAndChangesNothing() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    String missing = random.word();
    long since = System.currentTimeMillis();
    rule("the option of SET is case-insensitive");
    client.expect(OK, "SET", key, "1", "pxAt", since + 100_000);
    client.expect(OK, "SET", key, "1", "ex", 900);
    rule("a time in SET must be a positive integer, or else nothing changes");
    for (String option : List.of("EX", "PX", "PXAT")) {
      for (String time : List.of("0", "-5", "1.5", random.word())) {
        client.expect(error("ERR"), "SET", key, "2", option, time);
      }
      client.expect(error("ERR"), "SET", missing, "2", option, 0);
    }
    client.expect(bulk(1), "GET", key);
    expectTtl(client, key, 900_000, since);
    client.expect(NIL, "GET", missing);
    rule("a wrong number of arguments is an error");
    for (String command : List.of("PEXPIRE k", "PEXPIREAT k", "PERSIST", "PTTL", "PTTL k k")) {
      client.expect(WRONG_ARITY, (Object[]) command.split(" "));
    }
  }

  @Test
  void timeInThePast_expiresTheKey() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    long past = System.currentTimeMillis() - 5000;
    rule("a time in the past expires the key");
    for (String command : List.of("PEXPIRE -1", "PEXPIRE 0", "PEXPIREAT 0", "PEXPIREAT " + past)) {
      String[] words = command.split(" ");
      client.expect(OK, "SET", key, "1");
      client.expect(integer(1), words[0], key, words[1]);
      awaitClock(System.currentTimeMillis());
      client.expect(NIL, "GET", key);
    }
    client.expect(OK, "SET", key, "1");
    client.expect(OK, "SET", key, "2", "PXAT", past);
    client.expect(NIL, "GET", key);
  }

  @Test
  void deadline_isKeptByIncrAndClearedBySet() {
    StageClient client = sharedServer().connect();
    String key = random.word();
    long since = System.currentTimeMillis();
    rule("INCR keeps the deadline, and so does INCRBY");
    client.expect(OK, "SET", key, "1", "PX", 900_000);
    client.expect(integer(2), "INCR", key);
    client.expect(integer(7), "INCRBY", key, 5);
    expectTtl(client, key, 900_000, since);
    rule("SET without a time, PERSIST and DEL all clear the deadline");
    client.expect(OK, "SET", key, "1");
    client.expect(integer(-1), "PTTL", key);
    client.expect(integer(0), "PERSIST", key);
    client.expect(integer(1), "PEXPIRE", key, 900_000);
    client.expect(integer(1), "PERSIST", key);
    client.expect(integer(-1), "PTTL", key);
    client.expect(integer(1), "PEXPIRE", key, 900_000);
    client.expect(integer(1), "DEL", key);
    client.expect(integer(1), "INCR", key);
    client.expect(integer(-1), "PTTL", key);
  }

  @Test
  void expiredKey_isMissingForEveryCommand() {
    StageClient client = sharedServer().connect();
    rule("after its deadline, a key is missing for every command");
    for (int round = 0; round < 4; round++) {
      List<String> keys = random.words(10);
      keys.forEach(key -> client.expect(OK, "SET", key, "41", "PX", 5));
      awaitClock(System.currentTimeMillis() + 5);
      client.expect(NIL, "GET", keys.get(0));
      client.expect(integer(0), "EXISTS", keys.get(1));
      client.expect(integer(0), "DEL", keys.get(2));
      client.expect(integer(1), "INCR", keys.get(3));
      client.expect(integer(-1), "PTTL", keys.get(3));
      client.expect(integer(-2), "PTTL", keys.get(4));
      client.expect(integer(0), "PEXPIRE", keys.get(5), 900_000);
      client.expect(integer(0), "PERSIST", keys.get(6));
      client.expect(integer(0), "PEXPIREAT", keys.get(7), System.currentTimeMillis() + 900_000);
      client.expect(integer(5), "INCRBY", keys.get(8), 5);
      client.expect(OK, "SET", keys.get(9), "new");
      client.expect(bulk("new"), "GET", keys.get(9));
    }
  }

  @Test
  void randomCommands_matchAModel() {
    StageServer server = sharedServer();
    rule("any sequence of commands on strings and deadlines gets the specified replies");
    new RandomCommands(server, server.connect(), random).run(500, List.of(STRINGS, DEADLINES));
  }
}
