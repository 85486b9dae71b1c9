package dev.rediscover.tools.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The subcommands that run the instructor's programs in the grader and the workshop.
@NullMarked
final class InstructorCommands {
  private static final String WORKSHOP = "coursekit/workshop";

  private InstructorCommands() {}

  @Command(name = "handout", description = "Instructors: build a repository without solutions.")
  static final class HandoutCommand implements Callable<Integer> {
    private final Context context;

    @Parameters(paramLabel = "DIR", description = "The handout to create or update.")
    private String folder = "";

    @Option(names = "--week", paramLabel = "N", description = "The last week to release.")
    private @Nullable Integer week;

    @Option(names = "--cohort", paramLabel = "NAME", description = "Vary the tests for a class.")
    private String cohort = "";

    @Option(names = "--url", paramLabel = "URL", description = "Where students get updates.")
    private String url = "";

    @Option(
        names = "--references",
        paramLabel = "all|needed",
        description =
            "The compiled references to include. A new handout gets those that its weeks need;"
                + " all adds the server and every week's.")
    private String references = "";

    HandoutCommand(Context context) {
      this.context = context;
    }

    @Override
    public Integer call() {
      var options = new TreeMap<String, String>();
      options.put("handout", absolute(folder));
      Context.putIfGiven(options, "week", week);
      Context.putIfGiven(options, "cohort", cohort);
      Context.putIfGiven(options, "handout.url", url);
      Context.putIfGiven(options, "handout.references", references);
      int status = run(context, "handout", "workshop", "handout.HandoutCommand", options);
      Path root = context.catalog().root();
      var workshop = new BuildRecord(root.resolve(WORKSHOP), "", false);
      if (status == 0 && !cohort.isEmpty() && workshop.cohort().isEmpty()) {
        var tools = new BuildRecord(root.resolve("coursekit/lessons"), "", false);
        CohortBuild.finish(root, cohort, List.of(workshop, tools));
      }
      return status;
    }
  }

  @Command(name = "grade", description = "Instructors: grade submissions.")
  static final class GradeCommand implements Callable<Integer> {
    private final Context context;

    @Parameters(
        arity = "0..1",
        paramLabel = "WEEK",
        description =
            "A week from 1 to 8, or a whole module such as week03, exercises or project."
                + " The default is the whole guided track.")
    private String module = "";

    @Option(
        names = "--track",
        paramLabel = "TRACK",
        description = "The week's track: guided (the default), project or either.")
    private String track = "";

    @Option(names = "--submissions", paramLabel = "DIR", description = "The students' work.")
    private String submissions = "";

    @Option(
        names = "--report",
        paramLabel = "DIR",
        description = "Where to write the grades. By itself, shows the stored ones.")
    private String report = "";

    @Option(
        names = "--gradescope",
        paramLabel = "ZIP",
        description = "Write a Gradescope autograder instead of grading.")
    private String autograder = "";

    @Option(names = "--grading", paramLabel = "FILE", description = "Points and deadlines.")
    private String grading = "";

    @Option(names = "--roster", paramLabel = "FILE", description = "The class list, as CSV.")
    private String roster = "";

    @Option(names = "--extensions", paramLabel = "FILE", description = "Extensions, as CSV.")
    private String extensions = "";

    @Option(names = "--cohort", paramLabel = "NAME", description = "The handout's cohort.")
    private String cohort = "";

    @Option(
        names = "--alike",
        arity = "0..1",
        paramLabel = "yes|no",
        preprocessor = OptionalAnswer.class,
        description = "Check the submissions for similarity.")
    private boolean checksSimilarity;

    @Option(names = "--stage", paramLabel = "STAGE", description = "The last stage to grade.")
    private String stage = "";

    @Option(names = "--from", paramLabel = "STAGE", description = "The first stage to grade.")
    private String from = "";

    @Option(names = "--workers", paramLabel = "N", description = "How many to grade at once.")
    private @Nullable Integer workers;

    @Option(
        names = "--allow-no-sandbox",
        description = "Grade even if the students' code cannot be isolated from your files.")
    private boolean allowsNoSandbox;

    @Spec private @Nullable CommandSpec spec;

    GradeCommand(Context context) {
      this.context = context;
    }

    @Override
    public Integer call() {
      for (OptionSpec option :
          Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions()) {
        // An unset shell variable would otherwise drop the policy or the extensions unnoticed.
        if (option.originalStringValues().contains("")) {
          System.out.println("warning: " + option.longestName() + " is empty, so it is ignored");
        }
      }
      boolean isGrading = autograder.isEmpty();
      if (isGrading == report.isEmpty() || !(isGrading || submissions.isEmpty())) {
        throw new UsageError("Give --submissions and --report, --report alone, or --gradescope.");
      }
      var options = new TreeMap<String, String>();
      Context.putIfGiven(options, "week", module);
      Context.putIfGiven(options, "submissions", absolute(submissions));
      Context.putIfGiven(options, "report", absolute(report));
      Context.putIfGiven(options, "autograder", absolute(autograder));
      Context.putIfGiven(options, "grading", absolute(grading));
      Context.putIfGiven(options, "roster", absolute(roster));
      Context.putIfGiven(options, "extensions", absolute(extensions));
      Context.putIfGiven(options, "cohort", cohort);
      Context.putIfGiven(options, "alike", checksSimilarity ? "true" : "");
      Context.putIfGiven(options, "track", track);
      Context.putIfGiven(options, "stage", stage);
      Context.putIfGiven(options, "from", from);
      Context.putIfGiven(options, "workers", workers);
      Context.putIfGiven(options, "allow-no-sandbox", allowsNoSandbox ? "true" : "");
      String main = isGrading ? "grade.Grade" : "grade.AutograderPackage";
      return run(context, "grade", "grader", main, options);
    }
  }

  /// Lets a flag take `yes` or `no`. Any other word after it remains a separate argument.
  static final class OptionalAnswer implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec flag, Map<String, Object> info) {
      if (!words.isEmpty() && words.peek().matches("(?i)yes|no|true|false")) {
        words.push(String.valueOf(words.pop().matches("(?i)yes|true")));
      } else if (!"=".equals(info.get("separator"))) {
        words.push("true");
      }
      return false;
    }
  }

  /// Resolves a path against the current directory. The program expands a leading tilde.
  private static String absolute(String path) {
    return path.isEmpty() || path.startsWith("~/")
        ? path
        : Path.of(path).toAbsolutePath().toString();
  }

  private static int run(
      Context context, String command, String module, String main, Map<String, String> given) {
    context.requireReference(command);
    Path root = context.catalog().root();
    Path home = root.resolve("coursekit/" + module);
    Map<String, String> options = context.options();
    if (!LayerOptions.flags(options).isEmpty()) {
      throw new UsageError(
          command + " needs the reference solutions: remove the layers from .mvn/maven.config.");
    }
    BuildRecord record = new Build(context.catalog(), options).record(home, false);
    var classPath = new ArrayList<>(List.of(home.resolve("target/classes")));
    classPath.addAll(record.runtimeLibraries());
    options.putIfAbsent("cohort", record.cohort());
    options.putAll(given);
    options.put("course.root", root.toString());
    options.put("course.direct", "true");
    List<String> program =
        List.of(
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "dev.rediscover." + module + "." + main);
    return Programs.run(Programs.java(classPath, options, program).directory(home.toFile()));
  }
}
