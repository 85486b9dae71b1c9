package dev.rediscover.tools.cli;

import dev.rediscover.lessons.build.Nearest;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.project.ServerError;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/// The main class of `./course`. It exits with status 1 if a test or command fails, and 2 if the
/// command line is invalid.
@Command(
    name = "course",
    description = "Without a command, tests your next exercise on every save.",
    footer = {"", "docs/learner-tools.md describes each command."})
@NullMarked
public final class Course {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help.")
  boolean showsHelp;

  private Course() {}

  /// The launcher names the repository in the system property `course.root`.
  public static void main(String[] args) {
    System.exit(execute(Context.of(Context.root()), args));
  }

  static int execute(Context context, String... args) {
    String[] words = args.length == 0 ? new String[] {"watch"} : args;
    return parser(context, words[0]).execute(words);
  }

  /// A parser for one subcommand, or for all of them if `first` is not the name of one. Picocli's
  /// reflection over all subcommands would slow down every test run.
  static CommandLine parser(Context context, String first) {
    Map<String, Supplier<Object>> commands = subcommands(context);
    var parser = new CommandLine(new Course());
    boolean isOne = commands.containsKey(first);
    commands.keySet().removeIf(name -> isOne && !name.equals(first));
    commands.forEach((name, factory) -> {
      var command = new CommandLine(factory.get());
      // Everything after a lab's name belongs to the lab, and every flag of serve to the server,
      // also in `mock debug serve`.
      command.setStopAtPositional(name.equals("lab") || name.equals("serve"));
      command.setUnmatchedOptionsArePositionalParams(name.equals("serve") || name.equals("mock"));
      command.getCommandSpec().usageMessage().sortOptions(false).abbreviateSynopsis(true);
      parser.addSubcommand(name, command);
    });
    return parser
        .setExpandAtFiles(false)
        .setParameterExceptionHandler((error, args) -> explain(error))
        .setExecutionExceptionHandler((error, command, parsed) -> {
          if (!(error instanceof UsageError || error instanceof ServerError)) {
            throw error;
          }
          command.getErr().println(error.getMessage());
          return 1;
        });
  }

  private static Map<String, Supplier<Object>> subcommands(Context context) {
    var commands = new LinkedHashMap<String, Supplier<Object>>();
    commands.put("watch", () -> new WatchCommand(context));
    commands.put("test", () -> new TestCommand(context));
    commands.put("hint", () -> new HintCommand(context));
    commands.put("board", () -> new BoardCommand(context));
    commands.put("serve", () -> new ServeCommand(context));
    commands.put("lab", () -> new LabCommand(context));
    commands.put("reset", () -> new DeskCommands.ResetCommand(context));
    commands.put("restore", () -> new DeskCommands.RestoreCommand(context));
    commands.put("compare", () -> new DeskCommands.CompareCommand(context));
    commands.put("blame", () -> new BlameCommand(context));
    commands.put("mock", () -> new DeskCommands.MockCommand(context));
    commands.put("quiz", () -> new QuizCommand(context));
    commands.put("language", () -> new LanguageCommand(context));
    commands.put("race", () -> new RaceCommand(context));
    commands.put("update", () -> new DeskCommands.UpdateCommand(context));
    commands.put("doctor", () -> new SetupCommands.DoctorCommand(context));
    commands.put("prepare", () -> new SetupCommands.PrepareCommand(context));
    commands.put("book", () -> new SetupCommands.BookCommand(context));
    commands.put("handout", () -> new InstructorCommands.HandoutCommand(context));
    commands.put("grade", () -> new InstructorCommands.GradeCommand(context));
    commands.put("author", () -> new AuthorCommand(context));
    commands.put("completion", () -> new Completions(() -> parser(context, "")));
    return commands;
  }

  private static int explain(ParameterException error) {
    CommandLine command = error.getCommandLine();
    if (command.getParent() == null && error instanceof UnmatchedArgumentException unmatched) {
      String typed = unmatched.getUnmatched().getFirst();
      String meant =
          typed.matches("(p|week)?\\d.*")
              ? CourseCommand.of("test", typed)
              : Nearest.to(typed, command.getSubcommands().keySet()).orElse("");
      String question = meant.isEmpty() ? "." : ": did you mean " + meant + "?";
      command.getErr().println("There is no command " + typed + question);
      command.getErr().println("For help: " + CourseCommand.of("--help"));
    } else {
      command.getErr().println(error.getMessage());
      UnmatchedArgumentException.printSuggestions(error, command.getErr());
      String[] path = (command.getCommandSpec().qualifiedName() + " --help").split(" ");
      String[] help = Arrays.copyOfRange(path, 1, path.length);
      command.getErr().println("For help: " + CourseCommand.of(help));
    }
    return CommandLine.ExitCode.USAGE;
  }
}
