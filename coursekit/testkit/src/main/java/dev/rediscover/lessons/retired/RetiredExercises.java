package dev.rediscover.lessons.retired;

import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.Fingerprint;
import dev.rediscover.lessons.ModuleSources;
import dev.rediscover.lessons.RetiredSources;
import dev.rediscover.lessons.SourcePaths;
import dev.rediscover.lessons.Syllabus;
import dev.rediscover.lessons.progress.LearnerCode;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A module's retired exercises, and the rules that the tools follow for them. Most modules have
/// none. An instance reads the learner's code once, so it serves a single operation.
@NullMarked
public final class RetiredExercises {
  /// The page that explains them to a learner.
  public static final String GUIDE = "coursekit/retired/README.md";

  /// The file that a copy of the course needs for [#isWithheld].
  public static final String POLICY = RetiredPolicy.FILE;

  /// A pattern for the folder of all retired exercises, which release 1.3.0 has at the root.
  public static final String FOLDER = "(?:coursekit/)?retired";

  /// Where an older updater leaves the student's versions in a handout's module.
  static final String CARRIED = "src/update/java/";

  /// A learner's results in both versions of the exercises.
  public interface Results {
    boolean hasPassed(String id);

    boolean hasRetiredPass(String id);
  }

  private final Path module;
  private final RetiredSources folder;
  private @Nullable RetiredCode code;

  /// @param module the learner's module
  public RetiredExercises(Path module) {
    this.module = module;
    folder = new RetiredSources(module);
  }

  /// The retired exercises of a handout's next release.
  ///
  /// @param release the handout's last release, if it has one
  /// @param git runs Git in the handout and returns its output
  public static RetiredHandout inHandout(
      Path root, List<String> modules, Optional<String> release, Function<String[], String> git) {
    return new RetiredHandout(root, modules, release, git);
  }

  /// Turns a copy of the course into a class's, which has only the modules that are listed by name.
  public static void restrictToClass(Path root) {
    new RetiredPolicy(RetiredPolicy.read(root).listed()).write(root);
  }

  public Path home() {
    return folder.home();
  }

  public Path tests() {
    return folder.tests();
  }

  /// The exercise files with their placeholders, by their path under the source root.
  public Map<String, Path> starters() {
    return folder.starters();
  }

  /// The exercise files and the given classes.
  public Map<String, Path> sources() {
    return folder.sources();
  }

  /// The classes that a learner's module gets from here, because the week no longer has them.
  public Map<String, Path> removedClasses() {
    return folder.removedClasses();
  }

  /// The released reference, by the path of the learner's file.
  public Map<String, Path> solutions() {
    Path root = home().resolve("src/solution/java");
    var files = new TreeMap<String, Path>();
    Fingerprint.files(root)
        .forEach(file -> files.put(SourcePaths.pathIn(root, file).replace(".txt", ""), file));
    return files;
  }

  /// Whether a test, named as `package.Class` or `package.Class#method`, is a retired one.
  public boolean hasTest(String name) {
    return folder.hasTest(name);
  }

  /// Whether the [RetiredPolicy] denies these exercises to the learner's class.
  public boolean isWithheld() {
    return RetiredPolicy.withholds(module);
  }

  /// Whether the [#POLICY] file denies them by itself, whatever release the class names.
  public boolean isUnlisted() {
    return !RetiredPolicy.read(module.resolveSibling(""))
        .allows(String.valueOf(module.getFileName()));
  }

  /// A submission, whose texts are keyed by their path under the source root.
  public RetiredSubmission in(Map<String, String> files) {
    return new RetiredSubmission(
        folder, new RetiredCode(module, path -> files.getOrDefault(path, "")), files);
  }

  /// The files to which an older updater may have carried the learner's version of a source, in
  /// order of precedence.
  ///
  /// @param clone the prefix of the learner's repository in a submission
  /// @param home the prefix of the module
  public List<String> carriedCopies(String path, String clone, String home) {
    Path source = Objects.requireNonNull(sources().get(path));
    String file = SourcePaths.pathIn(home().resolve("../..").normalize(), source);
    return List.of(home + CARRIED + path, clone + "coursekit/" + file, clone + file);
  }

  /// The sources whose labs replace the current ones, which would stop at a placeholder for a
  /// learner who has only retired code.
  public ModuleSources labs() {
    return new ModuleSources(
        folder.isInUse() && code().isOnlyCode() ? List.of(tests()) : List.of());
  }

  /// The exercises whose retired version the learner has written in full.
  public List<String> written() {
    return code().written();
  }

  /// The written exercises whose files replace given classes, so that the server runs them.
  public List<String> served() {
    return written().stream().filter(id -> !code().givenFiles(id).isEmpty()).toList();
  }

  /// The sources that a server leaves out if it runs only these retired exercises.
  public Set<String> unserved(Set<String> running) {
    var unused = new HashSet<>(removedClasses().keySet());
    code().started().stream()
        .filter(id -> !running.contains(id))
        .map(code()::givenFiles)
        .forEach(unused::addAll);
    return unused;
  }

  /// The fingerprint to store with a result of the retired tests.
  public String fingerprint() {
    return code().fingerprint();
  }

  public static boolean isFingerprint(String stored) {
    return stored.startsWith(RetiredCode.PREFIX);
  }

  /// The fingerprint under which a stored result counts now, or empty if it no longer does.
  ///
  /// A retired result lapses when its code changes. A pass that a release up to 1.2.0 recorded
  /// becomes one, but those of its steps lapse, because the current exercise has different steps.
  public Optional<String> carryOver(String id, boolean isPass, String stored) {
    if (isFingerprint(stored)) {
      return Optional.of(stored).filter(fingerprint()::equals);
    }
    if (LearnerCode.isLegacy(stored) && code().exercises().contains(ExerciseId.exercise(id))) {
      return isPass && written().contains(id) ? Optional.of(fingerprint()) : Optional.empty();
    }
    return Optional.of(stored);
  }

  /// Decides by a test's class name and exercise whether it runs, as the [#GUIDE] describes.
  ///
  /// @param isSelected whether the learner has asked for an exercise as a whole
  /// @param recorded the exercises whose retired version has a result
  public BiPredicate<String, String> chooseTests(
      Predicate<String> isSelected, Supplier<Set<String>> recorded) {
    List<String> written = folder.isInUse() ? written() : List.of();
    List<String> onlyOld =
        written.stream().filter(id -> isSelected.test(id) && code().isOnlyVersion(id)).toList();
    Set<String> known = written.isEmpty() ? Set.of() : recorded.get();
    return (test, id) ->
        hasTest(test)
            ? onlyOld.contains(id) || (written.contains(id) && !known.contains(id))
            : !onlyOld.contains(id);
  }

  /// The exercises that the learner has begun only in their retired version.
  public List<String> onlyRetired() {
    return code().onlyRetired();
  }

  /// The exercise to suggest for `id`. That is an earlier one if only its retired version is
  /// solved, because the new exercises cannot build on retired classes that are not given code.
  public String startFor(String id, Results results) {
    if (!folder.isInUse()
        || !code().exercises().contains(id)
        || (written().contains(id) && code().isOnlyVersion(id))) {
      return id;
    }
    var syllabus = new Syllabus(module);
    return code().exercises().stream()
        .takeWhile(earlier -> !earlier.equals(id))
        .filter(earlier -> !syllabus.isOptional(earlier) && code().givenFiles(earlier).isEmpty())
        .filter(earlier -> results.hasRetiredPass(earlier) && !results.hasPassed(earlier))
        .findFirst()
        .orElse(id);
  }

  /// Whether an exercise is unfinished, or an unfinished one needs its new version.
  public boolean isOpen(String id, Results results) {
    if (!results.hasRetiredPass(id)) {
      return !results.hasPassed(id);
    }
    return code().exercises().stream()
        .filter(later -> !results.hasPassed(later) && !results.hasRetiredPass(later))
        .anyMatch(later -> startFor(later, results).equals(id));
  }

  private RetiredCode code() {
    if (code == null) {
      code = new RetiredCode(module);
    }
    return code;
  }
}
