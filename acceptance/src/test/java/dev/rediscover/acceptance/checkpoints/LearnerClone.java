package dev.rediscover.acceptance.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A copy of the release build's clone, in which a learner follows the core path.
final class LearnerClone {
  private static final Pattern CORE_ROW = Pattern.compile("(?m)^\\| \\[(\\S+) .*\\| core \\|");
  private static final Pattern REGION =
      Pattern.compile("(?s)// (exercise|solution) (\\S+) begin([^\n]*)\n(.*?)// \\1 \\2 end");

  private final Path root = Scratch.directory("learner");
  private final Map<Path, String> starters = new HashMap<>();

  LearnerClone() {
    ExternalCommand.of("cp", "-a", ReleaseBuild.get().sources() + "/.", root).succeed();
  }

  Path root() {
    return root;
  }

  ExternalCommand type(String line) {
    return ExternalCommand.shell("exec " + line).in(root).env("REDISCOVER_PREPARED", "yes");
  }

  String page(int week, String name) throws IOException {
    return Files.readString(files("week*/week" + week + "/" + name).getFirst());
  }

  /// The IDs of a week's core exercises, in order.
  List<String> corePath(int week) throws IOException {
    return CORE_ROW.matcher(page(week, "README.md")).results().map(row -> row.group(1)).toList();
  }

  /// Solves the core exercises up to this week, and leaves all others as in the starter.
  void solveThrough(int week) throws IOException {
    var core = new HashSet<String>();
    for (int each = 1; each <= week; each++) {
      core.addAll(corePath(each));
    }
    assertThat(core).contains(week + ".0");
    solve(core, (_, source) -> source);
  }

  /// Solves some exercises with the reference's code, which `rewrite` may change first.
  void solve(Set<String> ids, BiFunction<Path, String, String> rewrite) throws IOException {
    for (Path solution : files("solutions/week*/src/main/*.java")) {
      Path file = root.resolve(root.resolve("solutions").relativize(solution));
      Matcher regions = REGION.matcher(rewrite.apply(file, Files.readString(solution)));
      if (regions.results().anyMatch(region -> ids.contains(region.group(2)))) {
        starters.putIfAbsent(file, Files.readString(file));
        Files.writeString(file, regions.replaceAll(r -> Matcher.quoteReplacement(code(r, ids))));
      } else if (starters.containsKey(file)) {
        Files.writeString(file, starters.remove(file));
      }
    }
  }

  private static String code(MatchResult region, Set<String> solved) {
    if (solved.contains(region.group(2))) {
      return region.group(4);
    }
    String task = region.group(2) + region.group(3).replaceAll("[\\\\\"]", "\\\\$0");
    return region.group(1).equals("exercise")
        ? "throw new UnsupportedOperationException(\"exercise " + task + "\");"
        : "";
  }

  /// Replaces code that the learner wrote in a class, until the next [#solveThrough].
  void edit(String className, String from, String to) throws IOException {
    Path file = files("week*/src/main/*/" + className + ".java").getFirst();
    String source = Files.readString(file);
    assertThat(starters.get(file)).doesNotContain(from);
    assertThat(source).containsOnlyOnce(from);
    Files.writeString(file, source.replace(from, to));
  }

  private List<Path> files(String pathspec) {
    return type("git ls-files '" + pathspec + "'").succeed().lines().map(root::resolve).toList();
  }
}
