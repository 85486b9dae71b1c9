package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.Unchecked;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "quiz",
    description = "Answer questions with new values, or print them for a class.")
@NullMarked
final class QuizCommand implements Callable<Integer> {
  private static final int STUDENTS_MAX = 1000;

  private final Context context;

  @Parameters(
      arity = "1..*",
      paramLabel = "WEEK",
      completionCandidates = Completions.Weeks.class,
      description = "One or more weeks, such as week7. Each has two questions.")
  private List<String> words = new ArrayList<>();

  @Option(names = "--seed", paramLabel = "N", description = "Repeat an earlier quiz.")
  private long seed = ThreadLocalRandom.current().nextLong(100_000_000, 1_000_000_000);

  @Option(
      names = "--sheets",
      paramLabel = "FILE",
      description = "Instructors: write sheets to NAME.html, and their key to NAME-key.html.")
  private @Nullable Path sheets;

  @Option(names = "--students", paramLabel = "N", description = "The number of sheets.")
  private @Nullable Integer students;

  QuizCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    SortedSet<Integer> weeks = new TreeSet<>(words.stream().map(this::week).toList());
    String names = String.join(" ", weeks.stream().map(week -> "week" + week).toList());
    var main = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    main.add("dev.rediscover.quiz.Quiz");
    main.addAll(List.of(CourseCommand.PROGRAM, names, String.valueOf(seed)));
    if (sheets != null || students != null) {
      main.addAll(sheetArguments());
    }
    List<Path> classPath = Unchecked.get(() -> QuizBuild.classPath(context, weeks));
    Map<String, String> root = Map.of("course.root", context.catalog().root().toString());
    return Programs.run(Programs.java(classPath, root, main));
  }

  private int week(String word) {
    if (!word.matches("(week)?\\d{1,4}")) {
      throw new UsageError(
          word + " is not a week. For example: " + CourseCommand.of("quiz", "week1"));
    }
    int week = Catalog.weekIn(word);
    Catalog catalog = context.catalog();
    Path module = catalog.moduleOfWeek(week);
    if (sheets != null && HandoutLayout.lacksReference(catalog.root(), module)) {
      throw new UsageError(
          "Sheets for week " + week + " need its reference, so print them in the full course.");
    }
    return week;
  }

  /// The number of students, and the files of the sheets and the key.
  private List<String> sheetArguments() {
    if (sheets == null || students == null) {
      throw new UsageError("Give both --sheets and --students.");
    }
    if (students < 1 || students > STUDENTS_MAX) {
      throw new UsageError("--students " + students + ": expected 1 to " + STUDENTS_MAX + ".");
    }
    String name = Objects.toString(sheets.getFileName(), "");
    if (!name.endsWith(".html")) {
      throw new UsageError("--sheets " + sheets + ": expected a file name that ends in .html.");
    }
    if (!Files.isDirectory(sheets.resolveSibling("."))) {
      throw new UsageError("The folder " + sheets.getParent() + " does not exist.");
    }
    Path key = sheets.resolveSibling(name.replaceFirst("\\.html$", "-key.html"));
    for (Path file : List.of(sheets, key)) {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new UsageError(file + " already exists. Delete it, or choose another name.");
      }
    }
    return List.of(students.toString(), sheets.toString(), key.toString());
  }
}
