package dev.rediscover.lessons.retired;

import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.Fingerprint;
import dev.rediscover.lessons.RetiredSources;
import dev.rediscover.lessons.SourcePaths;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.lessons.progress.MemberTokens;
import dev.rediscover.lessons.progress.StateFile;
import dev.rediscover.lessons.source.Starter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a learner has written for the retired versions of a module's exercises. The board and the
/// grader both decide by it whether the retired tests apply.
@NullMarked
public class RetiredCode {
  /// How the fingerprint of a retired exercise's result begins.
  public static final String PREFIX = "retired:";

  private final Path module;
  private final UnaryOperator<String> source;

  /// For each starter, the exercise of each of its placeholders.
  private final Map<String, List<String>> placeholders = new TreeMap<>();

  private final Map<String, String> mine = new TreeMap<>();
  private @Nullable ExerciseSources current;

  /// @param source the learner's text for a path under the source root, or an empty string
  protected RetiredCode(Path module, UnaryOperator<String> source) {
    this.module = module;
    this.source = source;
    for (Map.Entry<String, Path> starter : new RetiredSources(module).starters().entrySet()) {
      placeholders.put(starter.getKey(), Starter.placeholders(StateFile.text(starter.getValue())));
      String text = source.apply(starter.getKey());
      if (!text.isEmpty()) {
        mine.put(starter.getKey(), text);
      }
    }
  }

  /// The code in a learner's module, or none if it cannot earn points in the learner's class.
  protected RetiredCode(Path module) {
    Path sources = module.resolve(SourcePaths.MAIN);
    this(
        module,
        RetiredPolicy.withholds(module) ? _ -> "" : path -> StateFile.text(sources.resolve(path)));
  }

  /// The exercises that have a retired version, in order.
  public List<String> exercises() {
    return placeholders.values().stream()
        .flatMap(List::stream)
        .distinct()
        .sorted(ExerciseId.IN_ORDER)
        .toList();
  }

  /// Those in which the learner has replaced a placeholder.
  public List<String> started() {
    return exercises().stream()
        .filter(id -> files(id).stream().anyMatch(path -> remaining(path, id) < total(path, id)))
        .filter(id -> givenFiles(id).stream().noneMatch(path -> delegates(path, id)))
        .toList();
  }

  /// Those that are started, while their current version is untouched.
  public List<String> onlyRetired() {
    return started().stream().filter(this::isOnlyVersion).toList();
  }

  boolean isOnlyVersion(String id) {
    return current().isUntouched(id);
  }

  /// Those in which the learner has replaced every placeholder.
  public List<String> written() {
    return started().stream()
        .filter(id -> files(id).stream().allMatch(path -> remaining(path, id) == 0))
        .toList();
  }

  /// Whether one is started, while all their current versions are untouched.
  boolean isOnlyCode() {
    return !started().isEmpty() && exercises().stream().allMatch(this::isOnlyVersion);
  }

  /// Covers all retired files, because their exercises depend on each other.
  public String fingerprint() {
    return PREFIX + Fingerprint.ofText(mine.toString());
  }

  /// The files of an exercise that are now given code, so that the rest of the course calls them.
  public List<String> givenFiles(String id) {
    Path given = module.resolve(SourcePaths.GIVEN);
    return files(id).stream().filter(path -> Files.exists(given.resolve(path))).toList();
  }

  private ExerciseSources current() {
    if (current == null) {
      current = ExerciseSources.of(module);
    }
    return current;
  }

  private List<String> files(String id) {
    return placeholders.keySet().stream().filter(path -> total(path, id) > 0).toList();
  }

  private int total(String path, String id) {
    return Collections.frequency(placeholders.getOrDefault(path, List.of()), id);
  }

  private int remaining(String path, String id) {
    String text = mine.get(path);
    return text == null ? total(path, id) : Collections.frequency(Starter.placeholders(text), id);
  }

  /// A class that has become given code delegates to the current exercise, and so does a copy of
  /// it. The retired tests would then pass code that the current tests reject.
  ///
  /// A missing file stands for the given class only if the learner has the current exercise too.
  private boolean delegates(String path, String id) {
    List<Path> currentFiles = current().files(id);
    String text = mine.get(path);
    if (text == null) {
      return currentFiles.stream()
          .map(module.resolve(SourcePaths.MAIN)::relativize)
          .anyMatch(file -> !source.apply(file.toString().replace('\\', '/')).isEmpty());
    }
    return currentFiles.stream()
        .map(file -> String.valueOf(file.getFileName()).replace(".java", ""))
        .anyMatch(type -> MemberTokens.usesType(text, type));
  }
}
