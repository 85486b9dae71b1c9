package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.tools.desk.Compare;
import dev.rediscover.tools.desk.Reset;
import dev.rediscover.tools.desk.Restore;
import dev.rediscover.tools.mock.Mock;
import dev.rediscover.tools.update.Update;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The subcommands that work on the learner's sources and pages, and run no tests.
@NullMarked
final class DeskCommands {
  private static final String PROJECT = "[pP]\\d.*|(exercises/)?project";

  private DeskCommands() {}

  @Command(name = "reset", description = "Restart an exercise. Your code is saved in kept/.")
  static final class ResetCommand implements Callable<Integer> {
    private static final String START_AT_WEEK = "dev.rediscover.project.proof.StartAtWeek";

    private final Context context;

    @Parameters(
        paramLabel = "EXERCISE",
        completionCandidates = Completions.Targets.class,
        description = "An exercise (1.2), or a project week (p3) to begin from the reference.")
    private String id = "";

    ResetCommand(Context context) {
      this.context = context;
    }

    @Override
    public Integer call() {
      Catalog catalog = context.catalog();
      if (!id.matches(PROJECT)) {
        Reset.print(catalog.root(), wholeExercise(catalog, id));
        return 0;
      }
      String why = "Stages share one program, so a single stage cannot be reset.";
      if (!ProjectServer.of(catalog.project(), Map.of()).isJava()) {
        throw new UsageError(
            "The reference is written in Java, so it cannot replace your server.",
            "To continue in Java: " + CourseCommand.of("language", ProjectServer.JAVA));
      }
      if (HandoutLayout.lacksSource(catalog.root())) {
        throw new UsageError(why, "Use git to go back to an earlier commit.");
      }
      if (!id.matches("p[2-8]")) {
        throw new UsageError(
            why,
            "To restart a week from 2 to 8 from the reference (your code is backed up): "
                + CourseCommand.of("reset", "p3"));
      }
      Path reference = catalog.reference(catalog.project());
      List<String> main = List.of(START_AT_WEEK, id.substring(1));
      return LabCommand.run(catalog, context.options(), reference, main, reference);
    }
  }

  @Command(name = "restore", description = "Revert files to your last commit, with a backup.")
  static final class RestoreCommand implements Runnable {
    private final Path root;

    @Parameters(
        arity = "1..*",
        paramLabel = "FILE",
        description = "A path from the course's folder. The file is saved in kept/ first.")
    private List<String> files = new ArrayList<>();

    RestoreCommand(Context context) {
      root = context.catalog().root();
    }

    @Override
    public void run() {
      Restore.print(root, files);
    }
  }

  @Command(name = "compare", description = "Show your solution beside the reference.")
  static final class CompareCommand implements Runnable {
    private final Context context;

    @Parameters(
        paramLabel = "EXERCISE",
        completionCandidates = Completions.Targets.class,
        description = "An exercise (1.2), drill or design lab.")
    private String id = "";

    CompareCommand(Context context) {
      this.context = context;
    }

    @Override
    public void run() {
      context.requireReference("compare");
      if (id.matches(PROJECT)) {
        throw new UsageError(
            "Your project has its own classes, so there are no methods to compare. Read the",
            "stage's design note, and the tour of the reference in solutions/project/README.md.");
      }
      Compare.print(context.catalog().root(), wholeExercise(context.catalog(), id));
    }
  }

  @Command(name = "mock", description = "Practice interview questions.")
  static final class MockCommand implements Runnable {
    private static final String DEBUG_TOOL = "dev.rediscover.project.proof.DebugTool";

    private final Context context;

    @Parameters(
        paramLabel = "WORD",
        description =
            "A week (week05), keyword or level (easy, medium, hard) to choose a question;"
                + " coding or design for a 45-minute round, optionally with a drill or design; next"
                + " for the round's next prompt, and facts for the interviewer's answers; sheet"
                + " with a design, or with coding and a drill, to print it for a friend; interview"
                + " for both rounds; answer for the model answer; a number to record how many of"
                + " its points you covered, or after a round one number per part. debug, optionally"
                + " with a level, starts a debugging round: debug check shows its failing check,"
                + " debug serve its server with the flags that follow, and next tests your fix"
                + " and your regression test.")
    private List<String> words = new ArrayList<>();

    MockCommand(Context context) {
      this.context = context;
    }

    @Override
    public void run() {
      List<String> request = words.stream().takeWhile(word -> !word.startsWith("-")).toList();
      String wanted = request.isEmpty() ? "true" : String.join(",", request);
      List<String> flags = words.subList(request.size(), words.size());
      Mock.run(context.catalog().root(), wanted, flags, this::runDebugTool);
    }

    private int runDebugTool(List<String> arguments) {
      Catalog catalog = context.catalog();
      var main = new ArrayList<>(List.of(DEBUG_TOOL));
      main.addAll(arguments);
      Path reference = catalog.reference(catalog.project());
      return LabCommand.run(catalog, context.options(), reference, main, catalog.root());
    }
  }

  @Command(name = "update", description = "Update the course and keep your code.")
  static final class UpdateCommand implements Runnable {
    private final Path root;

    @Parameters(
        arity = "0..1",
        paramLabel = "URL",
        description = "The course's repository, if origin is your own fork. It is remembered.")
    private String url = "";

    UpdateCommand(Context context) {
      root = context.catalog().root();
    }

    @Override
    public void run() {
      Update.main(new String[] {root.toString(), url});
    }
  }

  private static String wholeExercise(Catalog catalog, String id) {
    catalog.moduleOf(id);
    if (ExerciseId.isStep(id)) {
      throw new UsageError(
          id + " is a step, but this command takes a whole exercise: " + ExerciseId.exercise(id));
    }
    return id;
  }
}
