package dev.rediscover.lessons.page;

import dev.rediscover.lessons.io.TextDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A lesson page, or one of its sections, in the format that `docs/authoring.md` describes.
///
/// Lines are counted from 1 at the top of the page. A malformed element reads as absent, so that
/// the learner's tools keep working and the course proof can report it.
@NullMarked
public record LessonPage(Markdown markdown, String title, int first, int last) {
  private static final Pattern TIME =
      Pattern.compile("Time: (about )?(\\d{1,4}) minutes?(?: \\((core|optional)\\))?");
  private static final Pattern MINUTES = Pattern.compile("(\\d{1,4}) minutes");
  private static final Pattern NEEDS = Pattern.compile("Needs: (\\d+\\.\\d+(?:, \\d+\\.\\d+)*)");
  private static final Pattern TEST =
      Pattern.compile("(?:Step test|Test): `\\./course test ([\\w.-]+)` \\((\\d{1,4}) tests?\\)");
  private static final Pattern COMMAND = Pattern.compile("Test:(?:[^`]*`)?([^`]*).*");
  private static final Pattern STEP = Pattern.compile("(?:Step|Level) (\\d{1,2})(?:: (.+))?");

  /// The `Time:` line of an exercise, whose path is `core` or `optional`.
  public record Time(int minutes, String path) {
    public boolean isCore() {
      return path.equals("core");
    }
  }

  /// A `Test:` or `Step test:` line.
  public record TestCommand(String id, int count) {}

  /// A `### Step N: title` or `### Level N` section, which ends before the exercise's `Test:` line.
  public record Step(int number, String title, LessonPage content) {
    /// Ends the title of a step whose code is given, so that the learner only reads it.
    public static final String GIVEN = " (given)";

    public boolean isGiven() {
      return title.endsWith(GIVEN);
    }

    /// The source from `See it run` to the end of the step, or an empty string.
    public String lab() {
      int line = content.lineOf("See it run");
      return line == 0 ? "" : new LessonPage(content.markdown, title, line, content.last).text();
    }

    /// The folded requirements of a drill's level, or an empty string.
    public String requirements() {
      return content.folds().stream()
          .filter(fold -> fold.summary().startsWith("Requirements"))
          .map(fold -> fold.body().split("(?m)^" + ToDoList.EDIT, 2)[0])
          .findFirst()
          .orElse("");
    }
  }

  public static LessonPage parse(String text) {
    Markdown markdown = Markdown.read(text);
    return new LessonPage(markdown, markdown.title(), 1, markdown.lines().size());
  }

  public static LessonPage read(Path file) {
    return parse(TextDecoder.read(file));
  }

  public static LessonPage readOrEmpty(Path file) {
    return Files.isRegularFile(file) ? read(file) : parse("");
  }

  /// The source, including the heading and the code blocks.
  public String text() {
    return String.join("\n", markdown.source().subList(first - 1, last)) + "\n";
  }

  /// The sections whose headings have this level, such as 2 for `##`.
  public List<LessonPage> sections(int level) {
    var sections = new ArrayList<LessonPage>();
    for (Markdown.Heading each : markdown.headings()) {
      if (each.level() == level && each.line() >= first && each.line() <= last) {
        sections.add(new LessonPage(markdown, each.text(), each.line(), markdown.endOf(each)));
      }
    }
    return sections;
  }

  /// The `##` section with this heading, or else the first that extends it with a subtitle. A
  /// missing section is empty.
  public LessonPage section(String heading) {
    return sections(2).stream()
        .filter(section -> section.title.matches(Pattern.quote(heading) + "\\b.*"))
        .min(Comparator.comparing(section -> !section.title.equals(heading)))
        .orElseGet(() -> parse(""));
  }

  public boolean isEmpty() {
    return last < first;
  }

  /// Whether this section's folded blocks are interview questions with their answers.
  public boolean isInterview() {
    return title.matches("(?i).*interview questions|follow-ups");
  }

  public List<Step> steps() {
    var steps = new ArrayList<Step>();
    for (LessonPage section : sections(3)) {
      Matcher step = STEP.matcher(section.title);
      if (step.matches()) {
        int test = section.lineOf("Test:");
        int end = test == 0 ? section.last : test - 1;
        var content = new LessonPage(markdown, section.title, section.first, end);
        String name = Objects.toString(step.group(2), section.title);
        steps.add(new Step(Integer.parseInt(step.group(1)), name, content));
      }
    }
    return steps;
  }

  public List<Fold> folds() {
    return Fold.in(text());
  }

  public List<Fold> hints() {
    return Fold.matching(Fold.HINT, text());
  }

  /// An exercise's `Time: about 60 minutes (core)`.
  public Optional<Time> time() {
    return timeLine(true).filter(time -> !time.path().isEmpty());
  }

  /// A step's or lab's `Time: about 45 minutes`, or 0.
  public int estimatedMinutes() {
    return timeLine(true).filter(time -> time.path().isEmpty()).map(Time::minutes).orElse(0);
  }

  /// An interview phase's `Time: 5 minutes`, or 0.
  public int allottedMinutes() {
    return timeLine(false).filter(time -> time.path().isEmpty()).map(Time::minutes).orElse(0);
  }

  private Optional<Time> timeLine(boolean isEstimate) {
    return match(TIME, lineOf("Time:"))
        .filter(time -> (time.group(1) != null) == isEstimate)
        .map(m -> new Time(Integer.parseInt(m.group(2)), Objects.toString(m.group(3), "")));
  }

  /// A drill's time to beat, or 0.
  public int minutesToBeat() {
    Matcher minutes = MINUTES.matcher(section("Time to beat").text());
    return minutes.find() ? Integer.parseInt(minutes.group(1)) : 0;
  }

  /// The exercises in the `Needs:` line.
  public List<String> needs() {
    return match(NEEDS, lineOf("Needs:"))
        .map(m -> List.of(m.group(1).split(", ")))
        .orElse(List.of());
  }

  /// The first `Edit:`. A page with steps has one in each.
  public Optional<ToDoList> edit() {
    return edits().findFirst();
  }

  /// The entries of every `Edit:`, in order.
  public List<Markdown.Link> editLinks() {
    return edits().flatMap(edit -> edit.entries().stream()).toList();
  }

  /// What to edit as plain text, such as `Dict.find, Dict.insert`.
  public String editText() {
    return Markdown.plain(edits().flatMap(this::names).collect(Collectors.joining(", ")));
  }

  private Stream<String> names(ToDoList edit) {
    return edit.isList()
        ? edit.entries().stream().map(Markdown.Link::text)
        : Stream.of(line(edit.line()).substring(ToDoList.EDIT.length()).strip());
  }

  private Stream<ToDoList> edits() {
    return linesOf(ToDoList.EDIT).stream().map(line -> ToDoList.at(markdown.lines(), line, last));
  }

  /// The command in the `Test:` line, whatever its form, or an empty string.
  public String testText() {
    return match(COMMAND, lineOf("Test:")).map(m -> m.group(1).strip()).orElse("");
  }

  public Optional<TestCommand> testAt(int line) {
    return match(TEST, line).map(m -> new TestCommand(m.group(1), Integer.parseInt(m.group(2))));
  }

  /// The number of the first line with this prefix, or 0.
  public int lineOf(String prefix) {
    return linesOf(prefix).stream().findFirst().orElse(0);
  }

  /// The numbers of the lines outside code blocks that have this prefix.
  public List<Integer> linesOf(String prefix) {
    var numbers = new ArrayList<Integer>();
    for (int number = first; number <= last; number++) {
      if (line(number).startsWith(prefix)) {
        numbers.add(number);
      }
    }
    return numbers;
  }

  private String line(int number) {
    return number == 0 ? "" : markdown.lines().get(number - 1);
  }

  private Optional<Matcher> match(Pattern pattern, int number) {
    return Optional.of(pattern.matcher(line(number).strip())).filter(Matcher::matches);
  }
}
