package dev.rediscover.tools.options;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options of the subcommands of `./course author`.
@NullMarked
public final class AuthorOptions {
  private static final String ONE_MODULE = "Only this module, such as week01, exercises or design.";

  private AuthorOptions() {}

  public static final class Starters {
    @Parameters(arity = "0..1", paramLabel = "MODULE", description = ONE_MODULE)
    public String module = "";

    @Option(names = "--force", description = "Overwrite uncommitted edits of the starters.")
    public boolean isForced;
  }

  public static final class Prove {
    @Parameters(arity = "0..1", paramLabel = "MODULE", description = ONE_MODULE)
    public String module = "";

    @Option(
        names = "--only",
        paramLabel = "PARTS",
        description =
            "The parts to run, such as sync,red:week01. They are sync, red, green, order, mutants"
                + " and lessons.")
    public String only = "";

    @Option(names = "--skip", paramLabel = "PARTS", description = "The parts to leave out.")
    public String skip = "";

    @Option(
        names = "--limit",
        paramLabel = "SECONDS",
        description = "A test's time limit. The default is ${DEFAULT-VALUE}.")
    public int limitSeconds = 30;

    @Mixin public Workers workers = new Workers();
  }

  public static final class Pit {
    @Parameters(paramLabel = "MODULE", description = "The module, such as week01.")
    public String module = "";

    @Option(
        names = "--classes",
        paramLabel = "PATTERN",
        split = ",",
        description = "The classes to mutate, such as dev.rediscover.store.*.")
    public List<String> classes = List.of("dev.rediscover.*");

    @Option(
        names = "--seeds",
        paramLabel = "N",
        description = "Runs of each simulation. The default is ${DEFAULT-VALUE}.")
    public int seeds = 100;

    @Mixin public Workers workers = new Workers();
  }

  public static final class Seeds {
    @Parameters(paramLabel = "LAB", description = "A simulation's lab, such as replication.")
    public String lab = "";

    @Option(
        names = "--seeds",
        paramLabel = "N",
        description = "Runs for each mutant. The default is ${DEFAULT-VALUE}.")
    public int seeds = 20_000;
  }
}
