package dev.rediscover.types;

import static dev.rediscover.server.testing.Replies.ask;
import static dev.rediscover.types.testing.ReplicaLinks.awaitSame;
import static dev.rediscover.types.testing.ReplicaLinks.follow;
import static dev.rediscover.types.testing.ReplicaLinks.info;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.types.testing.MadeUpWrites;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Ours follows a real Redis and a real one follows ours: made-up commands of all types, a part of them before
/// the first sync, and cut links meanwhile. All hold the same in the end.
///
/// `-Drediscover.seed=…` makes up others.
@Timeout(120)
final class ReplicationDifferentialTest {
  /// All that is written while a link is cut fits into it.
  private static final String BACKLOG = "16mb";

  private static final long SEED = Long.getLong("rediscover.seed", 20_264);
  private static final int COMMANDS = 4_000;
  private static final int CUTS = 3;
  private static final String[] DELAY = {"--repl-diskless-sync-delay", "0"};
  private static final String[] DEBUG = {"--enable-debug-command", "yes"};

  private static RealRedis redis() {
    return RealRedis.started(
        DELAY[0], DELAY[1], DEBUG[0], DEBUG[1], "--repl-backlog-size", BACKLOG);
  }

  private static RunningServer ours() {
    return RunningServer.startedNow("repl-diskless-sync-delay", "0", "repl-backlog-size", BACKLOG);
  }

  /// redis <- ours <- redis: the two ends are compared by what Redis says of them itself.
  @Test
  void oursBetweenTwoOfRedis_passesAllOn() {
    try (RealRedis first = redis();
        RunningServer middle = ours();
        RealRedis last = redis()) {
      assertPassesAllOn(first.port(), middle.port(), last.port());
    }
  }

  /// ours <- redis <- ours.
  @Test
  void redisBetweenTwoOfOurs_passesAllOn() {
    try (RunningServer first = ours();
        RealRedis middle = redis();
        RunningServer last = ours()) {
      assertPassesAllOn(first.port(), middle.port(), last.port());
    }
  }

  private static void assertPassesAllOn(int first, int middle, int last) {
    Random random = new Random(SEED);
    write(first, random);
    follow(middle, first);
    try (Wire third = Wire.to(first)) {
      // What is written in one database before a sync and behind it: nobody says which one again.
      third.ask("SELECT", "3");
      third.ask("SET", "before", "1");
      awaitSame(first, middle);
      follow(last, middle);
      third.ask("SET", "behind", "1");
      for (int cut = 0; cut < CUTS; cut++) {
        write(first, random);
        third.ask("INCR", "cuts");
        awaitSame(first, middle);
        awaitSame(middle, last);
        ask(first, "CLIENT", "KILL", "TYPE", "replica");
        ask(middle, "CLIENT", "KILL", "TYPE", "replica");
        third.ask("INCR", "cuts");
        write(first, random);
        awaitSame(first, middle);
        awaitSame(middle, last);
      }
    }
    awaitEqual(first, last, "DEBUG", "DIGEST");
    awaitEqual(first, middle, "DBSIZE");
    assertThat(info(first, "sync_full")).as("full syncs of the first").isEqualTo("1");
    assertThat(info(middle, "sync_full")).as("full syncs of the middle").isEqualTo("1");
    assertThat(info(first, "sync_partial_ok")).isEqualTo("" + CUTS);
    assertThat(info(middle, "sync_partial_ok")).isEqualTo("" + CUTS);
  }

  /// A key that dies just now is gone from a replica a moment later.
  private static void awaitEqual(int one, int other, String... command) {
    Poll.eventually(
        String.join(" ", command) + " alike", () -> ask(one, command).equals(ask(other, command)));
  }

  /// Made-up commands of all types. Whether they do something does not matter.
  private static void write(int port, Random random) {
    try (Wire wire = Wire.to(port)) {
      new MadeUpWrites(random, 1).send(wire, COMMANDS);
    }
  }
}
