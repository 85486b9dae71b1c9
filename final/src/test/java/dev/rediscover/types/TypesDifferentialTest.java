package dev.rediscover.types;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.collection.ShortestDouble;
import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.types.testing.BitmapCommandMaker;
import dev.rediscover.types.testing.CommandMaker;
import dev.rediscover.types.testing.GeoCommandMaker;
import dev.rediscover.types.testing.GroupCommandMaker;
import dev.rediscover.types.testing.HashCommandMaker;
import dev.rediscover.types.testing.HyperLogLogCommandMaker;
import dev.rediscover.types.testing.ListCommandMaker;
import dev.rediscover.types.testing.LongStringCommandMaker;
import dev.rediscover.types.testing.SetCommandMaker;
import dev.rediscover.types.testing.SortCommandMaker;
import dev.rediscover.types.testing.SortedSetCommandMaker;
import dev.rediscover.types.testing.StreamCommandMaker;
import dev.rediscover.types.testing.TransactionCommandMaker;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The same made-up commands to ours and to the real Redis, type by type: the replies must be equal
/// to the byte, except for an order that nobody promises.
///
/// `-Drediscover.commands=1000000` sends more of them, `-Drediscover.seed=…` others. When replies
/// differ, what was sent is cut down to the shortest list of commands that shows it, to be pasted into
/// redis-cli.
final class TypesDifferentialTest {
  private static final int COMMANDS = Integer.getInteger("rediscover.commands", 52_000);
  private static final long SEED = Long.getLong("rediscover.seed", 20_261);
  private static final Pattern LONG_DOUBLE =
      Pattern.compile("(,|\\$\\d+\r\n)(-?(?=[\\d.]{16})\\d+(\\.\\d+)?(e[+-]\\d+)?)(?=\r\n)");

  /// Commands between two FLUSHALLs, in both protocols by turns.
  private static final int ROUND = 1_000;

  private static final String[] LIMITS = {
    "CONFIG",
    "SET",
    // With a larger listpack limit, the encoding of a union would depend on the iteration order.
    "set-max-listpack-entries",
    "3",
    "set-max-intset-entries",
    "512",
    "zset-max-listpack-entries",
    "128",
    "hll-sparse-max-bytes",
    "3000",
    "stream-node-max-entries",
    "100",
    "stream-node-max-bytes",
    "4096"
  };

  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);
  @RegisterExtension static final RunningServer OURS = new RunningServer().withMovingClock();

  static Stream<Named<Function<Random, CommandMaker>>> types() {
    return Stream.of(
        Named.of("bitmap", BitmapCommandMaker::new),
        Named.of("geo", GeoCommandMaker::new),
        Named.of("group", GroupCommandMaker::new),
        Named.of("group counters", random -> new GroupCommandMaker(random, false)),
        Named.of("hash", HashCommandMaker::new),
        Named.of("hyperloglog", HyperLogLogCommandMaker::new),
        Named.of("list", ListCommandMaker::new),
        Named.of("long strings", LongStringCommandMaker::new),
        Named.of("set", SetCommandMaker::new),
        Named.of("sort", SortCommandMaker::new),
        Named.of("stream", StreamCommandMaker::new),
        Named.of("transaction", TransactionCommandMaker::new),
        Named.of("zset", SortedSetCommandMaker::new));
  }

  @ParameterizedTest
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  @MethodSource("types")
  void madeUpCommands_sentToBoth_areAnsweredAlike(Function<Random, CommandMaker> type) {
    long share = COMMANDS / types().count();
    try (Replies ours = new Replies(OURS.port());
        Replies theirs = new Replies(REDIS.port())) {
      for (int round = 0; round < share / ROUND; round++) {
        CommandMaker maker = type.apply(new Random(SEED + round));
        List<String[]> commands = Stream.generate(maker::next).limit(ROUND).toList();
        Pair pair = new Pair(ours, theirs, maker, round % 2 == 0 ? "2" : "3");
        if (pair.firstDifference(commands) >= 0) {
          String transcript = pair.transcript(pair.shortest(commands));
          assertThat(transcript).as("replies that differ from the real Redis").isEmpty();
        }
      }
    }
  }

  /// Both servers, and how they answer the same commands.
  private record Pair(Replies ours, Replies theirs, CommandMaker maker, String protocol) {
    /// From nothing on, with the limits that some commands change as they were.
    private List<String[]> whole(List<String[]> commands) {
      String[][] reset = {LIMITS, {"FLUSHALL"}, {"SET", "string", "value"}};
      return Stream.concat(Stream.of(reset), commands.stream()).toList();
    }

    private List<String> ask(Replies server, List<String[]> commands) {
      server.ask(List.of(new String[] {"RESET"}, new String[] {"HELLO", protocol}));
      List<String> replies = server.ask(whole(commands));
      return replies.subList(replies.size() - commands.size(), replies.size());
    }

    /// The first command that is answered otherwise, or -1.
    int firstDifference(List<String[]> commands) {
      List<String> expected = ask(theirs, commands);
      List<String> got = ask(ours, commands);
      for (int i = 0; i < commands.size(); i++) {
        String[] command = commands.get(i);
        String reply = maker.comparable(command, got.get(i));
        if (Stream.of(expected.get(i), withShortestScores(command, expected.get(i)))
            .noneMatch(allowed -> maker.comparable(command, allowed).equals(reply))) {
          return i;
        }
      }
      return -1;
    }

    /// Redis sometimes prints more digits than a score needs, as in 99999999999999990000000 for 1e23.
    private static String withShortestScores(String[] command, String reply) {
      return LONG_DOUBLE
          .matcher(reply)
          .replaceAll(match -> {
            String text = ShortestDouble.of(Double.parseDouble(match.group(2)));
            String header = match.group(1).equals(",") ? "," : "\\$" + text.length() + "\r\n";
            return command[0].startsWith("Z") ? header + text : "$0";
          });
    }

    /// Leaves out whatever is not needed for a difference: halves first, then smaller pieces (Zeller,
    /// Hildebrandt: Simplifying and isolating failure-inducing input, 2002).
    List<String[]> shortest(List<String[]> commands) {
      List<String[]> kept = new ArrayList<>(commands.subList(0, firstDifference(commands) + 1));
      for (int piece = kept.size() / 2; piece > 0; piece /= 2) {
        for (int from = 0; from + piece < kept.size(); ) {
          List<String[]> fewer = new ArrayList<>(kept);
          fewer.subList(from, from + piece).clear();
          int first = firstDifference(fewer);
          if (first >= 0) {
            kept = new ArrayList<>(fewer.subList(0, first + 1));
          } else {
            from += piece;
          }
        }
      }
      return kept;
    }

    /// What to type into redis-cli, and what both say to the last of it.
    String transcript(List<String[]> commands) {
      String typed =
          commands.stream()
              .map(words -> Stream.of(words).map(Show::show).collect(Collectors.joining(" ")))
              .collect(Collectors.joining("\n"));
      return String.format(
          Locale.ROOT,
          "HELLO %s\nFLUSHALL\nSET string value\n%s\n  Redis: %s\n  ours:  %s",
          protocol,
          typed,
          Show.show(ask(theirs, commands).getLast()),
          Show.show(ask(ours, commands).getLast()));
    }
  }
}
