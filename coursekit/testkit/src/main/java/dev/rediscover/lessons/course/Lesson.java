package dev.rediscover.lessons.course;

import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// What the board takes from a module's lesson: one section for each exercise page or drill page.
///
/// @param sections the sections by the id of their exercise
/// @param steps the sections of the exercises' steps, by IDs such as `4.2.1`
public record Lesson(Map<String, Section> sections, Map<String, Section> steps) {
  private static final Pattern NUMBERED = Pattern.compile("^(p?\\d+\\.\\d+) +");

  /// One exercise of the lesson.
  ///
  /// @param title the heading without its number
  /// @param place where to read, from the module on: `week2/2.1-deadlines.md`, `skip-list.md`
  /// @param edit what to edit, in the lesson's words, or nothing
  /// @param test the command that judges it, or nothing
  public record Section(String title, String place, String edit, String test) {
    /// Whether this is a step that the learner only reads.
    public boolean isGiven() {
      return title.endsWith(LessonPage.Step.GIVEN);
    }
  }

  /// Reads the exercise pages and the drill pages; without any there are no sections.
  public static Lesson read(Path module) {
    var sections = new TreeMap<String, Section>();
    var steps = new TreeMap<String, Section>();
    var pages = new HashMap<>(ExercisePages.byId(module));
    for (Path file : ExercisePages.markdownIn(module)) {
      String name = file.getFileName().toString();
      if (name.matches(ExerciseId.REGEX + "\\.md")) {
        pages.putIfAbsent(name.replace(".md", ""), file);
      }
    }
    for (Map.Entry<String, Path> file : pages.entrySet()) {
      String place = module.relativize(file.getValue()).toString().replace('\\', '/');
      LessonPage page = LessonPage.read(file.getValue());
      sections.put(file.getKey(), section(place, page));
      for (LessonPage.Step step : page.steps()) {
        String id = ExerciseId.ofStep(file.getKey(), step.number());
        if (ExerciseId.isStep(id)) {
          steps.put(id, step(id, place, step));
        }
      }
    }
    return new Lesson(sections, steps);
  }

  private static Section section(String place, LessonPage page) {
    String title = Markdown.plain(NUMBERED.matcher(page.title()).replaceFirst(""));
    return new Section(title, place, page.editText(), page.testText());
  }

  private static Section step(String id, String page, LessonPage.Step step) {
    String place = page + "#" + anchor(step.content().title());
    String edit = step.content().editText();
    return new Section(Markdown.plain(step.title()), place, edit, CourseCommand.of("test", id));
  }

  /// The anchor that GitHub and the usual renderers give a heading.
  public static String anchor(String heading) {
    return Markdown.slug(heading);
  }

  /// Whether the lesson has a section of its own for an exercise or step.
  public boolean has(String exercise) {
    return sections.containsKey(exercise) || steps.containsKey(exercise);
  }

  /// The IDs of an exercise's steps, in order and without the given ones; empty if it has none.
  public List<String> stepsOf(String exercise) {
    return steps.keySet().stream()
        .filter(id -> ExerciseId.exercise(id).equals(exercise))
        .filter(id -> !of(id).isGiven())
        .sorted(ExerciseId.IN_ORDER)
        .toList();
  }

  /// The first step of an exercise that is not done, or else `id` itself.
  public String firstOpenStep(String id, Predicate<String> isDone) {
    return stepsOf(id).stream().filter(isDone.negate()).findFirst().orElse(id);
  }

  /// The section of `exercise`, with made-up fields where the lesson has none.
  public Section of(String exercise) {
    Section empty = new Section("", "README.md#" + exercise.replace(".", ""), "", "");
    return sections.getOrDefault(exercise, steps.getOrDefault(exercise, empty));
  }
}
