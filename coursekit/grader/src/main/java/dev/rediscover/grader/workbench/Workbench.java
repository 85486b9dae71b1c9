package dev.rediscover.grader.workbench;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.worker.Job;
import dev.rediscover.tools.worker.JobResult;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.WorkerPool;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What all proofs work with: the modules' marks, tests and reference results, each found out once,
/// and the workers.
///
/// Thread: the proof's.
public final class Workbench implements AutoCloseable {
  private final Course course;
  private final WorkerPool pool;
  private final Map<CourseModule, StarterTree> trees = new HashMap<>();
  private final Map<CourseModule, Path> testClasses = new HashMap<>();
  private final Map<CourseModule, List<Listed>> tests = new HashMap<>();
  private final Map<CourseModule, Map<String, TestResult>> references = new HashMap<>();

  /// How the tests of a module come out on its reference.
  ///
  /// @param results each test's result
  /// @param ran how many of them had to be run for this; the others are told by the build's reports
  public record Reference(Map<String, TestResult> results, int ran) {}

  /// A workbench on a course, with workers of its own.
  public Workbench(Course course, int workers, double limitSeconds) {
    this.course = course;
    this.pool = new WorkerPool(course.root(), workers, limitSeconds);
  }

  public Course course() {
    return course;
  }

  public WorkerPool pool() {
    return pool;
  }

  /// The module's marked solution.
  public StarterTree tree(CourseModule module) {
    return trees.computeIfAbsent(module, StarterTree::of);
  }

  /// True if the module has tests.
  public boolean hasTests(CourseModule module) {
    return !module.testSources().isEmpty();
  }

  /// True if the module has exercises or tests: if not, there is nothing to judge yet.
  public boolean isBuilt(CourseModule module) {
    return hasTests(module) || !tree(module).exercises().isEmpty();
  }

  /// All tests of a module.
  public List<Listed> tests(CourseModule module) {
    return tests.computeIfAbsent(module, _ -> hasTests(module) ? list(module) : List.of());
  }

  /// The project's tests hide the optional stages unless they are asked for.
  private List<Listed> list(CourseModule module) {
    Job job = job(module);
    var properties = new HashMap<>(job.properties());
    properties.put("rediscover.optional", "true");
    return pool.run(job.withProperties(properties).toList()).listed();
  }

  /// The tests of each exercise that the module's solution marks, in the order of the exercises. Ids
  /// that no solution has are the lessons' proof's to report.
  public Map<String, List<String>> testsByExercise(CourseModule module) {
    Map<String, List<String>> byExercise = new TreeMap<>(ExerciseId.IN_ORDER);
    for (Listed test : tests(module)) {
      if (!test.exercise().isEmpty()) {
        byExercise.computeIfAbsent(test.exercise(), unused -> new ArrayList<>()).add(test.test());
      }
    }
    if (!module.isDesign()) {
      byExercise.keySet().retainAll(tree(module).exercises().keySet());
    }
    return byExercise;
  }

  /// A job on the module's reference: all its tests.
  public Job job(CourseModule module) {
    var classpath = new ArrayList<Path>();
    classpath.add(testClasses(module));
    classpath.add(module.home().resolve("src/test/resources"));
    classpath.add(module.classes());
    classpath.addAll(module.dependencyClasses());
    List<Path> sources = List.of(module.solutionMain().resolve("java"), module.tests());
    Job job = Job.on(module.solutionHome(), classpath, testClasses(module), sources);
    // Loading the server takes longer than a lab's test, and Lua binds to one class loader.
    return module.isDesign()
        ? job.withProperties(Map.of(Job.RELOADED_PACKAGE, "dev.rediscover.design"))
        : job;
  }

  /// The compiled tests of a module: the build's, or ours where the build has none that are new enough.
  public Path testClasses(CourseModule module) {
    return testClasses.computeIfAbsent(
        module,
        unused -> {
          long sources = Texts.newestMillis(module.tests());
          sources = Math.max(sources, Texts.newestMillis(module.solutionMain()));
          for (CourseModule earlier : module.below()) {
            sources = Math.max(sources, Texts.newestMillis(earlier.solutionMain()));
          }
          boolean fresh = Texts.newestMillis(module.testClasses()) >= sources;
          return fresh ? module.testClasses() : compileTests(module);
        });
  }

  private Path compileTests(CourseModule module) {
    Path folder =
        course.root().resolve("coursekit/grader/target/course").resolve(module.folderName());
    Map<String, String> sources = Texts.read(module.testSources());
    var classpath = new ArrayList<File>();
    classpath.add(module.classes().toFile());
    module.dependencyClasses().forEach(classes -> classpath.add(classes.toFile()));
    classpath.addAll(MemoryCompiler.ownClasspath());
    MemoryCompiler.Compiled compiled = new MemoryCompiler().compile(sources, classpath);
    if (!compiled.error().isEmpty()) {
      throw new IllegalStateException(
          "the tests of "
              + module.name()
              + " don't compile; is a library of theirs missing in"
              + " coursekit/grader/pom.xml?\n"
              + compiled.error().indent(4));
    }
    TemporaryFiles.delete(folder);
    Unchecked.run(() -> MemoryCompiler.write(compiled.classes(), Files.createDirectories(folder)));
    return folder;
  }

  /// How some of the module's tests come out on the reference. Those without a current report of
  /// the build are run here.
  public Reference reference(CourseModule module, List<String> wanted) {
    Map<String, TestResult> known =
        references.computeIfAbsent(module, unused -> new HashMap<>(SurefireReports.read(module)));
    var results = new LinkedHashMap<String, TestResult>();
    var left = new ArrayList<String>();
    for (String test : wanted) {
      TestResult result = known.get(test);
      if (result == null) {
        left.add(test);
      } else {
        results.put(test, result);
      }
    }
    if (!left.isEmpty()) {
      // A class for each job, so that all workers have something to do.
      Map<String, List<String>> byClass = new LinkedHashMap<>();
      for (String test : left) {
        byClass
            .computeIfAbsent(test.substring(0, test.indexOf('#')), unused -> new ArrayList<>())
            .add(test);
      }
      // Lua's native library binds to one class loader, and a shared worker has one for each job.
      Job base = module.isServer() ? job(module).inOwnProcess() : job(module);
      List<Job> jobs = byClass.values().stream().map(base::withTests).toList();
      for (JobResult result : pool.run(jobs)) {
        result.tests().forEach(test -> results.put(test.test(), test));
      }
    }
    known.putAll(results);
    return new Reference(results, left.size());
  }

  @Override
  public void close() {
    pool.close();
  }
}
