package dev.rediscover.server.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.ScoreText;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.resp.DoubleText;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Describes the state of a server as lines of text, using only ordinary commands, so that two
/// builds can be compared.
public final class ServerContents {
  private static final int DATABASES = 16;
  private static final int LONGEST_VALUE = 400;
  private static final int BLOOM_PROBES = 2000;

  private ServerContents() {}

  /// Every key of every database with its type, expiry time and value, and every function library.
  public static List<String> data(Wire wire) {
    List<String> lines = new ArrayList<>();
    for (int db = 0; db < DATABASES; db++) {
      ask(wire, "SELECT", "" + db);
      for (String key : sorted(ask(wire, "KEYS", "*"), 1)) {
        lines.add("db" + db + " " + describe(wire, key));
      }
    }
    for (String library : List.of("first", "second")) {
      List<String> code = ask(wire, "FUNCTION", "LIST", "LIBRARYNAME", library, "WITHCODE");
      lines.add("library " + shorten(code));
    }
    return lines;
  }

  /// An existing key with its type, expiry time and value.
  public static String describe(Wire wire, String key) {
    String type = ask(wire, "TYPE", key).getFirst();
    String expiry = ask(wire, "PEXPIRETIME", key).getFirst();
    return String.join(" ", escape(key), type, expiry, shorten(value(wire, type, key)));
  }

  private static List<String> value(Wire wire, String type, String key) {
    return switch (type) {
      case "string" -> ask(wire, "GET", key);
      case "list" -> ask(wire, "LRANGE", key, "0", "-1");
      case "set" -> sorted(ask(wire, "SMEMBERS", key), 1);
      case "hash" -> hash(wire, key);
      case "zset" -> with17Digits(ask(wire, "ZRANGE", key, "0", "-1", "WITHSCORES"));
      case "stream" -> stream(ask(wire, "XINFO", "STREAM", key, "FULL", "COUNT", "0"));
      case "bloom-red" -> bloomFilter(wire, key);
      default -> throw new AssertionError(key + " has the type " + type);
    };
  }

  /// The fields with their values, followed by the expiry time of each field that has one.
  private static List<String> hash(Wire wire, String key) {
    List<String> values = new ArrayList<>(sorted(ask(wire, "HGETALL", key), 2));
    List<String> fields = sorted(ask(wire, "HKEYS", key), 1);
    var command = Stream.of("HPEXPIRETIME", key, "FIELDS", "" + fields.size());
    List<String> times = ask(wire, Stream.concat(command, fields.stream()).toArray(String[]::new));
    for (int i = 0; i < fields.size(); i++) {
      if (!times.get(i).equals("-1")) {
        values.add(fields.get(i) + " expires " + times.get(i));
      }
    }
    return values;
  }

  /// The parameters of a filter of `examples/bloom`, without its size in memory, and the numbers
  /// `n` for which it reports `item<n>`. The false positives among them depend on its bits.
  private static List<String> bloomFilter(Wire wire, String key) {
    List<String> values = new ArrayList<>(sorted(ask(wire, "BF.INFO", key), 2));
    values.removeIf(value -> value.startsWith("Size="));
    var items = IntStream.range(0, BLOOM_PROBES).mapToObj(i -> "item" + i);
    List<String> found =
        ask(wire, Stream.concat(Stream.of("BF.MEXISTS", key), items).toArray(String[]::new));
    IntStream.range(0, BLOOM_PROBES)
        .filter(i -> found.get(i).equals("1"))
        .forEach(i -> values.add("" + i));
    return values;
  }

  /// Drops the fields that depend on the memory layout or on the time of a replay.
  private static List<String> stream(List<String> info) {
    var unstable = List.of("radix-tree-keys", "radix-tree-nodes", "seen-time", "active-time");
    return IntStream.range(0, info.size())
        .filter(i -> i == 0 || !unstable.contains(info.get(i - 1)))
        .mapToObj(info::get)
        .filter(value -> !value.equals("active-time"))
        .toList();
  }

  /// Prints the scores as the first release did, so that the same numbers compare equal.
  private static List<String> with17Digits(List<String> pairs) {
    List<String> printed = new ArrayList<>(pairs);
    for (int i = 1; i < pairs.size(); i += 2) {
      printed.set(i, DoubleText.of(ScoreText.parse(Slice.of(pairs.get(i))), 17));
    }
    return printed;
  }

  /// Every user with all of its rules.
  public static List<String> users(Wire wire) {
    return sorted(ask(wire, "ACL", "LIST"), 1);
  }

  /// The given settings, and the users.
  public static List<String> settings(Wire wire, List<String> names) {
    List<String> lines = new ArrayList<>(users(wire));
    names.forEach(name -> lines.add(String.join(" ", ask(wire, "CONFIG", "GET", name))));
    return lines;
  }

  /// CLUSTER NODES without ping times and link states, and the current epoch.
  public static List<String> cluster(Wire wire) {
    List<String> lines = new ArrayList<>();
    for (String line : ask(wire, "CLUSTER", "NODES").getFirst().lines().sorted().toList()) {
      lines.add(line.replaceFirst(" \\d+ \\d+ (\\d+) (dis)?connected", " $1"));
    }
    lines.add("epoch " + RunningServer.value(wire.ask("CLUSTER", "INFO"), "cluster_current_epoch"));
    return lines;
  }

  private static List<String> ask(Wire wire, String... words) {
    return RespValues.of(wire.ask(words));
  }

  /// Sorts values in groups of `width`.
  private static List<String> sorted(List<String> values, int width) {
    return IntStream.range(0, values.size() / width)
        .mapToObj(i -> String.join("=", values.subList(i * width, (i + 1) * width)))
        .sorted()
        .toList();
  }

  /// The values themselves if they are short, or else their count, length and checksum.
  private static String shorten(List<String> values) {
    String all = Arrays.toString(values.stream().map(ServerContents::escape).toArray());
    return all.length() <= LONGEST_VALUE
        ? all
        : String.format(
            Locale.ROOT,
            "%d values, %d characters, checksum %s",
            values.size(),
            all.length(),
            UUID.nameUUIDFromBytes(all.getBytes(ISO_8859_1)));
  }

  private static String escape(String bytes) {
    return URLEncoder.encode(bytes, ISO_8859_1);
  }
}
