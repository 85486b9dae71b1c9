package dev.rediscover.server.commands;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.SameReplies;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The same commands to ours and to the real Redis: the replies must be equal to the byte.
final class ServerDifferentialTest {
  private static final int COMMANDS = 100_000;
  private static final int BATCH = 1_000;
  private static final int SHOWN = 20;

  @RegisterExtension
  static final RealRedis REDIS = new RealRedis(REDIS_7_4, "--enable-debug-command", "yes");

  @RegisterExtension
  static final RunningServer OURS = new RunningServer("enable-debug-command", "yes");

  @Test
  void connectionCommands_asRedisAnswersThem() {
    compare(CommandLists.CONNECTION);
  }

  @Test
  void clientCommands_asRedisAnswersThem() {
    compare(CommandLists.CLIENT);
  }

  @Test
  void configCommands_asRedisAnswersThem() {
    compare(CommandLists.CONFIG);
  }

  @Test
  void serverCommands_asRedisAnswersThem() {
    compare(CommandLists.SERVER);
  }

  @Test
  void keyCommands_asRedisAnswersThem() {
    compare(CommandLists.KEYS);
  }

  @Test
  void whatToolsLookAt_asRedisAnswersIt() {
    compare(CommandLists.WHAT_TOOLS_LOOK_AT);
  }

  @Test
  void wrongWords_areRefusedInRedisWords() {
    compare(AdminErrors.OF_DEBUG);
    compare(AdminErrors.OF_CLIENT);
    compare(AdminErrors.OF_ACL);
    compare(AdminErrors.OF_THE_OTHERS);
  }

  /// The sentences are ours; what they are about is not.
  @Test
  void help_ofEachContainer_isAboutTheSubcommandsThatRedisNames() {
    List<String> containers =
        List.of(
            "ACL", "CLIENT", "COMMAND", "CONFIG", "LATENCY", "MEMORY", "MODULE", "OBJECT", "PUBSUB",
            "SLOWLOG");
    try (Wire ours = OURS.connect();
        Wire theirs = Wire.to(REDIS.port())) {
      for (String container : containers) {
        assertThat(subcommands(ours.ask(container, "HELP")))
            .as(container)
            .isEqualTo(subcommands(theirs.ask(container, "HELP")));
      }
      assertThat(subcommands(theirs.ask("DEBUG", "HELP")))
          .containsAll(subcommands(ours.ask("DEBUG", "HELP")));
    }
  }

  private static Set<String> subcommands(String help) {
    Set<String> names = new TreeSet<>();
    help.lines()
        .skip(2)
        .filter(line -> line.startsWith("+") && !line.startsWith("+ "))
        .forEach(line -> names.add(line.substring(1).split(" ")[0]));
    return names;
  }

  @Test
  void helloOfAStranger_isRefusedInRedisWords() {
    String refused = null;
    for (int port : new int[] {REDIS.port(), OURS.port()}) {
      try (Wire boss = Wire.to(port)) {
        boss.ask("CONFIG", "SET", "requirepass", "secret");
        try (Wire stranger = Wire.to(port)) {
          String said = stranger.ask("HELLO", "3");
          refused = refused == null ? said : refused;
          assertThat(said).isEqualTo(refused).startsWith("-NOAUTH HELLO must be called");
        } finally {
          boss.ask("CONFIG", "SET", "requirepass", "");
        }
      }
    }
  }

  @Test
  void oddArguments_asRedisTakesThem() {
    compare(OddArguments.OF_SORT);
    // Redis 7.2 rejects some cursors that 7.0 accepts.
    try (RealRedis redis70 = RealRedis.started()) {
      SameReplies.assertSame(OURS.port(), redis70.port(), OddArguments.OF_SCANS);
    }
    compare(OddArguments.OF_PUBSUB_AND_MEMORY);
    compare(OddArguments.OF_LIMITS);
    compare(OddArguments.OF_CONFIG);
  }

  @Test
  @Timeout(60)
  void aHundredThousandCommands_pipelinedToBoth_areAnsweredAlike() {
    long seed = Long.getLong("rediscover.seed", 20_260);
    RandomCommands commands = new RandomCommands(seed);
    List<String> differences = new ArrayList<>();
    // These are week 2's commands, which follow Redis 7.0.
    try (RealRedis redis70 = RealRedis.started();
        Wire ours = OURS.connect();
        Wire theirs = Wire.to(redis70.port());
        Replies our = new Replies(OURS.port());
        Replies their = new Replies(redis70.port())) {
      assertThat(List.of(ours.ask("FLUSHALL"), theirs.ask("FLUSHALL"))).containsOnly("+OK\r\n");
      for (int batch = 0; batch < COMMANDS / BATCH && differences.size() < SHOWN; batch++) {
        List<String[]> sent = new ArrayList<>();
        for (int i = 0; i < BATCH; i++) {
          sent.add(commands.next());
        }
        differences.addAll(
            SameReplies.differences(our, their, sent, ServerDifferentialTest::withoutId));
      }
    }
    assertThat(differences.stream().limit(SHOWN))
        .as("replies that differ from the real Redis, seed " + seed)
        .isEmpty();
  }

  /// HELLO tells the connection's number, which is its own on each server, and the version.
  private static String withoutId(String reply) {
    return reply.startsWith("*14\r\n$6\r\nserver")
        ? reply.replaceAll(":\\d+\r\n\\$4", ":?").replaceAll("\\$\\d\r\n7\\.\\d\\.\\d+", "7")
        : reply;
  }

  private static void compare(String script) {
    SameReplies.assertSame(OURS.port(), REDIS.port(), script);
  }
}
