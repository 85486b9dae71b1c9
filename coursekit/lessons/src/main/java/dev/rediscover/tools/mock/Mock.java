package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.tools.mock.Question.Level;
import dev.rediscover.tools.workspace.DeskError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/// An interviewer: `./course mock` asks a question of the course and starts a clock, `mock answer` says what a good
/// answer has, and `mock 3` notes that three points of it were in yours.
public final class Mock {
  private final Path root;
  private final List<Question> questions;
  private final List<Round> designs;
  private final List<Round> drills;
  private final MockRecord record;
  private final DebugRounds debugging;
  private final LongSupplier clock;
  private final Random random;

  /// @param clock the seconds since 1970
  Mock(Path root, LongSupplier clock, Random random, ToIntFunction<List<String>> debugTool) {
    this.root = root;
    this.clock = clock;
    this.random = random;
    questions = QuestionPages.read(root);
    designs = DesignRound.read(root);
    drills = CodingRound.read(root, questions);
    record = new MockRecord(root);
    debugging = new DebugRounds(root, record, debugTool);
  }

  /// Prints what is wanted.
  ///
  /// @param wanted `true`, `answer`, `interview`, `next`, `facts`, numbers, `design`, `sheet` or
  ///     `coding` with an optional name, or a topic and a level
  /// @param serverFlags the flags of `debug serve`
  /// @param debugTool the tool that only `./course` can start
  public static void run(
      Path root, String wanted, List<String> serverFlags, ToIntFunction<List<String>> debugTool) {
    DeskError.tell(() -> {
      LongSupplier seconds = () -> System.currentTimeMillis() / 1000;
      var mock = new Mock(root, seconds, new Random(), debugTool);
      mock.run(wanted, serverFlags).forEach(System.out::println);
    });
  }

  /// What to show.
  List<String> run(String wanted, List<String> serverFlags) {
    var words = new ArrayList<>(List.of(wanted.toLowerCase(Locale.ROOT).split("[ ,+]+")));
    if (!serverFlags.isEmpty() && !words.equals(List.of("debug", "serve"))) {
      throw new DeskError("Unknown option: " + serverFlags.getFirst());
    } else if (words.remove("debug")) {
      return String.join(" ", words).matches("check|serve")
          ? debugging.step(words.getFirst(), serverFlags, clock.getAsLong())
          : debugging.start(words, random, clock.getAsLong());
    } else if (debugging.isRunning() && wanted.matches("facts|next|answer")) {
      return debugging.step(wanted, List.of(), clock.getAsLong());
    } else if (debugging.isRunning() && words.size() > 1 && wanted.matches("[\\d ,+]+")) {
      throw new DeskError("Give one number, for example: " + CourseCommand.of("mock", "4"));
    } else if (wanted.equals("answer")) {
      return currentRound().map(this::review).or(this::movedAnswer).orElseGet(this::answer);
    } else if (wanted.equals("next")) {
      return next(runningRound());
    } else if (wanted.equals("facts")) {
      return new RoundScreens(runningRound()).facts();
    } else if (wanted.matches("\\d{1,9}")) {
      return note(Integer.parseInt(wanted));
    } else if (isScore(words)) {
      return score(RoundScore.parse(runningRound(), words));
    } else if (wanted.equals("interview")) {
      return interview();
    } else if (words.remove("coding")) {
      return words.remove("sheet")
          ? new RoundScreens(pickDrill(words)).sheet()
          : start(pickDrill(words));
    } else if (!designs.isEmpty() && words.remove("sheet")) {
      return sheet(words);
    }
    // If no round matches, "design" is an ordinary keyword.
    Round round = words.remove("design") ? pickDesign(words) : null;
    return round == null ? ask(wanted) : start(round);
  }

  private List<String> ask(String wanted) {
    Question question = pick(each -> wanted.equals("true") || each.isAbout(wanted));
    if (question == null) {
      return startMoved(wanted).orElseThrow(() -> noMatch(wanted));
    }
    record.asked(question, clock.getAsLong());
    var lines = new ArrayList<String>();
    lines.add(question.source().topic() + ", " + question.level().minutes + " minutes");
    lines.add("");
    lines.addAll(shown(question));
    lines.add("");
    lines.add(
        "The timer is running. Answer aloud, then run: " + CourseCommand.of("mock", "answer"));
    return lines;
  }

  private DeskError noMatch(String wanted) {
    return new DeskError(
        "No question matches \""
            + wanted
            + "\". Try a week (week05), a level (easy, medium or hard), or a word such as raft,"
            + " lock or replica."
            + (designs.isEmpty() ? "" : "\n" + roundNames()));
  }

  private String roundNames() {
    return "The design rounds are: " + String.join(", ", designs.stream().map(Round::id).toList());
  }

  private Optional<List<String>> startMoved(String wanted) {
    for (MovedQuestion moved : MovedQuestion.ALL) {
      Round round = pickDesign(List.of(moved.design()));
      if (round != null && moved.question().isAbout(wanted)) {
        var lines = new ArrayList<>(List.of(moved.notice(), ""));
        lines.addAll(start(round));
        return Optional.of(lines);
      }
    }
    return Optional.empty();
  }

  private Optional<List<String>> movedAnswer() {
    MockRecord.Line last = record.last();
    return MovedQuestion.ALL.stream()
        .filter(moved -> last != null && moved.question().text().equals(last.question()))
        .findFirst()
        .map(moved ->
            List.of(
                MockText.took(elapsed(), Level.HARD.minutes),
                moved.notice(),
                "Read more: " + moved.question().source().link(),
                "Score yourself out of "
                    + last.points()
                    + ", for example: "
                    + CourseCommand.of("mock", "1")));
  }

  /// What is asked, with the line that it's about.
  private static List<String> shown(Question question) {
    var lines = new ArrayList<>(MockText.wrapped("  ", question.text()));
    if (!question.code().isEmpty()) {
      lines.add("");
      question.code().lines().forEach(line -> lines.add("      " + line));
      lines.add("");
      lines.add("  This line is from " + question.source().place());
    }
    return lines;
  }

  private Question pick(Predicate<Question> wanted) {
    return pick(questions, Question::text, wanted);
  }

  private Round pickDesign(List<String> words) {
    return pick(designs, Round::title, each -> each.isAbout(words));
  }

  /// One by chance, of those that were asked least often.
  private <T> T pick(List<T> all, Function<T, String> text, Predicate<T> wanted) {
    List<String> history = record.lines().stream().map(MockRecord.Line::question).toList();
    ToIntFunction<T> asked = question -> Collections.frequency(history, text.apply(question));
    int fewest = all.stream().filter(wanted).mapToInt(asked).min().orElse(0);
    List<T> best = all.stream().filter(wanted).filter(q -> asked.applyAsInt(q) == fewest).toList();
    return best.isEmpty() ? null : best.get(random.nextInt(best.size()));
  }

  private Question asked() {
    MockRecord.Line last = record.last();
    if (last != null) {
      for (Question question : questions) {
        if (question.text().equals(last.question())) {
          return question;
        }
      }
    }
    throw new DeskError("No question has been asked yet. Run: " + CourseCommand.of("mock"));
  }

  private List<String> answer() {
    Question question = asked();
    var lines = new ArrayList<String>();
    lines.addAll(shown(question));
    lines.add("");
    lines.add(MockText.took(elapsed(), question.level().minutes));
    if (!question.spoken().isEmpty()) {
      lines.addAll(List.of("", "Model answer:"));
      lines.addAll(MockText.wrapped("  ", question.spoken()));
    }
    lines.addAll(List.of("", "Checklist:"));
    for (int i = 0; i < question.points().size(); i++) {
      lines.addAll(MockText.wrapped("  " + (i + 1) + "  ", question.points().get(i)));
    }
    lines.add("");
    lines.add("Record how many points you covered, for example: " + CourseCommand.of("mock", "1"));
    lines.add("Read more: " + question.source().link());
    return lines;
  }

  private List<String> note(int said) {
    boolean hasChecklist =
        currentRound().isEmpty() && movedAnswer().isEmpty() && !debugging.isRunning();
    int points = hasChecklist ? asked().points().size() : record.last().points();
    if (said > points) {
      throw new DeskError(
          "That answer has "
              + (points == 1 ? "1 point" : points + " points")
              + ", so you cannot record "
              + said
              + ".");
    }
    record.said(said);
    var lines = new ArrayList<>(debugging.followUp());
    lines.addAll(List.of(said + " of " + points + ".", history()));
    return lines;
  }

  private String history() {
    int allSaid = 0;
    int all = 0;
    int answers = 0;
    for (MockRecord.Line line : record.lines()) {
      if (line.said() != MockRecord.Line.OPEN) {
        answers++;
        allSaid += line.said();
        all += line.points();
      }
    }
    return String.format(
        Locale.ROOT,
        "So far: %s, %d%%. Your history is in kept/mock.txt.",
        answers == 1 ? "1 answer" : answers + " answers",
        100 * allSaid / all);
  }

  private List<String> start(Round round) {
    record.asked(round.title(), round.phases().size(), clock.getAsLong());
    return new RoundScreens(round).opening();
  }

  private List<String> sheet(List<String> words) {
    Round round = pickDesign(words);
    if (round == null) {
      throw new DeskError(
          "No design matches \"" + String.join(" ", words) + "\".\n" + roundNames());
    }
    return new RoundScreens(round).sheet();
  }

  private List<String> review(Round round) {
    return new RoundScreens(round).review(elapsed());
  }

  /// Outside a round, one or two numbers are keywords.
  private boolean isScore(List<String> words) {
    long numbers = words.stream().filter(word -> word.matches("\\d+")).count();
    return numbers > 2 || (numbers == words.size() && currentRound().isPresent());
  }

  private List<String> score(RoundScore score) {
    record.said(score.passedParts());
    var lines = new ArrayList<>(score.report());
    lines.add("");
    lines.addAll(score.round().nextSteps());
    lines.add(history());
    return lines;
  }

  private Round runningRound() {
    String none = "No round is running. Run: " + CourseCommand.of("mock", "interview");
    return currentRound().orElseThrow(() -> new DeskError(none));
  }

  /// The round that was started last, unless a question has been asked since.
  private Optional<Round> currentRound() {
    MockRecord.Line last = record.last();
    return Stream.concat(designs.stream(), drills.stream())
        .filter(round -> last != null && round.title().equals(last.question()))
        .findFirst();
  }

  private List<String> next(Round round) {
    int number = record.revealed() + 1;
    if (number > round.prompts()) {
      return review(round);
    }
    record.revealed(number);
    return new RoundScreens(round).prompt(number, elapsed());
  }

  private long elapsed() {
    return Math.max(0, clock.getAsLong() - record.last().second());
  }

  /// Without words, the drill is one that fits into a round of the usual length.
  private Round pickDrill(List<String> words) {
    Round drill =
        pick(
            drills,
            Round::title,
            each -> words.isEmpty() ? each.minutes() <= Round.MINUTES : each.isAbout(words));
    if (drill == null) {
      String named = words.isEmpty() ? "" : " named \"" + String.join(" ", words) + "\"";
      throw new DeskError("There are no drills" + named + " in " + root.resolve("exercises"));
    }
    return drill;
  }

  private List<String> interview() {
    var lines = new ArrayList<>(start(pickDrill(List.of())));
    String design = CourseCommand.of("mock", designs.isEmpty() ? "hard" : "design");
    lines.addAll(List.of("", "After this round and a break, start the design round: " + design));
    return lines;
  }
}
