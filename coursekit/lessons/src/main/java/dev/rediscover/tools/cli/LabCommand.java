package dev.rediscover.tools.cli;

import dev.rediscover.lessons.build.BenchMain;
import dev.rediscover.lessons.build.Nearest;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.project.GivenHost;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.project.ServerBuild;
import dev.rediscover.lessons.project.ServerConfig;
import dev.rediscover.tools.runner.ModuleTests;
import dev.rediscover.tools.serve.LabClasses;
import dev.rediscover.tools.serve.LabMain;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "lab", description = "Run a lab or a lesson's server, or list them.")
@NullMarked
final class LabCommand implements Callable<Integer> {
  /// Without these flags, the embedded server's libraries print warnings above a lab's output.
  private static final List<String> QUIET_LIBRARIES =
      List.of(
          "--sun-misc-unsafe-memory-access=allow",
          "--enable-native-access=ALL-UNNAMED",
          "-Dslf4j.internal.verbosity=ERROR");

  private final Context context;

  @Option(names = "--reference", description = "Run it on the reference solution.")
  private boolean isReference;

  @Mixin private CommonOptions common = new CommonOptions();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      completionCandidates = Completions.LabNames.class,
      description = "The lab, such as first-server, or a week to list, such as week4.")
  private String name = "";

  @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "Passed to the lab.")
  private List<String> arguments = new ArrayList<>();

  LabCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Catalog catalog = context.catalog();
    SortedMap<String, Labs.Lab> labs = Labs.find(catalog.root());
    Map<String, String> options = common.over(context);
    if (name.isEmpty() || name.matches("week\\d+.*|system-design")) {
      Target target = name.isEmpty() ? NextExercise.of(catalog, options) : Target.of(catalog, name);
      LabList.of(catalog, labs, target).forEach(System.out::println);
      return 0;
    }
    Labs.Lab lab = labs.get(name);
    if (lab == null) {
      String meant =
          Nearest.to(name, labs.keySet()).map(n -> ": did you mean " + n + "?").orElse(".");
      throw new UsageError(
          "There is no lab " + name + meant, "To list the labs: " + CourseCommand.of("lab"));
    }
    Path module = lab.module();
    if (isReference && catalog.modules().contains(module)) {
      context.requireReference("--reference");
      module = catalog.reference(module);
    }
    if (name.equals("project")) {
      ProjectServer server = ProjectServer.of(module, options);
      if (!server.isJava()) {
        return run(server, module, options);
      }
    }
    if (lab.isBenchmark()) {
      return benchmark(new Build(catalog, options), options, module, lab.className());
    }
    var main = new ArrayList<>(List.of(lab.className()));
    main.addAll(arguments);
    return run(catalog, options, module, main, Path.of(""));
  }

  /// Runs JMH, which also saves its results in the module's `target/bench.csv`.
  private int benchmark(Build build, Map<String, String> options, Path module, String className) {
    Workspace workspace = build.workspace(module, className);
    if (!build.exclusively(() -> ModuleTests.compile(workspace))) {
      return 1;
    }
    var classPath = new ArrayList<>(workspace.classPath());
    classPath.addFirst(build.exclusively(() -> Benchmarks.generate(workspace, className)));
    var command = new ArrayList<>(QUIET_LIBRARIES);
    command.addAll(List.of(BenchMain.class.getName(), className));
    command.addAll(arguments);
    command.addAll(List.of("-rf", "csv", "-rff", module.resolve("target/bench.csv").toString()));
    return Programs.run(Programs.java(classPath, options, command));
  }

  /// Builds and runs a server in another language. Unlike a Java lab, it runs in its own folder.
  private int run(ProjectServer server, Path module, Map<String, String> options) {
    ServerConfig config =
        server.isCommand()
            ? new ServerConfig(
                server.directory(), List.of(), options.getOrDefault("server", ""), false)
            : ServerConfig.read(server.directory());
    ServerBuild.run(config);
    var argv = new ArrayList<>(config.argv());
    argv.addAll(arguments);
    if (GivenHost.isRequested(argv)) {
      return run(context.catalog(), options, module, GivenHost.around(argv), server.directory());
    }
    return Programs.run(new ProcessBuilder(argv).directory(server.directory().toFile()));
  }

  /// Compiles a module, and runs a main class on its test class path.
  static int run(
      Catalog catalog, Map<String, String> options, Path module, List<String> main, Path folder) {
    var build = new Build(catalog, options);
    Workspace workspace = build.workspace(module, main.getFirst());
    if (!build.exclusively(() -> ModuleTests.compile(workspace))) {
      return 1;
    }
    var command = new ArrayList<>(QUIET_LIBRARIES);
    var classPath = new ArrayList<>(workspace.classPath());
    if (catalog.weekModules().contains(module)) {
      Unchecked.Query<Path> jar = () -> completedWeeks(catalog, workspace, main.getFirst());
      classPath.addFirst(build.exclusively(() -> Unchecked.get(jar)));
      command.add(LabMain.class.getName());
    }
    command.addAll(main);
    ProcessBuilder java = Programs.java(classPath, options, command);
    return Programs.run(java.directory(folder.toAbsolutePath().toFile()));
  }

  /// Writes a lab's classes to a jar for this run, and says whose code they contain.
  private static Path completedWeeks(Catalog catalog, Workspace workspace, String mainClass)
      throws IOException {
    var lab = new LabClasses(workspace, catalog.weekModules(), mainClass);
    lab.banner().forEach(System.out::println);
    Path jar = Files.createTempFile(workspace.module().resolve("target"), "lab", ".jar");
    jar.toFile().deleteOnExit();
    lab.classes().writeJar(jar);
    return jar;
  }
}
