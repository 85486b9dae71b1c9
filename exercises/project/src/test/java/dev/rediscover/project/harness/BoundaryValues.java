package dev.rediscover.project.harness;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Strings that a server changes if it trims, splits, decodes or parses its data. Random bytes
/// rarely have these forms, so each stage that gives data a new path sends all of them through it.
public final class BoundaryValues {
  /// The values that an inline command can carry. In UTF-8, Å and à end with bytes that some
  /// libraries take for white space.
  public static final List<String> WORDS =
      List.of("0", "007", "-0", "+1", "1.0", "null", "$-1", "*1", "a\\nb", "\303\205\303\240");

  private static final List<String> BINARY =
      List.of("", " ", " a ", "\ta\t", "\r\n", "\na\n", "\r\na\r\n", "\0a\0", "\"a\"", "\377\376");

  private static final String EVERY_BYTE =
      IntStream.range(0, 256).mapToObj(Character::toString).collect(Collectors.joining());

  public static final List<String> ALL =
      Stream.of(BINARY, WORDS, List.of("\r\n$1\r\na\r\n", EVERY_BYTE))
          .flatMap(List::stream)
          .toList();

  private BoundaryValues() {}

  /// A key for each value. The keys contain `name`, which may be a hash tag, and differ only in the
  /// bytes around it.
  public static SequencedMap<String, String> byKey(String name) {
    var entries = new LinkedHashMap<String, String>();
    for (String value : ALL) {
      entries.put(value.equals(EVERY_BYTE) ? name + value : value + name + value, value);
    }
    return entries;
  }

  /// Sets the keys of [#byKey], the first one last, so that a failure shows it next to its GET.
  public static void set(StageClient client, String name) {
    byKey(name).reversed().forEach((key, value) -> client.expect(OK, "SET", key, value));
  }

  /// Reads the keys of [#byKey].
  public static void expect(StageClient client, String name) {
    byKey(name).forEach((key, value) -> client.expect(bulk(value), "GET", key));
  }
}
