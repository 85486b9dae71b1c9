package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.RealPaths;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.judge.Kit;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.tools.options.Arguments;
import dev.rediscover.tools.options.GradeOptions;
import dev.rediscover.tools.worker.WorkerPool;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Builds the zip file that Gradescope turns into an autograder, for `--gradescope`.
///
/// It holds the compiled grader, its libraries and the graded modules, so that grading needs
/// neither Maven nor a network.
@NullMarked
public final class AutograderPackage {
  static final String COURSE = "course";
  static final String REPORT = "report";
  static final String OPTIONS = "autograder.properties";
  static final String SETTINGS = "grading.yaml";

  private final Course course;
  private final Path zip;

  private AutograderPackage(Course course, Path zip) {
    this.course = course;
    this.zip = zip;
  }

  /// Builds the package that the [GradeOptions] describe.
  public static void main(String[] args) throws IOException {
    GradeOptions options = Arguments.parse(new GradeOptions(), args);
    try {
      Properties stored = Grade.selection(options);
      stored.setProperty("cohort", Grade.cohort(options));
      Grade.warnIfGiven("--roster", options.roster, "Gradescope has its own");
      Grade.warnIfGiven("--extensions", options.extensions, "Gradescope has its own");
      Path file = RealPaths.ofOption(options.autograder);
      build(Course.at(Arguments.root()), stored, Grade.optionalFile(options.grading), file);
      System.out.println("Upload " + file + " to Gradescope. It contains the reference solution.");
    } catch (IllegalArgumentException e) {
      Refusal.end(e.getMessage());
    }
  }

  /// Writes the package to `file`.
  ///
  /// @param options the values of `cohort` and the [Grade#selection]
  /// @throws IllegalArgumentException if the grader would reject an option or the grading file
  static void build(Course course, Properties options, Optional<Path> grading, Path file)
      throws IOException {
    if (!file.toString().endsWith(".zip") || Files.isDirectory(file)) {
      throw new IllegalArgumentException("--gradescope must name a .zip file; it is " + file);
    }
    Settings settings = Grade.settings(course, grading);
    ClassRules rules = ClassRules.of(course);
    List<CourseModule> modules =
        Assignment.of(course, settings, rules, name -> options.getProperty(name, "")).modules();
    Files.createDirectories(file.toAbsolutePath().getParent());
    Path partial = file.resolveSibling(file.getFileName() + ".part");
    Files.deleteIfExists(partial);
    // Most of the package is jars, which are compressed already.
    var format = Map.of("create", true, "enablePosixFileAttributes", true, "noCompression", true);
    try {
      try (FileSystem zip = FileSystems.newFileSystem(partial, format)) {
        var builder = new AutograderPackage(course, zip.getPath("/"));
        builder.addScripts();
        builder.addGrader();
        builder.addModules(modules);
        // Renaming an uncompressed entry would corrupt it.
        Texts.write(zip.getPath("/", REPORT, ClassRules.FILE), rules.text());
        String yaml = grading.map(TextDecoder::read).orElse("");
        Files.writeString(zip.getPath(SETTINGS), yaml);
        try (Writer out = Files.newBufferedWriter(zip.getPath(OPTIONS))) {
          options.store(out, null);
        }
      }
      Files.move(partial, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  private void addScripts() throws IOException {
    for (String name : List.of("setup.sh", "run_autograder", "grader.sh")) {
      addScript(name, FileBytes.resource(getClass(), "/gradescope/" + name).orElseThrow());
    }
    for (String name : List.of("find-jdk25.sh", "collector.sh")) {
      addScript(name, Files.readAllBytes(course.root().resolve("coursekit/launcher/" + name)));
    }
  }

  /// Decoding removes the carriage returns that a checkout on Windows adds.
  private void addScript(String name, byte[] script) throws IOException {
    Path file = Files.writeString(zip.resolve(name), TextDecoder.decode(script));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /// Copies this process's class path. Submissions are compiled against its jars, so the course's
  /// own modules must stay out of it.
  private void addGrader() throws IOException {
    var classpath = new ArrayList<String>();
    for (String entry : WorkerPool.libraries(course.root())) {
      Path path = Path.of(entry);
      boolean isNeeded =
          Files.isDirectory(path)
              ? Stream.of("grader", "tools", "lessons", "simulator")
                  .anyMatch(own -> Files.isDirectory(path.resolve("dev/rediscover/" + own)))
              : Files.exists(path);
      if (isNeeded || Kit.isGivenRaft(path)) {
        String target = COURSE + "/coursekit/lib/" + classpath.size() + "/" + path.getFileName();
        copy(path, zip.resolve(target));
        classpath.add(target);
      }
    }
    Files.writeString(zip.resolve("classpath.txt"), String.join(":", classpath));
  }

  private void addModules(List<CourseModule> graded) throws IOException {
    // The grader tells the weeks and tracks apart by their files, and the pages say what is
    // optional.
    for (CourseModule module : course.graded()) {
      add(module.home().resolve("pom.xml"));
      add(module.solutionMain());
      add(module.starterMain());
      add(module.starterGiven());
      module.pages().values().forEach(this::add);
    }
    add(course.root().resolve(SharedRaft.MODULE).resolve("src/main"));
    try (var bench = new Workbench(course, 1, Grade.LIST_SECONDS)) {
      for (CourseModule module : graded) {
        if (!bench.hasTests(module)) {
          throw new IllegalArgumentException(module.name() + " has no tests to grade by");
        }
        var parts = new ArrayList<>(module.mutants());
        parts.add(module.home().resolve("src/test"));
        parts.addAll(module.referenceClasses().values());
        // The drills' pages, for their titles.
        parts.addAll(ExercisePages.markdownIn(module.home()));
        module.below().forEach(earlier -> parts.addAll(earlier.referenceClasses().values()));
        parts.forEach(this::add);
        copy(bench.testClasses(module), target(module.testClasses()));
      }
    }
  }

  private void add(Path path) {
    if (Files.exists(path) && !Files.exists(target(path))) {
      copy(path, target(path));
    }
  }

  private Path target(Path path) {
    return zip.resolve(COURSE).resolve(SourcePaths.pathIn(course.root(), path));
  }

  private static void copy(Path from, Path to) {
    for (Path file : Texts.walk(from)) {
      FileBytes.write(to.resolve(SourcePaths.pathIn(from, file)), FileBytes.read(file));
    }
  }
}
