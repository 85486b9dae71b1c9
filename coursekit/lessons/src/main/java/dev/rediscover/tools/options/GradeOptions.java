package dev.rediscover.tools.options;

import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options of `./course grade`. A string is empty if its option was not given.
@NullMarked
public final class GradeOptions {
  @Parameters(
      arity = "0..1",
      paramLabel = "WEEK",
      description =
          "A week from 1 to 8, or a whole module such as week03, exercises or project."
              + " The default is the whole guided track.")
  public String module = "";

  @Option(
      names = "--track",
      paramLabel = "TRACK",
      description = "The week's track: guided (the default), project or either.")
  public String track = "";

  @Option(names = "--submissions", paramLabel = "DIR", description = "The students' work.")
  public String submissions = "";

  @Option(
      names = "--report",
      paramLabel = "DIR",
      description = "Where to write the grades. By itself, shows the stored ones.")
  public String report = "";

  @Option(
      names = "--gradescope",
      paramLabel = "ZIP",
      description = "Write a Gradescope autograder instead of grading.")
  public String autograder = "";

  @Option(names = "--grading", paramLabel = "FILE", description = "Points and deadlines.")
  public String grading = "";

  @Option(names = "--roster", paramLabel = "FILE", description = "The class list, as CSV.")
  public String roster = "";

  @Option(names = "--extensions", paramLabel = "FILE", description = "Extensions, as CSV.")
  public String extensions = "";

  @Option(names = "--cohort", paramLabel = "NAME", description = "The handout's cohort.")
  private String cohort = "";

  @Option(
      names = "--alike",
      arity = "0..1",
      paramLabel = "yes|no",
      preprocessor = OptionalAnswer.class,
      description = "Check the submissions for similarity.")
  public boolean checksSimilarity;

  @Option(names = "--stage", paramLabel = "STAGE", description = "The last stage to grade.")
  public String stage = "";

  @Option(names = "--from", paramLabel = "STAGE", description = "The first stage to grade.")
  public String from = "";

  @Mixin public Workers workers = new Workers();

  @Option(
      names = "--allow-no-sandbox",
      description = "Grade even if the students' code cannot be isolated from your files.")
  public boolean allowsNoSandbox;

  /// The given cohort, or else the clone's.
  public String cohort() {
    return Arguments.cohort(cohort);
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
}
