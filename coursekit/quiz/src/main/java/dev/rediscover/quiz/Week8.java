package dev.rediscover.quiz;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rediscover.consensus.Copy;
import dev.rediscover.consensus.Place;
import dev.rediscover.consensus.ReadWay;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The questions on a replicated store.
@NullMarked
final class Week8 {
  static final List<Generator> GENERATORS =
      List.of(
          new Generator(
              "8.1",
              "the follower used its own clock",
              new Form.Numbers(4, List.of()),
              Week8::timestamps),
          new Generator(
              "8.3",
              "staleness counted from a reply's arrival",
              new Form.Letters(5, true),
              Week8::staleness));

  private static void timestamps(Draft draft) {
    var commands = new ArrayList<String>();
    for (String key : List.of("a", "b")) {
      // Times end in 0 and TTLs in 5, so no entry meets a key exactly at its deadline.
      int ttl = 10 * draft.between(9, 40) + 5;
      commands.add("SET " + key + " " + draft.between(10, 90) + " PX " + ttl);
    }
    commands.addAll(draft.shuffled(List.of("INCR a", "INCR a", "INCR b", "INCR b")));
    draft.say(
        """
        INCR keeps a key's TTL, and creates a missing key with the value 1 and no TTL. A follower \
        of the Redis server on Ratis has no keys, and applies these entries:\
        """);
    draft.row("timestamp   follower's clock   command");
    long[] clock = {1000 + 10L * draft.between(1, 30)};
    LongSupplier ownClock = () -> clock[0];
    var follower = (Copy) Internals.create("net.NodeCopy", ownClock);
    var unfaithful = (Copy) Internals.create("net.NodeCopy", ownClock);
    long timestamp = 1000;
    for (String command : commands) {
      draft.row("%6d ms   %13d ms   %s", timestamp, clock[0], command);
      String reply = apply(follower, timestamp, command);
      String other = apply(unfaithful, clock[0], command);
      String key = command.split(" ")[1];
      String deadline = apply(follower, timestamp, "PEXPIRETIME " + key);
      String state = deadline.startsWith("-") ? "no TTL" : "the deadline " + deadline;
      draft.step("At %d, %s replies %s, and %s has %s.", timestamp, command, reply, key, state);
      if (command.startsWith("INCR")) {
        draft.append(reply, other);
      }
      timestamp += 10L * draft.between(2, 12);
      clock[0] = Math.max(clock[0], timestamp) + 10L * draft.oneOf(List.of(1, 2, 3, 15, 25));
    }
    draft.require(draft.answer.contains("1")); // A key expires on every sheet.
    draft.say("What are the results of the four INCR commands?");
  }

  /// Applies an entry for database 0, and returns its reply without the type's marker.
  private static String apply(Copy copy, long timestamp, String command) {
    byte[] text = (command + "\r\n").getBytes(US_ASCII);
    var entry = ByteBuffer.allocate(12 + text.length).putLong(timestamp).putInt(0).put(text);
    byte[] reply = copy.apply(new Place(1, 1), entry.array()).join();
    return new String(reply, US_ASCII).substring(1).strip();
  }

  private static void staleness(Draft draft) {
    draft.say(
        """
        A follower asks its leader for the commitIndex five times. A reply is pending until its \
        index is applied, and the follower ignores any reply that arrives meanwhile. Its \
        staleness is unknown at first, which exceeds every bound. Each row happens from left to \
        right, with all times in ms, and ends with a read that has a staleness bound:\
        """);
    draft.row("request   reply              then it applies   read");
    Object age = Internals.create("consensus.CopyAge");
    Object sinceReply = Internals.create("consensus.CopyAge");
    long committed = draft.between(10, 40);
    for (int i = 0; i < 5; i++) {
      String name = Draft.letter(i);
      long sent = 100L * (i + 1);
      long arrived = sent + 10L * draft.between(3, 6);
      long read = sent + 10L * draft.between(8, 9);
      // No staleness equals a bound, because it ends in 0.
      long bound = draft.oneOf(List.of(55, 75, 95, 125, 155, 175, 195, 255));
      committed += draft.between(3, 6);
      long applied = committed - draft.oneOf(List.of(0, 0, 1, 2));
      draft.row(
          "at %d    at %d: index %d   up to index %d    %s at %d, bound %d",
          sent, arrived, committed, applied, name, read, bound);
      long millis = staleness(age, sent, committed, applied, read);
      boolean isServed = ReadWay.of(false, bound, millis) == ReadWay.ANSWER;
      String state = "fresh as of " + (read - millis) + ", so " + millis + " ms stale";
      String outcome = isServed ? "served" : "redirected";
      draft.step("%s: %s: %s", name, millis == Long.MAX_VALUE ? "never fresh" : state, outcome);
      long tooLow = staleness(sinceReply, arrived, committed, applied, read);
      draft.include(name, isServed, ReadWay.of(false, bound, tooLow) == ReadWay.ANSWER);
    }
    draft.say("Which reads does the follower serve itself?");
  }

  private static long staleness(Object age, long asked, long committed, long applied, long now) {
    Internals.call(age, "heard", asked, committed);
    Internals.call(age, "applied", applied);
    return (long) Internals.call(age, "millis", now);
  }
}
