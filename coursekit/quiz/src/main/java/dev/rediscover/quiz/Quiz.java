package dev.rediscover.quiz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The program behind `./course quiz`, which has checked the arguments.
@NullMarked
final class Quiz {
  private Quiz() {}

  /// @param args the launcher, the weeks, as in `week3 week4`, and the seed. For sheets, the
  ///     number of students and the files of the sheets and the key follow.
  public static void main(String[] args) throws IOException {
    long seed = Long.parseLong(args[2]);
    Stream<Integer> weeks = Stream.of(args[1].replace("week", "").split(" ")).map(Integer::valueOf);
    Path root = Path.of(System.getProperty("course.root"));
    List<Generator> generators =
        weeks
            .map(week -> QuestionBank.read(root, week).orElseGet(() -> Generator.ofWeek(week)))
            .flatMap(List::stream)
            .toList();
    if (args.length == 3) {
      String command = args[0] + " quiz " + args[1] + " --seed " + seed;
      System.exit(ask(root, generators, seed, command) ? 0 : 1);
    }
    Sheets sheets = Sheets.draw(generators, seed, Integer.parseInt(args[3]));
    try {
      Files.writeString(Path.of(args[5]), sheets.key(), UTF_8, CREATE_NEW);
      Files.writeString(Path.of(args[4]), sheets.questions(), UTF_8, CREATE_NEW);
    } catch (IOException e) {
      System.err.println("Cannot write the quiz: " + e);
      System.exit(1);
    }
    System.out.println("Sheets: " + args[4] + "\nKey:    " + args[5]);
    System.out.println(Sheets.CHECK);
  }

  private static boolean ask(Path root, List<Generator> generators, long seed, String command)
      throws IOException {
    System.out.println("Seed " + seed + ". Work each question out on paper.");
    // The hook also runs after Ctrl-C.
    Runnable farewell = () -> System.out.println("\nTo repeat these questions: " + command);
    Runtime.getRuntime().addShutdownHook(new Thread(farewell));
    Charset charset = Charset.forName(System.getProperty("stdin.encoding"), UTF_8);
    var in = new BufferedReader(new InputStreamReader(System.in, charset));
    boolean pauses = Stream.ofNullable(System.console()).anyMatch(Console::isTerminal);
    boolean isComplete = new Terminal(root, in, System.out, pauses).ask(generators, seed);
    if (!isComplete) {
      System.out.print("\nThe input has ended, so the quiz stops here.");
    }
    return isComplete;
  }
}
