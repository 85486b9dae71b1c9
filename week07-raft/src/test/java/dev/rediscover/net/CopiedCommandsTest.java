package dev.rediscover.net;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.consensus.Place;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.resp.Words;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The commands of your server, out of a log.
@Exercise(value = "8.1", points = 3)
@SmallTests
@SeeHint(1)
class CopiedCommandsTest {
  private static final long HOUR = 3_600_000;

  private final NodeCopy copy = new NodeCopy(() -> 10 * HOUR);
  private long index;

  private String run(NodeCopy on, long millis, int database, String... command) {
    byte[] entry = AgreedCommand.of(millis, database, Words.of(command), 0).entry();
    byte[] reply = on.apply(new Place(1, ++index), entry).join();
    return new String(reply, StandardCharsets.ISO_8859_1);
  }

  private String run(long millis, String... command) {
    return run(copy, millis, 0, command);
  }

  @Test
  @SeeHint(2)
  void command_runs_andItsReplyIsTheAnswer() {
    run(HOUR, "SET", "grape", "414");
    rule("applying an entry executes its command and returns the RESP reply")
        .did("SET grape 414", "INCR grape")
        .expect(":415\r\n")
        .got(run(HOUR, "INCR", "grape"));
    rule("an error reply is a normal result, not a failed future")
        .did("INCR grape melon")
        .expect("-ERR wrong number of arguments for 'incr' command\r\n")
        .got(run(HOUR, "INCR", "grape", "melon"));
  }

  @Test
  void command_runsInItsDatabase() {
    run(copy, HOUR, 3, "SET", "grape", "414");
    rule("a command runs in the database that its client had selected")
        .did("database 3: SET grape 414", "database 0: INCR grape")
        .expect(":1\r\n")
        .got(run(HOUR, "INCR", "grape"));
    rule("a command runs in the database that its client had selected")
        .did("database 3: INCR grape")
        .expect(":415\r\n")
        .got(run(copy, HOUR, 3, "INCR", "grape"));
  }

  @Test
  void time_isThatOfTheEntry() {
    var fast = new NodeCopy(() -> 20 * HOUR);
    for (NodeCopy each : new NodeCopy[] {copy, fast}) {
      run(each, HOUR, 0, "SET", "grape", "414", "PX", "100");
      rule("a command runs at its entry's timestamp, not at the local time")
          .did(
              "a machine whose clock is hours ahead",
              "at 1:00:00.000, SET grape 414 PX 100",
              "at 1:00:00.100, INCR grape")
          .expect(":415\r\n")
          .got(run(each, HOUR + 100, 0, "INCR", "grape"));
      rule("a key is expired once the entry's timestamp is past its expiration time")
          .did("at 1:00:00.101, INCR grape")
          .expect(":1\r\n")
          .got(run(each, HOUR + 101, 0, "INCR", "grape"));
    }
  }

  @LargeTest
  @Test
  @SeeHint(2)
  void everyEntry_isRecordedAsApplied() {
    index = 1L << 31;
    run(HOUR, "SET", "grape", "green");
    rule("apply records the entry's term and index in the field last, for the next snapshot")
        .did("entry 2^31 + 1 of term 1: SET grape green")
        .expect(new Place(1, index))
        .got(GivenField.read(copy, "last"));
    run(HOUR, "INCR", "grape");
    rule("an entry whose command replies with an error has been applied too")
        .did("entry 2^31 + 2 of term 1: INCR grape, which replies with an error")
        .expect(new Place(1, index))
        .got(GivenField.read(copy, "last"));
  }

  @Test
  void time_mayGoBackBetweenEntries() {
    run(HOUR, "SET", "grape", "414", "PX", "100");
    rule("a command runs at its own entry's timestamp, even if that is earlier than the last one")
        .did("at 1:00:00.000, SET grape 414 PX 100", "at 0:59:59.500, PTTL grape")
        .expect(":600\r\n")
        .got(run(HOUR - 500, "PTTL", "grape"));
  }

  @Test
  @SeeHint(2)
  void dataAndPosition_changeUnderOneLock() {
    var lock = new ContendedLock();
    GivenField.write(copy.node(), "lock", lock);
    var seen = new LinkedHashSet<String>();
    lock.rival =
        () ->
            seen.add(
                "keys: "
                    + copy.node().size()
                    + ", last: "
                    + ((Place) GivenField.read(copy, "last")).index());
    run(HOUR, "SET", "grape", "414");
    rule("whenever the store's lock is free, last is the last entry that the data includes")
        .did(
            "entry 1: SET grape 414", "another thread looks before and after each critical section")
        .expect(List.of("keys: 0, last: 0", "keys: 1, last: 1"))
        .got(List.copyOf(seen));
  }

  @Test
  @SeeHint(2)
  void entryThatChangesNothing_isRecordedAsApplied() {
    for (String command : List.of("GET grape", "DEL grape", "SET grape 414 XX", "UNKNOWN")) {
      run(HOUR, command.split(" ", -1));
      rule("last is the position of the latest entry, even if that entry changed no data")
          .did("the store is empty", "entry " + index + ": " + command)
          .expect(new Place(1, index))
          .got(GivenField.read(copy, "last"));
    }
  }

  @Test
  void localClock_isIgnored_evenIfItIsBehindTheEntry() {
    long timestamp = 1_800_000_000_123L;
    for (long skew : new long[] {-HOUR, -1, 1}) {
      var replica = new NodeCopy(() -> timestamp + skew);
      run(replica, timestamp, 0, "SET", "grape", "414", "PXAT", "" + (timestamp + 100));
      rule("a command runs at its entry's timestamp, not at the local time")
          .did("the local clock is off by " + skew + " ms")
          .did("at " + timestamp + ", SET grape 414 PXAT " + (timestamp + 100), "PTTL grape")
          .expect(":100\r\n")
          .got(run(replica, timestamp, 0, "PTTL", "grape"));
    }
  }
}
