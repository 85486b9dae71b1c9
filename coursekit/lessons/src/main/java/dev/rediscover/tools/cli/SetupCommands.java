package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.HandoutLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The subcommands that check and prepare the learner's machine.
@NullMarked
final class SetupCommands {
  private SetupCommands() {}

  @Command(name = "doctor", description = "Check your setup.")
  record DoctorCommand(Context context) implements Callable<Integer> {

    @Override
    public Integer call() {
      Path root = context.catalog().root();
      String doctor = root.resolve("coursekit/Doctor.java").toString();
      return Programs.run(Programs.java(List.of(), Map.of(), List.of(doctor, root.toString())));
    }
  }

  @Command(name = "prepare", description = "Download and build everything, to work offline.")
  record PrepareCommand(Context context) implements Runnable {
    @Override
    public void run() {
      Catalog catalog = context.catalog();
      var modules = new ArrayList<>(catalog.modules());
      modules.add(catalog.root().resolve("coursekit/simulator"));
      System.out.println("Downloading and building the libraries of all weeks ...");
      var build = new Build(catalog, context.options());
      var goals = new ArrayList<>(List.of("test"));
      String layers = LayerOptions.flags(context.options());
      goals.addAll(BuildRecord.mavenOptions(catalog.root(), layers, false));
      Build.require(build.exclusively(() -> build.maven(modules, goals)));
      // Surefire downloads its JUnit provider only when it has a test to run. The goal help
      // downloads a plugin that only another command or another JDK needs.
      List<Path> smallest = List.of(catalog.root().resolve("coursekit/verdict"));
      List<String> rest = List.of("test", "clean:help", "source:help", "toolchains:help");
      Build.require(build.exclusively(() -> build.maven(smallest, rest)));
      if (HandoutLayout.lacksServer(catalog.root())) {
        System.out.println("The weeks and the labs now work offline.");
        return;
      }
      Path serve = catalog.root().resolve(Programs.IS_WINDOWS ? "serve.cmd" : "serve");
      var command = new ArrayList<>(Programs.IS_WINDOWS ? List.<String>of() : List.of("sh"));
      command.addAll(List.of(serve.toString(), "--version"));
      var server = new ProcessBuilder(command);
      server.environment().putIfAbsent("REDISCOVER_AOT", "wait");
      Build.require(Programs.run(server));
      System.out.println("The weeks, the labs and the server now work offline.");
    }
  }

  @Command(name = "book", description = "Read the course in a browser. Needs Node 20 or later.")
  static final class BookCommand implements Callable<Integer> {
    private final Path root;

    @Parameters(arity = "0..1", paramLabel = "PORT", description = "The default is 8090.")
    private int port = 8090;

    BookCommand(Context context) {
      root = context.catalog().root();
    }

    @Override
    public Integer call() {
      Path script = root.resolve("book/read.js");
      if (!Files.exists(script)) {
        throw new UsageError("This repository has no book. Begin with its README.md.");
      }
      var node = new ProcessBuilder("node", script.toString(), String.valueOf(port));
      return Programs.run(node, "The book needs Node 20 or later, which is not installed.");
    }
  }
}
