package dev.rediscover.tools.worker;

import dev.rediscover.lessons.fixture.WaitLimit;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What a worker is to do: compile some changed sources, and run some tests on top of them.
///
/// @param name what it is for, as people say it
/// @param folder the folder that the worker runs in
/// @param classpath folders and jars, the first wins; the pool's own libraries come after them
/// @param testClasses the folder of the compiled tests; also on the classpath
/// @param sources the changed sources by path: `dev/rediscover/store/Dict.java`
/// @param allSources folders with all sources of the module and its tests, the base of `sources`.
///     They are compiled too when a change reaches a constant that other classes hold a copy of
/// @param tests the tests to run, `dev.rediscover.store.DictTest#find`, or whole classes;
///     empty for all
/// @param listOnly true to name the tests and run none
/// @param ownProcess true for a process of its own that has all classes on its classpath; else the
///     worker loads them in a class loader of the job's
/// @param limitSeconds how long a test may take; 0 for as long as the pool says
/// @param properties the system properties to set before the tests are loaded
/// @param board true for a learner's run: the board listens, the output is passed on, and the worker
///     sets no time limit
public record Job(
    String name,
    Path folder,
    List<Path> classpath,
    Path testClasses,
    Map<String, String> sources,
    List<Path> allSources,
    List<String> tests,
    boolean listOnly,
    boolean ownProcess,
    double limitSeconds,
    Map<String, String> properties,
    boolean board) {

  /// The property that names the only package, with those below it, that a shared worker loads again
  /// for each job. The worker then loads the rest of the classpath once, so all jobs in the same
  /// folder must set it.
  public static final String RELOADED_PACKAGE = "rediscover.reloaded";

  /// All tests of a folder of compiled tests, on the classes as they are.
  public static Job on(Path folder, List<Path> classpath, Path testClasses, List<Path> allSources) {
    return new Job(
        testClasses.toString(),
        folder,
        List.copyOf(classpath),
        testClasses,
        Map.of(),
        List.copyOf(allSources),
        List.of(),
        false,
        false,
        0,
        Map.of(),
        false);
  }

  /// The same job in a process of its own.
  public Job inOwnProcess() {
    return withMode(listOnly, true, board);
  }

  /// The same job, to name its tests and run none.
  public Job toList() {
    return withMode(true, ownProcess, board);
  }

  /// The same job with other tests.
  public Job withTests(List<String> others) {
    return withWork(name, sources, List.copyOf(others), limitSeconds, properties);
  }

  /// The same job with a time limit for each test of its own.
  public Job within(double seconds) {
    return withWork(name, sources, tests, seconds, properties);
  }

  /// The same job under another name on changed sources.
  public Job withSources(String newName, Map<String, String> changed) {
    return withWork(newName, Map.copyOf(changed), tests, limitSeconds, properties);
  }

  /// The same job with other system properties.
  public Job withProperties(Map<String, String> others) {
    return withWork(name, sources, tests, limitSeconds, Map.copyOf(others));
  }

  /// The same job for code that is known to be wrong, so that its tests do not wait long in vain.
  public Job withShortWaits() {
    var all = new HashMap<>(properties);
    all.put(WaitLimit.PROPERTY, "4");
    all.put(WaitLimit.IGNORES_LOAD, "true");
    return withProperties(all);
  }

  /// The same job with the board, in a process of its own.
  public Job withBoard() {
    return withMode(listOnly, true, true);
  }

  private Job withMode(boolean listOnly, boolean ownProcess, boolean board) {
    return new Job(
        name,
        folder,
        classpath,
        testClasses,
        sources,
        allSources,
        tests,
        listOnly,
        ownProcess,
        limitSeconds,
        properties,
        board);
  }

  private Job withWork(
      String name,
      Map<String, String> sources,
      List<String> tests,
      double limitSeconds,
      Map<String, String> properties) {
    return new Job(
        name,
        folder,
        classpath,
        testClasses,
        sources,
        allSources,
        tests,
        listOnly,
        ownProcess,
        limitSeconds,
        properties,
        board);
  }
}
