package dev.rediscover.tools.worker;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.TestMarks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs or lists tests on the JUnit Platform, in the class loader of one job.
public final class TestRun {
  private final ClassLoader loader;
  private final Path testClasses;
  private final List<String> tests;
  private final Map<String, String> configuration;
  private final boolean board;

  /// The tests of a job.
  TestRun(ClassLoader loader, Job job) {
    this(loader, job.testClasses(), job.tests(), Map.of(), job.board());
  }

  private TestRun(
      ClassLoader loader,
      Path testClasses,
      List<String> tests,
      Map<String, String> configuration,
      boolean board) {
    this.loader = loader;
    this.testClasses = testClasses;
    this.tests = tests;
    this.configuration = configuration;
    this.board = board;
  }

  /// Some tests that remember nothing: a submission could write such a file, and so choose the seeds.
  public TestRun(ClassLoader loader, List<String> tests) {
    this(loader, Path.of(""), tests, Map.of("jqwik.database", ""), false);
  }

  /// Names the test methods, each once.
  List<Listed> list() {
    Map<String, Listed> listed = new LinkedHashMap<>();
    withLoader(() -> {
      TestPlan plan = launcher().discover(request());
      for (TestIdentifier root : plan.getRoots()) {
        for (TestIdentifier each : plan.getDescendants(root)) {
          RunListener.method(each.getSource())
              .ifPresent(source -> listed.putIfAbsent(RunListener.name(source), listed(source)));
        }
      }
    });
    return List.copyOf(listed.values());
  }

  /// Runs the tests.
  ///
  /// @param started told the name of each test method before it runs
  /// @param finished told each result; a method that runs several times gives several
  public void run(Consumer<String> started, Consumer<TestResult> finished) {
    run(started, _ -> {}, finished);
  }

  /// The same, and tells `failing` the result so far when one invocation of a method fails.
  public void run(
      Consumer<String> started, Consumer<TestResult> failing, Consumer<TestResult> finished) {
    withLoader(() -> launcher().execute(request(), new RunListener(started, failing, finished)));
  }

  private void withLoader(Runnable work) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      work.run();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private Launcher launcher() {
    // The board is among the listeners of the classpath.
    return LauncherFactory.create(
        LauncherConfig.builder()
            .enableTestExecutionListenerAutoRegistration(board)
            .enableLauncherSessionListenerAutoRegistration(board)
            .build());
  }

  private LauncherDiscoveryRequest request() {
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(selectors())
        .filters(ClassNameFilter.includeClassNamePatterns(".*"))
        .filters((PostDiscoveryFilter) this::isWanted)
        .configurationParameters(configuration)
        .build();
  }

  private List<DiscoverySelector> selectors() {
    if (tests.isEmpty()) {
      return List.copyOf(DiscoverySelectors.selectClasspathRoots(Set.of(testClasses)));
    }
    var selectors = new ArrayList<DiscoverySelector>();
    for (String type : new HashSet<>(tests.stream().map(TestRun::typeOf).toList())) {
      selectors.add(DiscoverySelectors.selectClass(loader, type));
    }
    return selectors;
  }

  private static String typeOf(String test) {
    int hash = test.indexOf('#');
    return hash < 0 ? test : test.substring(0, hash);
  }

  private FilterResult isWanted(TestDescriptor descriptor) {
    Optional<MethodSource> method = RunListener.method(descriptor.getSource());
    return FilterResult.includedIf(
        tests.isEmpty()
            || method.isEmpty()
            || tests.contains(RunListener.name(method.get()))
            || tests.contains(outerClass(method.get())));
  }

  private static String outerClass(MethodSource source) {
    int dollar = source.getClassName().indexOf('$');
    return dollar < 0 ? source.getClassName() : source.getClassName().substring(0, dollar);
  }

  private static Listed listed(MethodSource source) {
    Optional<Exercise> exercise = TestMarks.exercise(source);
    return new Listed(
        RunListener.name(source),
        exercise.map(Exercise::value).orElse(""),
        exercise.map(Exercise::points).orElse(0),
        TestMarks.step(source),
        TestMarks.hint(source));
  }
}
