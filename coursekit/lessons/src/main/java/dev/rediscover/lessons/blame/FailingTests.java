package dev.rediscover.lessons.blame;

import dev.rediscover.lessons.Fingerprint;
import dev.rediscover.lessons.source.SourceMembers;
import dev.rediscover.lessons.workspace.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The tests of a module that are worth a search.
final class FailingTests {
  private static final Pattern CHECK =
      Pattern.compile(
          "\"test\": \"([^\"]+)\", \"outcome\": \"(wrong|timed out|crashed|not done)\"");

  private final Path module;
  private final TreeMap<String, Integer> sizes = new TreeMap<>();

  FailingTests(Path module) {
    this.module = module;
  }

  /// What failed in the last run, as `-Dtest=` takes it; nothing if that isn't known.
  String lastTime() {
    Path board = module.resolve("target/board.json");
    if (!Files.exists(board)) {
      return "";
    }
    Matcher check = CHECK.matcher(Place.read(board));
    return String.join(",", check.results().map(found -> found.group(1)).toList());
  }

  /// The tests from the shortest to the longest, by their lines: the shortest says most.
  List<String> shortestFirst(Collection<String> tests) {
    return tests.stream().sorted(Comparator.comparingInt(this::size)).toList();
  }

  private int size(String test) {
    return sizes.computeIfAbsent(
        test,
        unused -> {
          String type = test.substring(0, test.indexOf('#'));
          String file = type.replaceFirst("\\$.*", "").replace('.', '/') + ".java";
          String method = test.substring(test.indexOf('#') + 1);
          return Fingerprint.files(module.resolve("src/test/java")).stream()
              .filter(each -> each.toString().replace('\\', '/').endsWith(file))
              .flatMap(each -> SourceMembers.of(Place.read(each)).stream())
              .filter(member -> member.name().equals(method))
              .mapToInt(member -> member.last() - member.first())
              .min()
              .orElse(Integer.MAX_VALUE);
        });
  }
}
