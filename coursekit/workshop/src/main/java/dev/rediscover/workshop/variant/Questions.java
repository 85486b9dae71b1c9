package dev.rediscover.workshop.variant;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.question.AnswerPrefixes;
import dev.rediscover.lessons.question.Prediction;
import dev.rediscover.workshop.variant.QuestionPlace.Asked;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.ToIntBiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The predictions of the course in other numbers: lessons, solutions and tests.
///
/// A test gets the hash of the answer that the changed solution gives. So nobody has to know it.
final class Questions {
  private static final String LISTS = "coursekit/workshop/src/main/resources/variants";

  private static final String DESIGN_NOTE = "## Design note\n";
  private static final String COHORT_NOTE =
      "Your cohort has its own variant of this question. The reasoning below applies to it, but the"
          + " result is that of the standard question.\n";

  private final Course course;
  private final Map<String, List<Variant>> variants;
  private final Map<Path, String> changed = new LinkedHashMap<>();

  private Questions(Course course, Map<String, List<Variant>> variants) {
    this.course = course;
    this.variants = variants;
  }

  /// The files that change.
  ///
  /// @param pick chooses one of the variants of a question: gets its id, and how many there are
  /// @return their new texts
  /// @throws IllegalArgumentException if a variant no longer fits the course
  static Map<Path, String> of(Course course, ToIntBiFunction<String, Integer> pick) {
    var all = new LinkedHashMap<String, List<Variant>>();
    for (CourseModule module : course.taught()) {
      if (!module.isDrills()) {
        Path list = course.root().resolve(LISTS).resolve(module.key() + ".txt");
        all.putAll(Variant.read(Texts.read(list)));
      }
    }
    var questions = new Questions(course, all);
    all.forEach((id, ofIt) -> questions.change(ofIt.get(pick.applyAsInt(id, ofIt.size()))));
    questions.answer();
    return questions.changed;
  }

  private void change(Variant variant) {
    String id = variant.question();
    CourseModule module = moduleOf(id);
    var made = new TreeSet<String>();
    Path page = module.pages().get(id);
    if (page == null) {
      throw new IllegalArgumentException("prediction " + id + " has no page");
    }
    change(page, QuestionPlace.body(), variant, made);
    changed.put(page, text(page).replace(DESIGN_NOTE, DESIGN_NOTE + "\n" + COHORT_NOTE));
    for (Path source : module.solutionSources().values()) {
      if (source.getParent().endsWith("prediction")) {
        change(source, QuestionPlace.method(id), variant, made);
      }
    }
    for (String old : variant.changes().keySet()) {
      if (!made.contains(old)) {
        throw Refusal.of(
            "question %s has this neither in its lesson nor in its solution: %s", id, old);
      }
    }
  }

  private void change(Path file, Pattern part, Variant variant, TreeSet<String> made) {
    String text = text(file);
    Matcher found = part.matcher(text);
    if (found.find()) {
      String now = variant.apply(found.group(), made);
      changed.put(file, text.substring(0, found.start()) + now + text.substring(found.end()));
    }
  }

  /// Puts the hashes of the new answers into the tests.
  private void answer() {
    var sources = new LinkedHashMap<String, String>();
    for (CourseModule module : course.taught()) {
      if (!module.isDrills()) {
        module.solutionSources().forEach((path, file) -> sources.put(path, text(file)));
      }
    }
    var answers = new Answers(sources);
    for (String id : variants.keySet()) {
      Path test =
          moduleOf(id).testSources().values().stream()
              .filter(file -> text(file).contains("Prediction.of(\"" + id + "\""))
              .findFirst()
              .orElseThrow(() -> new IllegalArgumentException("no test asks question " + id));
      Asked asked = QuestionPlace.asked(id, text(test));
      String answer = answers.ask("dev.rediscover.prediction." + asked.type(), asked.method());
      if (!Prediction.plain(answer).matches(asked.form())) {
        throw Refusal.of(
            "the answer to question %s doesn't have the form that its test wants: %s", id, answer);
      }
      String hash = Prediction.hash(id, answer);
      changed.put(test, QuestionPlace.withHash(id, text(test), hash));
      Path prefixes = course.root().resolve(AnswerPrefixes.FILE);
      String line = AnswerPrefixes.line(hash, Prediction.plain(answer));
      changed.put(prefixes, text(prefixes) + line + "\n");
    }
  }

  private CourseModule moduleOf(String id) {
    int week = ExerciseId.week(id);
    return course.taught().stream()
        .filter(module -> module.firstWeek() <= week && week <= module.lastWeek())
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no week has question " + id));
  }

  private String text(Path file) {
    return changed.containsKey(file) ? changed.get(file) : Texts.read(file);
  }
}
