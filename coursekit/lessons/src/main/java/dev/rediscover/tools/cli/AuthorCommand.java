package dev.rediscover.tools.cli;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.question.Prediction;
import dev.rediscover.tools.options.AuthorOptions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Runs the programs in `coursekit/workshop`. They parse their options again, so the methods here
/// only name them.
@Command(
    name = "author",
    description = "Authors: generate, prove, format and lint the course.",
    footer = {"", "docs/authoring.md describes the course's material."})
@NullMarked
final class AuthorCommand implements Callable<Integer> {
  private static final String PACKAGE = "dev.rediscover.workshop.";
  private static final String FORMAT = "format.FormatAll";
  private static final String STARTERS = "starter.WriteStarters";

  /// The formatter and Error Prone use the compiler's internals.
  private static final List<String> COMPILER_ACCESS =
      Stream.of("api code comp file main model parser processing tree util".split(" "))
          .map(name -> "--add-opens=jdk.compiler/com.sun.tools.javac." + name + "=ALL-UNNAMED")
          .toList();

  private final Context context;

  @Spec private @Nullable CommandSpec spec;

  AuthorCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    context.requireFullCourse("author");
    command().usage(command().getErr());
    return CommandLine.ExitCode.USAGE;
  }

  @Command(description = "Generate the starters, test fingerprints and bug hunts.")
  int starters(@Mixin AuthorOptions.Starters options) {
    return run("starters", List.of(), STARTERS);
  }

  @Command(description = "Check the starters, tests, mutants and pages.")
  int prove(@Mixin AuthorOptions.Prove options) {
    return run("prove", List.of(), "proof.Prove");
  }

  @Command(description = "Find mutations of a solution that no test detects.")
  int pit(@Mixin AuthorOptions.Pit options) {
    return run("pit", List.of(), "pit.ChangeAll");
  }

  @Command(description = "Measure how many seeds a simulation needs for each mutant.")
  int seeds(@Mixin AuthorOptions.Seeds options) {
    return run("seeds", List.of(), "seeds.SeedsToKill");
  }

  @Command(description = "Print the hash and the checksums of a prediction's answer.")
  void prediction(
      @Parameters(paramLabel = "EXERCISE", description = "Such as 1.21.") String exercise,
      @Parameters(
              paramLabel = "ANSWER",
              arity = "1..*",
              description = "Put -- before it if a word begins with a hyphen.")
          List<String> answer) {
    context.requireFullCourse("author prediction");
    Prediction.main(new String[] {exercise, String.join(" ", answer)});
  }

  @Command(description = "Format the Java sources.")
  int format() {
    return run("format", COMPILER_ACCESS, FORMAT);
  }

  @Command(description = "Check the format of the Java sources, and lint them.")
  int lint() {
    return runLint(List.of());
  }

  @Command(description = "Format, regenerate and lint what has changed.")
  int tidy(
      @Parameters(
              paramLabel = "COMMIT",
              arity = "0..1",
              defaultValue = "HEAD",
              description = "Include the commits since this one, such as main.")
          String since) {
    context.requireFullCourse("author tidy");
    return Tidy.run(context.catalog().root(), since, new TidySteps(program("tidy")));
  }

  private final class TidySteps implements Tidy.Steps {
    private final ReferenceProgram program;

    TidySteps(ReferenceProgram program) {
      this.program = program;
    }

    @Override
    public int format(String commit) {
      return runAtRoot(program.java(main(COMPILER_ACCESS, FORMAT), List.of(commit)));
    }

    @Override
    public int writeStarters() {
      return runAtRoot(program.java(main(List.of(), STARTERS), List.of()));
    }

    @Override
    public int regenerate(String module, String tests) {
      System.out.println("Regenerating with " + tests + " ...");
      Build build = program.build();
      List<Path> modules = List.of(context.catalog().root().resolve(module));
      List<String> goals = List.of("test", "-Dtest=" + tests, "-Dregenerate");
      return build.exclusively(() -> build.maven(modules, goals));
    }

    @Override
    public int lint(String commit) {
      return runLint(List.of(commit));
    }
  }

  private int runLint(List<String> arguments) {
    ReferenceProgram program = program("lint");
    Build build = program.build();
    // The profile adds the linters, which no other build should download.
    String list = "target/lint-class-path.txt";
    List<String> goals =
        List.of(
            "test-compile", "dependency:build-classpath", "-Plint", "-Dmdep.outputFile=" + list);
    Build.require(build.exclusively(() -> build.maven(lintedModules(), goals)));
    Path folder = program.folder();
    var classPath = new ArrayList<>(List.of(folder.resolve("target/classes")));
    String libraries = Unchecked.get(() -> Files.readString(folder.resolve(list)));
    Stream.of(libraries.split(File.pathSeparator))
        .filter(library -> !library.endsWith("pom.xml"))
        .map(Path::of)
        .forEach(classPath::add);
    var main = new ArrayList<>(COMPILER_ACCESS);
    // It runs for minutes, so it needs the optimizing compiler and a large heap.
    main.addAll(List.of("-XX:+UseParallelGC", "-Xms2g", "-Xmx4g"));
    main.addAll(List.of("--sun-misc-unsafe-memory-access=allow", PACKAGE + "lint.Lint"));
    main.addAll(arguments);
    return runAtRoot(Programs.java(classPath, Map.of(), main));
  }

  /// Maven compiles the tests only of the modules that it is given.
  private List<Path> lintedModules() {
    Catalog catalog = context.catalog();
    Stream<Path> ours =
        Stream.concat(
                FileBytes.list(catalog.root().resolve("coursekit")).stream(),
                Stream.of("plugin-api", "final", "embedded", "benchmark")
                    .map(catalog.root()::resolve))
            .filter(module -> Files.isDirectory(module.resolve("src/test/java")));
    return Stream.concat(ours, catalog.modules().stream().map(catalog::reference)).toList();
  }

  private int run(String subcommand, List<String> flags, String mainClass) {
    return runAtRoot(program(subcommand).java(main(flags, mainClass)));
  }

  private static List<String> main(List<String> flags, String mainClass) {
    return Stream.concat(flags.stream(), Stream.of(PACKAGE + mainClass)).toList();
  }

  private int runAtRoot(ProcessBuilder java) {
    return Programs.run(java.directory(context.catalog().root().toFile()));
  }

  private ReferenceProgram program(String subcommand) {
    CommandLine named = Objects.requireNonNull(command().getSubcommands().get(subcommand));
    return new ReferenceProgram(context, named, "coursekit/workshop");
  }

  private CommandLine command() {
    return Objects.requireNonNull(spec).commandLine();
  }
}
