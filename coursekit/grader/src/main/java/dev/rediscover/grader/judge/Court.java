package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.judge.Launch.Mode;
import dev.rediscover.grader.referee.Order;
import dev.rediscover.lessons.fixture.MachineLoad;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.tools.worker.LincheckUse;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import dev.rediscover.tools.worker.ThreadUse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Everything that it takes to judge submissions of one module, tried on our own solution first.
///
/// A test that our solution doesn't pass here counts for nobody: that's our fault, or the machine's.
///
/// Thread: any.
public final class Court implements AutoCloseable {
  private final CourseModule module;
  private final List<Listed> tests;
  private final Map<String, String> groups;
  private final Path testClasses;
  private final Path scratch;
  private final Kit kit;
  private final Launch launch;
  private final Map<String, Mode> modes = new TreeMap<>();
  private final Map<String, String> faults = new TreeMap<>();

  /// Packs what is needed.
  ///
  /// @param tests the tests that judge exercises
  /// @param groups the group of each test that two [Timeouts] of a submission may keep from running
  /// @param settings system properties that they read
  public Court(
      CourseModule module,
      List<Listed> tests,
      Map<String, String> groups,
      Path testClasses,
      Limits limits,
      Map<String, String> settings) {
    this.module = module;
    this.tests = tests;
    this.groups = groups;
    this.testClasses = testClasses;
    try {
      scratch = Scratch.make();
      Launch.show(scratch);
      Path folder = Files.createDirectory(scratch.resolve("kit"));
      kit = new Kit(module, testClasses, folder);
      Launch.show(folder);
      FileBytes.list(folder).forEach(Launch::show);
      launch = new Launch(kit, limits, Sandbox.ofThisMachine(), settings);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the grader's working directory", e);
    }
  }

  /// What submissions run on.
  public Kit kit() {
    return kit;
  }

  /// Runs all tests on our own solution, to find out what each needs and which are no use here.
  ///
  /// @return why a test counts for nobody, by test
  public Map<String, String> tryOut() {
    faults.clear();
    for (Listed test : tests) {
      String type = test.test().substring(0, test.test().indexOf('#'));
      modes.put(test.test(), LincheckUse.by(type, testClasses) ? Mode.OPEN : Mode.STRICT);
    }
    Map<String, TestResult> first = runReference(test -> true);
    // A failure of the machine must not move a test to the open mode.
    first.putAll(runReference(suspects(first)::contains));
    List<String> again =
        modes.keySet().stream()
            .filter(test -> first.get(test).verdict() != Verdict.PASSED)
            .toList();
    again.forEach(test -> modes.put(test, Mode.OPEN));
    for (TestResult result : runReference(again::contains).values()) {
      if (hasSymptom(result) || mayBeTooSlow(result)) {
        throw referenceFailure(result);
      }
      if (result.verdict() != Verdict.PASSED) {
        faults.put(result.test(), result.message());
      }
    }
    return Map.copyOf(faults);
  }

  /// Excluding a test for lack of time would make the maximum depend on the machine's load.
  private boolean mayBeTooSlow(TestResult result) {
    return result.verdict() == Verdict.TIMED_OUT
        || (module.isProject() && result.isRed() && MachineLoad.isOverloaded());
  }

  private Map<String, TestResult> runReference(Predicate<String> isWanted) {
    Map<String, byte[]> classes = new TreeMap<>();
    module
        .referenceClasses()
        .forEach((path, file) -> {
          if (path.endsWith(".class")) {
            classes.put(path.replaceFirst("\\.class$", "").replace('/', '.'), FileBytes.read(file));
          }
        });
    return run(launch, classes, module.isProject() ? classes : Map.of(), isWanted, Map.of());
  }

  private static GraderFailure referenceFailure(TestResult result) {
    return new GraderFailure(
        "the reference solution fails " + result.shortName() + " here: " + result.message());
  }

  private static boolean hasSymptom(TestResult result) {
    return result.isUnjudged() || (result.isRed() && FaultSymptoms.inTest(result.message()));
  }

  /// Takes what an earlier [#tryOut] of the same tests has found.
  public void remember(List<String> open, Map<String, String> known) {
    tests.forEach(
        test -> modes.put(test.test(), open.contains(test.test()) ? Mode.OPEN : Mode.STRICT));
    faults.putAll(known);
  }

  /// The tests that need more of the JVM than the others.
  public List<String> openTests() {
    return modes.keySet().stream().filter(test -> modes.get(test) == Mode.OPEN).toList();
  }

  /// Runs all usable tests but the omitted ones on a submission, and returns a result for each.
  ///
  /// @param server the classes of a project, whose stages start them in processes of their own
  /// @throws RuntimeException if that can't be done, which is not the submission's fault
  public Map<String, TestResult> judge(
      Map<String, byte[]> classes, Map<String, byte[]> server, List<String> omitted) {
    return judge(launch, classes, server, omitted);
  }

  /// The same for a project whose server is in another language.
  public Map<String, TestResult> judge(
      Map<String, byte[]> classes, BuiltServer server, List<String> omitted) {
    return judge(launch.with(server.properties()), classes, Map.of(), omitted);
  }

  /// Builds a server in another language from the texts of its files.
  public BuiltServer build(Map<String, String> files) {
    return BuiltServer.of(files, launch, scratch);
  }

  /// The note for a server that failed, if an [OldToolchain] may be the cause.
  public Optional<String> oldToolchain(Map<String, String> files, BuiltServer server) {
    return OldToolchain.note(files, server.error(), launch, scratch);
  }

  /// A failure that the machine may have caused counts only if it happens again, and the reference
  /// solution then passes the same exercise. A check that could not judge never counts.
  private Map<String, TestResult> judge(
      Launch launch,
      Map<String, byte[]> classes,
      Map<String, byte[]> server,
      List<String> omitted) {
    Predicate<String> isWanted = test -> !faults.containsKey(test) && !omitted.contains(test);
    Map<String, TestResult> results = run(launch, classes, server, isWanted, groups);
    List<String> suspects = suspects(results);
    if (!suspects.isEmpty()) {
      results.putAll(run(launch, classes, server, suspects::contains, groups));
      requireWorkingMachine(results);
      results.replaceAll((_, result) ->
          result.withMessage(result.message().replace(FaultSymptoms.OVERLOADED, "")));
    }
    return results;
  }

  /// All tests that ran for the exercises in which a failure has one of the [FaultSymptoms].
  private List<String> suspects(Map<String, TestResult> results) {
    List<Listed> ran = tests.stream().filter(test -> results.containsKey(test.test())).toList();
    List<String> exercises =
        ran.stream()
            .filter(test -> hasSymptom(results.get(test.test())))
            .map(Listed::exercise)
            .toList();
    return ran.stream()
        .filter(test -> exercises.contains(test.exercise()))
        .map(Listed::test)
        .toList();
  }

  private void requireWorkingMachine(Map<String, TestResult> results) {
    for (TestResult result : results.values()) {
      if (result.isUnjudged()) {
        throw new GraderFailure(
            "cannot judge " + result.shortName() + " here: " + result.message());
      }
    }
    // A submission may write more than the reference does.
    if (results.values().stream().anyMatch(one -> one.message().contains(FaultSymptoms.NO_SPACE))
        && Scratch.hasLessThan(launch.limits().diskMb(), scratch)) {
      throw Scratch.full();
    }
    for (TestResult result : runReference(suspects(results)::contains).values()) {
      if (result.verdict() != Verdict.PASSED) {
        throw referenceFailure(result);
      }
    }
  }

  private Map<String, TestResult> run(
      Launch launch,
      Map<String, byte[]> classes,
      Map<String, byte[]> server,
      Predicate<String> isWanted,
      Map<String, String> groups) {
    Map<Mode, List<Order.Part>> parts = new EnumMap<>(Mode.class);
    for (Mode mode : Mode.values()) {
      Map<String, List<String>> byExercise = new LinkedHashMap<>();
      for (Listed test : tests) {
        if (modes.get(test.test()) == mode && isWanted.test(test.test())) {
          byExercise.computeIfAbsent(test.exercise(), unused -> new ArrayList<>()).add(test.test());
        }
      }
      var ofMode = new ArrayList<Order.Part>();
      byExercise.forEach((exercise, ofIt) -> ofMode.add(part(mode, exercise, ofIt)));
      parts.put(mode, ofMode);
    }
    // A stage stops at its first failed check.
    var judge = new Judge(launch, scratch, !module.isProject(), new Timeouts(groups));
    Map<String, TestResult> results = judge.judge(classes, server, parts);
    for (String test : modes.keySet().stream().filter(isWanted).toList()) {
      results.putIfAbsent(
          test, new TestResult(test, Verdict.CRASHED, "", "the test was not reached", 1));
    }
    return results;
  }

  private Order.Part part(Mode mode, String exercise, List<String> ofIt) {
    // Lincheck tries thousands of interleavings by itself.
    List<String> again =
        mode == Mode.OPEN
            ? List.of()
            : ofIt.stream().filter(test -> ThreadUse.by(test, testClasses)).toList();
    return new Order.Part(exercise, ofIt, again, launch.limits().runs(), List.of());
  }

  @Override
  public void close() throws IOException {
    kit.close();
    TemporaryFiles.delete(scratch);
  }
}
