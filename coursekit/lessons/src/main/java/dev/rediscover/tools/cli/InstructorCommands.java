package dev.rediscover.tools.cli;

import dev.rediscover.tools.options.GradeOptions;
import dev.rediscover.tools.options.HandoutOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/// The subcommands that run the instructor's programs in the grader and the workshop.
@NullMarked
final class InstructorCommands {
  private static final String WORKSHOP = "coursekit/workshop";

  private InstructorCommands() {}

  @Command(name = "handout", description = "Instructors: build a repository without solutions.")
  static final class HandoutCommand implements Callable<Integer> {
    private final Context context;

    @Mixin private HandoutOptions options = new HandoutOptions();

    @Spec private @Nullable CommandSpec spec;

    HandoutCommand(Context context) {
      this.context = context;
    }

    @Override
    public Integer call() {
      int status = run(context, spec, WORKSHOP, "dev.rediscover.workshop.handout.HandoutCommand");
      String cohort = options.cohort();
      Path root = context.catalog().root();
      var workshop = new BuildRecord(root.resolve(WORKSHOP), "", false);
      if (status == 0 && !cohort.isEmpty() && workshop.cohort().isEmpty()) {
        var tools = new BuildRecord(root.resolve("coursekit/lessons"), "", false);
        var grader = new BuildRecord(root.resolve("coursekit/grader"), "", false);
        CohortBuild.finish(root, cohort, List.of(workshop, grader, tools));
      }
      return status;
    }
  }

  @Command(name = "grade", description = "Instructors: grade submissions.")
  static final class GradeCommand implements Callable<Integer> {
    private final Context context;

    @Mixin private GradeOptions options = new GradeOptions();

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
      boolean isGrading = options.autograder.isEmpty();
      if (isGrading == options.report.isEmpty() || !(isGrading || options.submissions.isEmpty())) {
        throw new UsageError("Give --submissions and --report, --report alone, or --gradescope.");
      }
      String main = isGrading ? "Grade" : "AutograderPackage";
      return run(context, spec, "coursekit/grader", "dev.rediscover.grader.grade." + main);
    }
  }

  /// The program runs in the current directory, where the paths in its options start.
  private static int run(Context context, @Nullable CommandSpec spec, String module, String main) {
    var program = new ReferenceProgram(context, Objects.requireNonNull(spec).commandLine(), module);
    return Programs.run(program.java(List.of(main)));
  }
}
