package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.finale.Finale;
import dev.rediscover.tools.finale.FinaleOptions;
import dev.rediscover.tools.finale.Pace;
import dev.rediscover.tools.serve.LearnerClasses;
import dev.rediscover.tools.serve.MixtureCheck;
import dev.rediscover.tools.serve.OwnRaftCluster;
import dev.rediscover.tools.serve.OwnRaftOptions;
import dev.rediscover.tools.serve.ReferenceServer;
import dev.rediscover.tools.serve.ServedProgram;
import dev.rediscover.tools.serve.ServerRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "serve", description = "Start the real server on your finished exercises.")
@NullMarked
final class ServeCommand implements Callable<Integer> {
  private static final String BUILD_OPTIONS = "REDISCOVER_BUILD";

  private final Context context;

  @Parameters(
      paramLabel = "FLAG",
      description = {
        "The flags of ./serve, such as --port 6380, --appendonly yes, --cluster 3 or --raft 3.",
        "To list them: ./serve --help",
        "Or --own-raft [--port PORT] [--dir DIR] for three nodes on your Raft of week 7.",
        "Or --raft 3 --finale [--port PORT] [--admin-port PORT] to check your server for"
            + " linearizability under faults, for about a minute. It exits with 0 if it passes, 1"
            + " if it fails, and 2 if it is not judged."
      })
  private List<String> flags = new ArrayList<>();

  ServeCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (HandoutLayout.lacksServer(context.catalog().root())) {
      throw new UsageError(
          HandoutLayout.NO_SERVER,
          "Until then, the labs run your code: " + CourseCommand.of("lab"));
    }
    try {
      if (flags.contains(FinaleOptions.FLAG)) {
        return runFinale();
      }
      return flags.contains(OwnRaftOptions.FLAG)
          ? serveOwnRaft()
          : serve(ServedProgram.SERVER, this::runServer);
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      throw new UsageError("Cannot start your server: " + e);
    }
  }

  /// Runs a program and returns its exit status. `java` makes its command line from its arguments.
  private interface Launcher {
    int run(Function<List<String>, ProcessBuilder> java) throws IOException;
  }

  private int serve(ServedProgram program, Launcher launcher) throws IOException {
    if (!isReferenceBuilt()) {
      return 1;
    }
    LearnerClasses mine = compile(program);
    mine.banner().forEach(System.out::println);
    return launch(program, mine, System.err::print, launcher);
  }

  private int runFinale() throws IOException {
    var finale = new Finale(FinaleOptions.parse(flags), Pace.FULL, System.out);
    if (!isReferenceBuilt()) {
      return 1;
    }
    LearnerClasses mine = compile(ServedProgram.SERVER);
    mine.recordExecution();
    return launch(ServedProgram.SERVER, mine, finale::onFault, java -> finale.run(java).status());
  }

  private boolean isReferenceBuilt() {
    var build = new Build(context.catalog(), context.options());
    return "yes".equals(System.getenv("REDISCOVER_PREPARED"))
        || build.exclusively(this::buildReference) == 0;
  }

  private LearnerClasses compile(ServedProgram program) throws IOException {
    Catalog catalog = context.catalog();
    var build = new Build(catalog, context.options());
    ReferenceServer server = ReferenceServer.in(catalog.root());
    var incompatible = new HashSet<String>();
    Unchecked.Query<LearnerClasses> compile =
        () ->
            new LearnerClasses(
                catalog.root(), catalog.weekModules(), server, program, incompatible);
    var check = new MixtureCheck(build::workspace, System.out::println);
    LearnerClasses mine;
    do {
      mine = build.exclusively(() -> Unchecked.get(compile));
    } while (incompatible.addAll(mine.incompatible(check)));
    mine.requireCodeFor(flags);
    return mine;
  }

  private int launch(
      ServedProgram program, LearnerClasses mine, Consumer<String> onFault, Launcher launcher)
      throws IOException {
    Path root = context.catalog().root();
    Path server = ReferenceServer.in(root).jar();
    try (var run = new ServerRun(root, mine.classes(), onFault)) {
      return launcher.run(arguments -> {
        var words = new ArrayList<>(run.javaArguments(program, System.getenv()));
        words.addAll(arguments);
        words.addAll(mine.extensions());
        return Programs.java(List.of(run.jar(), server), Map.of(), words);
      });
    }
  }

  private int runServer(Function<List<String>, ProcessBuilder> java) throws IOException {
    createDataFolder();
    return Programs.run(java.apply(flags));
  }

  private int serveOwnRaft() throws IOException {
    OwnRaftOptions options = OwnRaftOptions.parse(context.catalog().root(), flags);
    return serve(
        ServedProgram.OWN_RAFT,
        java -> {
          try (var cluster = new OwnRaftCluster(options, java, IO::println)) {
            cluster.start();
            cluster.control(System.in);
            // Without Ctrl-C, the command ends only when no node is left.
            return 1;
          }
        });
  }

  /// The server refuses a missing `--dir`, and no `mkdir` command works in every shell.
  private void createDataFolder() throws IOException {
    for (int i = 0; i < flags.size(); i++) {
      if (flags.get(i).startsWith("--dir=")) {
        Files.createDirectories(Path.of(flags.get(i).substring("--dir=".length())));
      } else if (i > 0 && flags.get(i - 1).equals("--dir") && !flags.get(i).startsWith("--")) {
        Files.createDirectories(Path.of(flags.get(i)));
      }
    }
  }

  private int buildReference() {
    Path root = context.catalog().root();
    String script = root.resolve("coursekit/launcher/BuildServer.java").toString();
    String quickStart = "@" + root.resolve("coursekit/launcher/course.args");
    String archive = "-XX:SharedArchiveFile=" + root.resolve("target/build-server.jsa");
    ProcessBuilder java =
        Programs.java(List.of(), Map.of(), List.of(quickStart, archive, script, root.toString()));
    String asked = System.getenv().getOrDefault(BUILD_OPTIONS, "");
    java.environment().put(BUILD_OPTIONS, referenceOptions(asked, context.options()));
    return Programs.run(java);
  }

  /// The Maven options that build the reference, even if the learner has selected their own layers
  /// in `REDISCOVER_BUILD` or in the defaults.
  static String referenceOptions(String asked, Map<String, String> defaults) {
    return (asked.replaceAll("-D\\w+=mine", "")
            + LayerOptions.flags(defaults).replace("=mine", "=solution"))
        .strip();
  }
}
