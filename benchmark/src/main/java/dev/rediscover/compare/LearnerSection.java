package dev.rediscover.compare;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The CPU time of `./course` and all its child processes, in a scratch clone of the last commit.
@NullMarked
final class LearnerSection implements Section {
  static final String FIRST_BOARD = "first board, CPU s";
  static final String SAVE = "save in watch mode, CPU s";
  static final String SERVE = "./course serve, CPU s";

  private static final String DICT = "week01-cache/src/main/java/dev/rediscover/store/Dict.java";
  private static final String MARKER = "// exercise 1.1 begin";
  private static final String WATCHING = "Save a file to test again.";

  @Override
  public Report run(Lab lab) throws IOException, InterruptedException {
    Path clone = cloneRepository(lab);
    Finding board = repeat(lab, FIRST_BOARD, () -> firstBoard(lab, clone));
    Files.copy(clone.resolve("solutions/" + DICT), clone.resolve(DICT), REPLACE_EXISTING);
    // Watch mode stays on an exercise that has already passed.
    ProcessTree.run(lab, clone, "./course", "test", "1.1");
    Finding save;
    try (var watch = new ProcessTree(lab, clone, "./course", "watch", "1.1")) {
      watch.awaitOutput(WATCHING);
      watch.awaitIdle();
      save = repeat(lab, SAVE, () -> save(watch, clone));
    }
    lab.say("building the clone's reference server ...");
    serve(lab, clone);
    List<Finding> findings = List.of(board, save, repeat(lab, SERVE, () -> serve(lab, clone)));
    return new Report("Learner tools", List.of(), Finding.table(findings), Map.of(), findings);
  }

  private static Path cloneRepository(Lab lab) throws IOException, InterruptedException {
    Path root = Path.of(System.getProperty("rediscover.serve", "serve")).resolveSibling(".");
    Path clone = lab.newFolder();
    ProcessTree.run(lab, root, "git", "clone", "--quiet", ".", clone.toString());
    return clone;
  }

  private static Finding repeat(Lab lab, String name, LoadGuard.Run<Double> run)
      throws IOException, InterruptedException {
    lab.say(name + " ...");
    double[] seconds = new double[lab.options().pairs()];
    for (int i = 0; i < seconds.length; i++) {
      seconds[i] = lab.guard().measure(run);
    }
    return new Finding(new Quantity(name, 2), seconds, new double[0]);
  }

  private static double firstBoard(Lab lab, Path clone) throws IOException, InterruptedException {
    // The explicit directory keeps a GIT_DIR or GIT_WORK_TREE from selecting another repository.
    ProcessTree.run(lab, clone, "git", "--git-dir=.git", "--work-tree=.", "clean", "-dfqx");
    try (var test = new ProcessTree(lab, clone, "./course", "test", "1.0")) {
      test.awaitOutput("next: 1.0");
      test.awaitExit();
      return test.cpuSeconds();
    }
  }

  /// Includes the test JVM that watch mode starts for the next save.
  private static double save(ProcessTree watch, Path clone)
      throws IOException, InterruptedException {
    double before = watch.cpuSeconds();
    edit(clone);
    watch.awaitOutput("so far:");
    watch.awaitOutput(WATCHING);
    watch.awaitIdle();
    return watch.cpuSeconds() - before;
  }

  private static double serve(Lab lab, Path clone) throws IOException, InterruptedException {
    edit(clone);
    String port = Integer.toString(Server.freePort());
    try (var serve = new ProcessTree(lab, clone, "./course", "serve", "--port", port)) {
      serve.awaitOutput("Ready to accept connections");
      return serve.cpuSeconds();
    }
  }

  /// Adds a statement to `Dict.find`, so that its bytecode changes too.
  private static void edit(Path clone) throws IOException {
    Path file = clone.resolve(DICT);
    Files.writeString(file, Files.readString(file).replaceFirst(MARKER, "{ int edit = 0; } $0"));
  }
}
