package dev.rediscover.project.harness;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;

import dev.rediscover.lessons.AdviceExtension;
import java.util.AbstractList;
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
  private static final List<String> INLINE =
      List.of("0", "007", "-0", "+1", "1.0", "null", "$-1", "*1", "a\\nb", "\303\205\303\240");

  private static final List<String> ORDINARY = List.of("word");

  public static final List<String> WORDS = unlessClassIsOlder(INLINE);

  private static final List<String> BINARY =
      List.of("", " ", " a ", "\ta\t", "\r\n", "\na\n", "\r\na\r\n", "\0a\0", "\"a\"", "\377\376");

  private static final String EVERY_BYTE =
      IntStream.range(0, 256).mapToObj(Character::toString).collect(Collectors.joining());

  public static final List<String> ALL =
      unlessClassIsOlder(
          Stream.of(BINARY, INLINE, List.of("\r\n$1\r\na\r\n", EVERY_BYTE))
              .flatMap(List::stream)
              .toList());

  private BoundaryValues() {}

  /// Whether the running check may send such values. Release 1.4.0 added them to the main check of
  /// most stages, and an older class must still pass the rest of that check.
  public static boolean areSent() {
    return AdviceExtension.appliesRulesOf("1.4.0");
  }

  /// A view that has only an ordinary word unless the values [#areSent].
  private static List<String> unlessClassIsOlder(List<String> values) {
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        return (areSent() ? values : ORDINARY).get(index);
      }

      @Override
      public int size() {
        return (areSent() ? values : ORDINARY).size();
      }
    };
  }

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
