package dev.rediscover.tracking;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Clients that keep what they read, and are told when it's no longer true.
@Timeout(60)
final class TrackingTest {
  private static final long SEED = Long.getLong("rediscover.seed", 11);
  private static final String[] KEYS = {"a", "b", "ab", "list", "c"};
  private static final String PONG = "+PONG\r\n";

  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);

  @RegisterExtension
  static final RunningServer OURS = new RunningServer("strict-compatibility", "yes");

  private final Random random = new Random(SEED);

  private String key() {
    return KEYS[random.nextInt(KEYS.length)];
  }

  /// A command that changes keys, or may.
  private String[] write() {
    return switch (random.nextInt(9)) {
      case 0 -> new String[] {"DEL", key()};
      case 1 -> new String[] {"MSET", "a", "" + random.nextInt(9), "c", "" + random.nextInt(9)};
      case 2 -> new String[] {"RENAME", "a", key()};
      case 3 ->
          new String[] {"EVAL", "return redis.call('set', KEYS[1], ARGV[1])", "1", key(), "s"};
      case 4 -> (random.nextInt(4) == 0 ? "FLUSHALL ASYNC" : "PING").split(" ");
      case 5 -> new String[] {"SETNX", key(), "new"};
      default -> new String[] {"SET", key(), "" + random.nextInt(100)};
    };
  }

  /// What has come, up to the answer to a PING. Its order doesn't matter.
  private static List<String> news(Wire client) {
    client.sendCommand("PING");
    List<String> all = new ArrayList<>();
    for (String each = client.reply(); !each.equals(PONG); each = client.reply()) {
      all.add(each);
    }
    Collections.sort(all);
    return all;
  }

  /// cashews tracks and subscribes on one RESP2 connection.
  @Test
  void redirectToItself_invalidatesAsInRedis() {
    for (String mode : List.of("BCAST", "NOLOOP")) {
      try (Wire ours = OURS.connect();
          Wire ourWriter = OURS.connect();
          Wire redis = Wire.to(REDIS.port());
          Wire redisWriter = Wire.to(REDIS.port())) {
        assertThat(redirectedToItself(ours, ourWriter, mode))
            .anyMatch(message -> message.endsWith("invalidate\r\n*1\r\n$4\r\nmine\r\n"))
            .isEqualTo(redirectedToItself(redis, redisWriter, mode));
      }
    }
  }

  private static List<String> redirectedToItself(Wire reader, Wire writer, String mode) {
    String id = reader.ask("CLIENT", "ID").substring(1).strip();
    reader.ask("CLIENT", "TRACKING", "ON", "REDIRECT", id, mode);
    reader.ask("MGET", "early", "mine");
    // A message before SUBSCRIBE would be mistaken for a reply.
    writer.ask("SET", "early", "1");
    writer.ask("PING");
    var replies = new ArrayList<>(List.of(reader.ask("SUBSCRIBE", "__redis__:invalidate")));
    for (String command : List.of("SET mine 1", "FLUSHALL")) {
      writer.ask(command.split(" "));
      writer.ask("PING");
      replies.add(reader.ask("PING"));
      while (!replies.getLast().contains("pong")) {
        replies.add(reader.reply());
      }
    }
    return replies;
  }

  /// The client forgets what it's told to, and nothing else.
  @Test
  void whatAClientStillKeeps_isWhatTheServerHas(Wire reader, Wire other) {
    reader.ask("HELLO", "3");
    other.ask("HELLO", "3");
    reader.ask("CLIENT", "TRACKING", "ON");
    Map<String, String> kept = new HashMap<>();
    int hits = 0;
    for (int i = 0; i < 3_000; i++) {
      if (random.nextInt(3) == 0) {
        String key = key();
        kept.put(key, reader.ask("GET", key));
      } else {
        String[] command = write();
        if (random.nextInt(8) == 0) {
          // Its own changes are told behind the reply.
          reader.ask(command);
        } else {
          other.ask(command);
        }
      }
      for (String message : news(reader)) {
        assertThat(message).startsWith(">2\r\n$10\r\ninvalidate\r\n");
        if (message.endsWith("_\r\n")) {
          kept.clear();
        } else {
          kept.remove(message.split("\r\n")[5]);
        }
      }
      kept.forEach((key, value) ->
          assertThat(value).as("what is kept of %s", key).isEqualTo(other.ask("GET", key)));
      hits += kept.size();
    }
    assertThat(hits).as("how often something was kept").isGreaterThan(1_000);
  }

  /// What had to go is told before the reply, and must not go with that when it becomes an error.
  @Test
  void keyThatHadToGo_isTold_thoughTheCommandFails() {
    try (RunningServer server = RunningServer.started();
        Wire reader = server.connect()) {
      reader.ask("HELLO", "3");
      reader.ask("CLIENT", "TRACKING", "ON");
      reader.ask("SET", "grape", "414");
      reader.ask("GET", "grape");
      reader.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-random");
      reader.send("CONFIG SET maxmemory 1\r\nSET cherry 1\r\n");
      assertThat(reader.reply()).isEqualTo("+OK\r\n");
      assertThat(news(reader))
          .contains(">2\r\n$10\r\ninvalidate\r\n*1\r\n$5\r\ngrape\r\n")
          .anyMatch(each -> each.startsWith("-OOM "));
    }
  }

  /// One client that changes its mind about what it wants to be told, and one that writes.
  private List<String> tell(int port) {
    random.setSeed(SEED);
    List<String> story = new ArrayList<>();
    try (Wire reader = Wire.to(port);
        Wire other = Wire.to(port)) {
      other.ask("FLUSHALL");
      reader.ask("HELLO", "3");
      for (int i = 0; i < 4_000; i++) {
        boolean isReaders = random.nextInt(3) > 0;
        String[] command = isReaders ? readersCommand() : write();
        String reply = (isReaders ? reader : other).ask(command);
        story.add(String.join(" ", command) + " => " + reply + news(reader));
        if (command[command.length - 1].equals("OFF")) {
          // Redis goes on with what was read before, which is no use to a client that has missed
          // some news.
          other.ask("FLUSHALL");
        }
      }
    }
    return story;
  }

  private String[] readersCommand() {
    return switch (random.nextInt(14)) {
      case 0, 1 -> wish();
      case 2 -> new String[] {"CLIENT", "TRACKING", "OFF"};
      case 3 -> new String[] {"CLIENT", "CACHING", random.nextBoolean() ? "YES" : "NO"};
      case 4 -> new String[] {"CLIENT", "TRACKINGINFO"};
      case 5 -> new String[] {"CLIENT", "GETREDIR"};
      case 6 -> {
        String[] own = write();
        // What its script changes isn't its own change to Redis, if it's told of prefixes.
        yield own[0].equals("EVAL") ? new String[] {"PING"} : own;
      }
      case 7 -> new String[] {"EVAL", "return redis.call('get', KEYS[1])", "2", key(), key()};
      case 8 -> new String[] {"LRANGE", key(), "0", "1"};
      default -> new String[] {"GET", key()};
    };
  }

  private String[] wish() {
    List<String> words = new ArrayList<>(List.of("CLIENT", "TRACKING", "ON"));
    for (String option : new String[] {"BCAST", "OPTIN", "OPTOUT", "NOLOOP"}) {
      if (random.nextInt(4) == 0) {
        words.add(option);
      }
    }
    if (random.nextInt(5) == 0) {
      words.add("PREFIX");
      words.add(random.nextBoolean() ? "a" : "c");
    }
    return words.toArray(String[]::new);
  }

  @Test
  void whoeverIsTold_isToldWhatRedisTells() {
    List<String> theirs = tell(REDIS.port());
    List<String> ours = tell(OURS.port());
    for (int i = 0; i < theirs.size(); i++) {
      assertThat(ours.get(i))
          .as("seed %d, after %s", SEED, ours.subList(Math.max(0, i - 8), i))
          .isEqualTo(theirs.get(i));
    }
  }
}
