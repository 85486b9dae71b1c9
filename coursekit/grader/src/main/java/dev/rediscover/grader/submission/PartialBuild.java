package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.submission.Compiler.Compiled;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Compiles as many files of a submission as possible.
///
/// A file that does not compile is replaced by the starter's version, or dropped if the learner
/// added it. The reference solution is never used, so breaking a file cannot earn more than leaving
/// it untouched.
@NullMarked
final class PartialBuild {
  /// Bounds on the search for files that were excluded by mistake. A crash can take a minute.
  private static final int ATTEMPTS_MAX = 100;

  private static final int CRASHES_MAX = 3;

  private final Map<String, String> starter;
  private final Map<String, String> submitted;
  private final Compiler compiler;

  /// The compiler's messages for each excluded file.
  private final Map<String, String> excluded = new TreeMap<>();

  private int attempts;
  private int crashes;

  /// Both maps hold all sources of the module by their path under `src/main/java`.
  PartialBuild(Map<String, String> starter, Map<String, String> submitted, Compiler compiler) {
    this.starter = starter;
    this.submitted = submitted;
    this.compiler = compiler;
  }

  /// Returns the classes.
  ///
  /// @throws GraderFailure if the starter itself does not compile
  Compiled compile() {
    Compiled compiled = attempt();
    while (!compiled.error().isEmpty()) {
      List<String> suspects = suspects(compiled);
      if (suspects.isEmpty()) {
        throw new GraderFailure("the starter does not compile: " + compiled.error());
      }
      for (String path : suspects) {
        excluded.put(path, compiled.errorsByFile().getOrDefault(path, compiled.error()));
      }
      compiled = attempt();
    }
    return excluded.size() > 1 ? readmit(compiled) : compiled;
  }

  /// The files that [#compile()] excluded.
  List<BrokenFile> broken(Function<String, List<String>> exercisesOfPath) {
    return excluded.entrySet().stream()
        .map(file ->
            new BrokenFile(file.getKey(), file.getValue(), exercisesOfPath.apply(file.getKey())))
        .toList();
  }

  /// The changed files with errors. An empty file or a changed signature causes errors only in its
  /// callers, which may be the course's files; then the files that those mention are suspects.
  private List<String> suspects(Compiled failure) {
    List<String> changed =
        submitted.keySet().stream()
            .filter(path -> !excluded.containsKey(path))
            .filter(path -> !Objects.equals(submitted.get(path), starter.get(path)))
            .toList();
    List<String> reported = changed.stream().filter(failure.errorsByFile()::containsKey).toList();
    if (!reported.isEmpty()) {
      return reported;
    }
    List<String> mentioned = changed.stream().filter(path -> isMentioned(path, failure)).toList();
    return mentioned.isEmpty() ? changed : mentioned;
  }

  private boolean isMentioned(String path, Compiled failure) {
    String type = path.substring(path.lastIndexOf('/') + 1, path.length() - ".java".length());
    return failure.errorsByFile().keySet().stream()
        .anyMatch(caller -> starter.getOrDefault(caller, "").contains(type));
  }

  /// Takes back each file whose errors were caused by another file.
  private Compiled readmit(Compiled compiled) {
    Compiled best = compiled;
    int before;
    do {
      before = excluded.size();
      var paths = new ArrayList<>(excluded.keySet());
      // If two files declare the same class, the one at the course's path wins.
      paths.sort(Comparator.comparing(path -> !starter.containsKey(path)));
      for (String path : paths) {
        if (attempts >= ATTEMPTS_MAX || crashes >= CRASHES_MAX) {
          return best;
        }
        excluded.remove(path);
        Compiled trial = attempt();
        if (trial.error().isEmpty()) {
          best = trial;
        } else {
          excluded.put(path, trial.errorsByFile().getOrDefault(path, trial.error()));
        }
      }
    } while (excluded.size() < before && excluded.size() > 1);
    return best;
  }

  private Compiled attempt() {
    var sources = new TreeMap<>(submitted);
    sources.keySet().removeAll(excluded.keySet());
    starter.forEach(sources::putIfAbsent);
    Compiled compiled = compiler.compile(sources);
    attempts++;
    if (!compiled.error().isEmpty() && compiled.errorsByFile().isEmpty()) {
      crashes++;
    }
    return compiled;
  }
}
