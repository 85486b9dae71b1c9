package dev.rediscover.scripting;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.SameReplies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The same scripts to ours and to the real Redis: the replies must be equal to the byte, error texts and their line
/// numbers included.
@Timeout(60)
final class ScriptsDifferentialTest {
  private static final int RANDOM_SCRIPTS = 2_000;
  private static final int SHOWN = 20;

  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);

  @RegisterExtension
  static final RunningServer OURS =
      new RunningServer("strict-compatibility", "yes").withMovingClock();

  @BeforeEach
  void empty() {
    compare(
        "2",
        List.of(
            new String[] {"FLUSHALL"},
            new String[] {"SCRIPT", "FLUSH"},
            new String[] {"FUNCTION", "FLUSH"}));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3"})
  void core_asRedis(String protocol) throws IOException {
    compare(protocol, read("core.txt"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3"})
  void libraries_asRedis(String protocol) throws IOException {
    compare(protocol, read("libraries.txt"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3"})
  void functions_asRedis(String protocol) throws IOException {
    compare(protocol, read("functions.txt"));
  }

  /// What a text of the resources holds, as commands.
  private static List<String[]> read(String name) throws IOException {
    List<String[]> commands = new ArrayList<>();
    try (InputStream file =
        ScriptsDifferentialTest.class.getResourceAsStream("/scripting/" + name)) {
      String all = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
      for (String script : all.split("\n====\n")) {
        if (script.startsWith(">>")) {
          commands.add(new String[] {"FUNCTION", "LOAD", "REPLACE", script.substring(2).strip()});
        } else if (script.startsWith(">")) {
          commands.add(new String[] {"FUNCTION", "LOAD", script.substring(1).strip()});
        } else if (script.startsWith("!")) {
          commands.add(script.substring(1).strip().split(" "));
        } else if (!script.startsWith("--")) {
          commands.add(new String[] {"EVAL", script.strip(), "2", "k1", "k2", "a1", "a\377b"});
        }
      }
    }
    return commands;
  }

  /// Values go through each library and back, and their bytes are told on the way.
  @Test
  void randomValues_throughTheLibraries_asRedis() {
    long seed = Long.getLong("rediscover.seed", 20_261);
    Random random = new Random(seed);
    List<String[]> commands = new ArrayList<>();
    for (int i = 0; i < RANDOM_SCRIPTS; i++) {
      String value = value(random, 3);
      commands.add(
          new String[] {
            "EVAL",
            switch (i % 3) {
              case 0 -> "local j = cjson.encode({" + value + "}) return {j, cjson.decode(j)}";
              case 1 -> "local p = cmsgpack.pack(" + value + ") return {p, cmsgpack.unpack(p)}";
              default -> structScript(random);
            },
            "0"
          });
    }
    compare("2", commands);
  }

  private static String value(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 6 : 8)) {
      case 0 -> "" + random.nextInt(-300, 300);
      case 1 -> "" + random.nextLong(-1L << 40, 1L << 40);
      case 2 -> "" + random.nextInt(100_000) / 64.0;
      case 3 -> random.nextBoolean() ? "true" : "false";
      case 4, 5 -> "'" + text(random) + "'";
      case 6 -> "{" + value(random, depth - 1) + "," + value(random, depth - 1) + "}";
      default -> "{['" + text(random) + "']=" + value(random, depth - 1) + "}";
    };
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(40); i > 0; i--) {
      text.append(
          String.format(
              Locale.ROOT, "\\%03d", random.nextInt(4) == 0 ? random.nextInt(1, 256) : 'x'));
    }
    return text.toString();
  }

  private static String structScript(Random random) {
    StringBuilder format = new StringBuilder(random.nextBoolean() ? ">" : "<");
    format.append(random.nextBoolean() ? "!4" : "");
    StringBuilder numbers = new StringBuilder();
    for (int i = random.nextInt(1, 6); i > 0; i--) {
      format.append(List.of("b", "B", "h", "H", "i3", "I", "l", "d", "f").get(random.nextInt(9)));
      numbers.append(',').append(random.nextInt(-100, 100));
    }
    return String.format(
        Locale.ROOT,
        "local p = struct.pack('%s'%s) return {p, struct.unpack('%s', p)}",
        format,
        numbers,
        format);
  }

  private static void compare(String protocol, List<String[]> commands) {
    List<String[]> hello = List.<String[]>of(new String[] {"HELLO", protocol});
    try (Replies ours = new Replies(OURS.port());
        Replies theirs = new Replies(REDIS.port())) {
      ours.ask(hello);
      theirs.ask(hello);
      List<String> differences = SameReplies.differences(ours, theirs, commands, reply -> reply);
      assertThat(differences.stream().limit(SHOWN))
          .as("replies that differ from the real Redis")
          .isEmpty();
    }
  }
}
