package dev.rediscover.tools.watch;

import dev.rediscover.lessons.board.LearnerPosition;
import dev.rediscover.lessons.board.ScreenSize;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.project.ServerFiles;
import dev.rediscover.tools.blame.Blame;
import dev.rediscover.tools.compile.ModuleCompiler;
import dev.rediscover.tools.runner.BoardRun;
import dev.rediscover.tools.runner.EarlierStages;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Place;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Tests an exercise whenever a file is saved: `./course watch`. This JVM stays and compiles. The tests run
/// in one of their own, which was started before the save and waits for it.
///
/// Thread: the main one holds the state and prints. Others read keys, compile and run tests, and
/// report through [#events].
public final class Watch implements WatchedWeek.Hands {
  /// How often the sources are looked at. Asking the system for news of them takes ten seconds on macOS.
  private static final int LOOK_MILLIS = 150;

  private final Workspace workspace;
  private final Path module;
  private final WatchTerminal terminal;
  private final ModuleCompiler compiler;
  private final WatchEvents events = new WatchEvents();
  private final Executor builder =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("build").factory());

  /// Counts the calls of [#test]. The results of all but the latest are discarded.
  private final AtomicInteger generation = new AtomicInteger();

  private final WatchedWeek week;
  private BoardRun spare;
  private BoardRun running;
  private boolean isBlaming;

  private Watch(Workspace workspace, String asked, WatchTerminal terminal) {
    this.workspace = workspace;
    module = workspace.module();
    this.terminal = terminal;
    compiler = new ModuleCompiler(workspace);
    week = new WatchedWeek(workspace, this::isDone, this, first(workspace.root(), asked));
  }

  private String first(Path root, String asked) {
    if (ProjectTrack.isModule(module)) {
      return ProjectTrack.stages(module).contains(asked)
          ? asked
          : WatchedWeek.firstOpen(module, this::isDone);
    }
    if (ExerciseId.isStep(asked)) {
      return asked;
    }
    return asked.matches(ExerciseId.REGEX)
        ? Place.of(root, asked).id()
        : WatchedWeek.firstOpen(module, this::isDone);
  }

  /// @param arguments the repository, the module's folder, an exercise, and the test JVM's flags
  public static void main(String[] arguments) {
    Workspace workspace = Workspace.ofThisJvm(arguments, arguments[3]);
    boolean isKnown = Lesson.read(workspace.module()).has(arguments[2]);
    System.exit(run(workspace, isKnown ? arguments[2] : ""));
  }

  /// Watches a module of the learner's until the learner quits.
  ///
  /// @param exercise the exercise, step or stage to begin with; empty for the next open one
  /// @return the exit status
  public static int run(Workspace workspace, String exercise) {
    try (var terminal = new WatchTerminal()) {
      new Watch(workspace, exercise, terminal).watch();
      return 0;
    } catch (DeskError e) {
      System.out.println(e.getMessage());
      return 1;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isDone(String id) {
    return workspace.progress().isDone(id);
  }

  private void watch() {
    terminal.listen(key -> events.addKey(() -> week.key(key)), BoardRun::stopAll);
    long seen = stamp();
    long lookedAt = System.nanoTime();
    try {
      handle(week::test);
      while (!week.isOver()) {
        Optional<Runnable> next = events.poll(LOOK_MILLIS);
        if (terminal.takeResume()) {
          stop(spare);
          spare = null;
          seen = stamp();
          handle(week::test);
        }
        next.ifPresent(this::handle);
        if (System.nanoTime() - lookedAt >= TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS)) {
          long now = stamp();
          lookedAt = System.nanoTime();
          if (now != seen) {
            seen = now;
            handle(week::test);
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      generation.incrementAndGet();
      BoardRun.stopAll();
    }
  }

  /// A signal also kills a process that is just starting, which is not an error to report.
  private void handle(Runnable event) {
    try {
      event.run();
    } catch (UncheckedIOException e) {
      if (!terminal.isInterrupted()) {
        throw e;
      }
    }
  }

  private static void stop(BoardRun jvm) {
    if (jvm != null) {
      jvm.close();
    }
  }

  /// Another number whenever a source was saved, made or deleted.
  private long stamp() {
    var files = new ArrayList<>(Fingerprint.files(module.resolve("src")));
    ProjectServer server = workspace.server();
    if (ProjectTrack.isModule(module) && !server.isJava()) {
      files.addAll(ServerFiles.sources(server.directory()));
    }
    return Fingerprint.stamp(files);
  }

  @Override
  public void clear() {
    terminal.clear();
  }

  @Override
  public void say(String line) {
    terminal.println(line);
  }

  @Override
  public ScreenSize size() {
    return terminal.size();
  }

  @Override
  public void test(String exercise) {
    stop(running);
    running = null;
    BoardRun.forgetBoard(workspace);
    generation.incrementAndGet();
    if (isBlaming) {
      // The search ends as soon as its worker does.
      BoardRun.stopAll();
      spare = null;
      isBlaming = false;
    }
    inBackground(
        builder,
        main -> {
          List<String> error = compiler.compile();
          main.execute(() -> compiled(exercise, error));
        });
  }

  private void compiled(String exercise, List<String> error) {
    if (!error.isEmpty()) {
      week.notCompiled(error);
      return;
    }
    var selection = new HashMap<>(selection(exercise));
    selection.put(ProjectTrack.WATCHED, "true");
    selection.put(ScreenSize.PROPERTY, week.screen().asProperty());
    start((jvm, main) -> {
      boolean isGreen = jvm.run(selection, line -> main.execute(() -> week.printed(line)));
      main.execute(() -> ended(() -> week.ended(isGreen)));
    });
  }

  @Override
  public void retest(List<String> stages) {
    BoardRun.forgetBoard(workspace);
    var selection = new HashMap<>(selection(String.join(",", stages)));
    selection.put(LearnerPosition.KEEP, "true");
    // The screen still names the saved files of the current stage's failure.
    selection.put("rediscover.failures.prefix", "earlier-");
    start((jvm, main) -> {
      var output = new ArrayList<String>();
      boolean isGreen = jvm.run(selection, output::add);
      Runnable report =
          () -> EarlierStages.summary(workspace, stages, isGreen, output).forEach(this::say);
      main.execute(() -> ended(report));
    });
  }

  @Override
  public void blame(String exercises) {
    if (isBlaming) {
      return;
    }
    isBlaming = true;
    int current = generation.get();
    // The builder runs it, so that a save cannot replace the classes during a trial.
    inBackground(
        builder,
        main -> {
          Consumer<String> out = line -> main.execute(() -> say(line));
          try {
            Blame.trace(workspace, exercises, out, () -> !isCurrent(current));
          } catch (DeskError e) {
            out.accept(e.getMessage());
          }
          main.execute(() -> {
            isBlaming = false;
            week.showKeys();
          });
        });
  }

  private static Map<String, String> selection(String exercises) {
    return Map.of("exercise", exercises, "week", "", "stage", "");
  }

  private void start(BiConsumer<BoardRun, Executor> run) {
    BoardRun jvm = spare == null ? new BoardRun(workspace, true) : spare;
    spare = null;
    running = jvm;
    inBackground(Thread.ofPlatform().daemon().name("tests")::start, main -> run.accept(jvm, main));
  }

  /// Runs `work` on another thread. It receives an executor for the main thread, which discards
  /// its results after a later save or a signal.
  private void inBackground(Executor thread, Consumer<Executor> work) {
    int current = generation.get();
    Executor main = result -> events.addResult(() -> ifCurrent(current, result));
    thread.execute(() -> {
      try {
        ifCurrent(current, () -> work.accept(main));
      } catch (RuntimeException | Error e) {
        main.execute(() -> {
          throw e;
        });
      }
    });
  }

  private void ifCurrent(int expected, Runnable work) {
    if (isCurrent(expected)) {
      work.run();
    }
  }

  private boolean isCurrent(int expected) {
    return generation.get() == expected && !terminal.isInterrupted();
  }

  /// The report may start the next run. A spare JVM then waits beside it for the next save.
  private void ended(Runnable report) {
    running.archiveAndClose();
    running = null;
    report.run();
    if (spare == null) {
      spare = new BoardRun(workspace, true);
    }
  }
}
