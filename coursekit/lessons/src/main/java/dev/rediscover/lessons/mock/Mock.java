package dev.rediscover.lessons.mock;

import dev.rediscover.lessons.CourseCommand;
import dev.rediscover.lessons.ExercisePages;
import dev.rediscover.lessons.SourcePaths;
import dev.rediscover.lessons.mock.Question.Level;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.workspace.DeskError;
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

/// An interviewer: `mvn -Dmock` asks a question of the course and starts a clock, `-Dmock=answer` says what a good
/// answer has, and `-Dmock=3` notes that three points of it were in yours.
public final class Mock {
  private static final int ROUND_MINUTES = 45;

  /// The longest drill that leaves time for follow-ups in a coding round.
  private static final int DRILL_MINUTES = 35;

  private final Path root;
  private final List<Question> questions;
  private final List<DesignRound> rounds;
  private final MockRecord record;
  private final LongSupplier clock;
  private final Random random;

  /// @param clock the seconds since 1970
  Mock(Path root, LongSupplier clock, Random random) {
    this.root = root;
    this.clock = clock;
    this.random = random;
    questions = QuestionPages.read(root);
    rounds = DesignRound.read(root);
    record = new MockRecord(root);
  }

  /// @param arguments the repository, and what is wanted: `true`, `answer`, `interview`, `next`, `facts`,
  ///     numbers, `design`, `sheet` or `coding` with an optional name, or a topic and a level
  public static void main(String[] arguments) {
    DeskError.tell(() -> {
      LongSupplier seconds = () -> System.currentTimeMillis() / 1000;
      var mock = new Mock(Path.of(arguments[0]), seconds, new Random());
      System.out.println(String.join(System.lineSeparator(), mock.run(arguments[1])));
    });
  }

  /// What to show.
  List<String> run(String wanted) {
    var words = new ArrayList<>(List.of(wanted.toLowerCase(Locale.ROOT).split("[ ,+]+")));
    if (wanted.equals("answer")) {
      return currentRound().map(this::review).or(this::movedAnswer).orElseGet(this::answer);
    } else if (wanted.equals("next") && !rounds.isEmpty()) {
      return next(runningRound());
    } else if (wanted.equals("facts") && !rounds.isEmpty()) {
      return new DesignScreens(runningRound()).facts();
    } else if (wanted.matches("\\d{1,9}")) {
      return note(Integer.parseInt(wanted));
    } else if (isScore(words)) {
      return score(DesignScore.parse(runningRound(), words));
    } else if (wanted.equals("interview")) {
      return interview();
    } else if (words.remove("coding")) {
      return codingRound(words);
    } else if (!rounds.isEmpty() && words.remove("sheet")) {
      return sheet(words);
    }
    // If no round matches, "design" is an ordinary keyword.
    DesignRound round = words.remove("design") ? pickRound(words) : null;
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
            + (rounds.isEmpty() ? "" : "\n" + roundNames()));
  }

  private String roundNames() {
    return "The design rounds are: "
        + String.join(", ", rounds.stream().map(DesignRound::id).toList());
  }

  private Optional<List<String>> startMoved(String wanted) {
    for (MovedQuestion moved : MovedQuestion.ALL) {
      DesignRound round = pickRound(List.of(moved.design()));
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

  private DesignRound pickRound(List<String> words) {
    return pick(rounds, DesignRound::title, each -> each.isAbout(words));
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
    boolean hasChecklist = currentRound().isEmpty() && movedAnswer().isEmpty();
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
    return List.of(said + " of " + points + ".", history());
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
        "So far: %s, %d of 100 points. Your history is in kept/mock.txt.",
        answers == 1 ? "1 answer" : answers + " answers",
        100 * allSaid / all);
  }

  private List<String> start(DesignRound round) {
    record.asked(round.title(), round.phases().size(), clock.getAsLong());
    return new DesignScreens(round).opening();
  }

  private List<String> sheet(List<String> words) {
    DesignRound round = pickRound(words);
    if (round == null) {
      throw new DeskError(
          "No design matches \"" + String.join(" ", words) + "\".\n" + roundNames());
    }
    return new DesignScreens(round).sheet();
  }

  private List<String> review(DesignRound round) {
    return new DesignScreens(round).review(elapsed());
  }

  /// Outside a round, one or two numbers are keywords.
  private boolean isScore(List<String> words) {
    long numbers = words.stream().filter(word -> word.matches("\\d+")).count();
    return numbers > 2 || (numbers == words.size() && currentRound().isPresent());
  }

  private List<String> score(DesignScore score) {
    record.said(score.passedParts());
    var lines = new ArrayList<>(score.report());
    lines.add("");
    lines.addAll(new DesignScreens(score.round()).nextSteps());
    lines.add(history());
    return lines;
  }

  private DesignRound runningRound() {
    String none = "No design round is running. Run: " + CourseCommand.of("mock", "design");
    return currentRound().orElseThrow(() -> new DeskError(none));
  }

  /// The design round that was started last, unless a question has been asked since.
  private Optional<DesignRound> currentRound() {
    MockRecord.Line last = record.last();
    return rounds.stream()
        .filter(round -> last != null && round.title().equals(last.question()))
        .findFirst();
  }

  private List<String> next(DesignRound round) {
    int number = record.revealed() + 1;
    if (number > round.prompts()) {
      return review(round);
    }
    record.revealed(number);
    return new DesignScreens(round).prompt(number, elapsed());
  }

  private long elapsed() {
    return Math.max(0, clock.getAsLong() - record.last().second());
  }

  /// A drill and two of its follow-ups. Without words, the drill is one that fits into the round.
  private List<String> codingRound(List<String> words) {
    Question followUp =
        pick(each ->
            isOfDrill(each)
                && (words.isEmpty()
                    ? minutesOfDrill(each) <= DRILL_MINUTES
                    : words.stream().allMatch(drillOf(each)::contains)));
    if (followUp == null) {
      String named = words.isEmpty() ? "" : " named \"" + String.join(" ", words) + "\"";
      throw new DeskError("There are no drills" + named + " in " + root.resolve("exercises"));
    }
    Question.Source source = followUp.source();
    String id = drillOf(followUp);
    int coding = Math.max(DRILL_MINUTES, minutesOfDrill(followUp));
    int end = coding + ROUND_MINUTES - DRILL_MINUTES;
    record.asked(followUp, clock.getAsLong() + 60L * coding);
    var lines = new ArrayList<String>();
    lines.add("This coding round takes " + end + " minutes. Set a timer, and think aloud.");
    lines.add("");
    lines.add("0:00  " + source.topic());
    lines.add("      Read \"The question\" in " + source.place() + ", and close the page.");
    for (Path file : ExercisePages.filesToEdit(root.resolve(source.place()))) {
      lines.add("      Edit: " + SourcePaths.pathIn(root, file));
    }
    lines.add("      Test: " + CourseCommand.of("test", id));
    lines.add("      If you have solved it before: " + CourseCommand.of("reset", id));
    lines.add(MockText.time(coding) + "  Follow-up questions, even if the code is unfinished:");
    lines.addAll(MockText.wrapped("      ", followUp.text()));
    questions.stream()
        .filter(each -> each.source().equals(source) && !each.equals(followUp))
        .limit(1)
        .forEach(each -> lines.addAll(MockText.wrapped("      ", each.text())));
    lines.add(MockText.time(end) + "  " + CourseCommand.of("mock", "answer"));
    lines.add("      The answers to all follow-ups are in " + source.link());
    return lines;
  }

  private List<String> interview() {
    var lines = new ArrayList<>(codingRound(List.of()));
    String design = CourseCommand.of("mock", rounds.isEmpty() ? "hard" : "design");
    lines.addAll(List.of("", "After a break, start the design round: " + design));
    return lines;
  }

  private static boolean isOfDrill(Question question) {
    return question.level() == Level.MEDIUM && question.source().place().startsWith("exercises/");
  }

  private static String drillOf(Question question) {
    return question.source().place().replaceAll("^exercises/|\\.md$", "");
  }

  private int minutesOfDrill(Question question) {
    return LessonPage.read(root.resolve(question.source().place())).minutesToBeat();
  }
}
