package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import dev.rediscover.lessons.page.ToDoList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Checks the structure of an exercise page: title, time, prerequisites, sections and hints.
@NullMarked
final class ExercisePageCheck {
  static final String PITFALLS = "Where it goes wrong";

  private static final int TITLE_MAX = 49;
  private static final String EXAMPLE = "Worked example";
  private static final String TASK = "Your task";
  private static final String NOTE = "Design note";
  private static final List<String> SECTIONS = List.of(EXAMPLE, PITFALLS, TASK, "See it run", NOTE);

  private final ExercisePage page;
  private final LessonPage content;
  private final Markdown markdown;
  private final List<Problem> problems = new ArrayList<>();

  private ExercisePageCheck(ExercisePage page) {
    this.page = page;
    content = page.content();
    markdown = content.markdown();
  }

  /// Checks one page.
  ///
  /// @param all the pages of the module, by exercise ID
  static List<Problem> check(ExercisePage page, Map<String, ExercisePage> all) {
    var check = new ExercisePageCheck(page);
    check.checkTitle();
    check.checkTime();
    check.checkNeeds(all);
    check.checkSections();
    check.checkDesignNote();
    if (page.content().steps().isEmpty()) {
      page.content().edit().ifPresent(check::checkTask);
    }
    page.content().steps().forEach(step -> step.content().edit().ifPresent(check::checkTask));
    return check.problems;
  }

  private void checkTitle() {
    String kind = ExerciseId.isHunt(page.id()) ? "Bug hunt: " : "Predict: ";
    String prefix = page.id() + " " + (ExerciseId.isQuestion(page.id()) ? kind : "");
    if (!markdown.title().startsWith(prefix)) {
      problem(1, "the title must start with `# " + prefix + "`");
    }
    int length = markdown.title().length();
    if (length > TITLE_MAX) {
      problem(1, "the title has " + length + " characters; the board fits " + TITLE_MAX);
    }
  }

  private void checkTime() {
    int line = Math.max(1, content.lineOf("Time:"));
    Optional<LessonPage.Time> time = content.time();
    if (time.isEmpty()) {
      problem(line, "expected a line `Time: about 60 minutes (core)` or `... (optional)`");
    } else if (time.get().isCore() && ExerciseId.isQuestion(page.id())) {
      problem(line, "predictions and bug hunts must be optional");
    } else if (time.get().minutes() == 0 || time.get().minutes() % 5 != 0) {
      problem(line, "the estimate must be a positive multiple of 5 minutes");
    }
  }

  /// Direct prerequisites are enough: an indirect one is reported on the page that names it.
  private void checkNeeds(Map<String, ExercisePage> all) {
    int line = content.lineOf("Needs:");
    if (line == 0) {
      return;
    }
    if (content.needs().isEmpty()) {
      problem(line, "expected the form `Needs: 1.4, 1.1`");
    }
    if (!markdown.lines().subList(0, line - 1).stream().allMatch(l -> l.matches("# .*|Time:.*|"))) {
      problem(line, "`Needs:` must directly follow the `Time:` line");
    }
    boolean isCore = content.time().filter(LessonPage.Time::isCore).isPresent();
    for (String need : content.needs()) {
      ExercisePage needed = all.get(need);
      if (needed == null) {
        problem(line, "this module has no exercise " + need);
      } else if (ExerciseId.IN_ORDER.compare(need, page.id()) >= 0) {
        problem(line, page.id() + " cannot need " + need + ", which does not precede it");
      } else if (isCore && needed.content().time().filter(time -> !time.isCore()).isPresent()) {
        problem(line, "core exercise " + page.id() + " needs optional exercise " + need);
      }
    }
  }

  private void checkSections() {
    List<String> required = page.isShort() ? List.of(TASK, NOTE) : List.of(EXAMPLE, TASK, NOTE);
    List<String> expected =
        SECTIONS.stream()
            .filter(text -> required.contains(text) || !content.section(text).isEmpty())
            .toList();
    problems.addAll(RequiredHeadings.check(page.name(), content, expected));
    int hints = content.hints().size();
    int minimum = page.isShort() ? 1 : 2;
    if (hints < minimum) {
      String wanted = Texts.count(minimum, "folded hint");
      problem(1, "expected at least " + wanted + " (`<details><summary>Hint`), found " + hints);
    }
  }

  private void checkDesignNote() {
    LessonPage note = content.section(NOTE);
    if (!note.isEmpty() && note.last() < content.last()) {
      problem(note.first(), "the design note must be the last section");
    }
    if (!note.isEmpty() && note.folds().isEmpty()) {
      problem(note.first(), "the design note must be folded (`<details><summary>`)");
    }
  }

  private void checkTask(ToDoList edit) {
    edit.faults().forEach(fault -> problem(fault.line(), fault.text()));
    if (!edit.isList()) {
      problem(edit.line(), "`Edit:` must be alone on its line, followed by a list");
    }
    LessonPage task = content.section(TASK);
    if (!task.isEmpty() && (edit.line() < task.first() || edit.line() > task.last())) {
      problem(edit.line(), "`Edit:` must be in the section `" + TASK + "`");
    }
    if (!page.isShort() && !hasDiagramBefore(edit.line())) {
      problem(1, "expected a diagram (a fenced block or an image) before `Edit:`");
    }
  }

  private boolean hasDiagramBefore(int line) {
    return markdown.blocks().stream().anyMatch(block -> block < line)
        || markdown.links().stream()
            .anyMatch(link -> link.line() < line && link.target().endsWith(".svg"));
  }

  private void problem(int line, String text) {
    problems.add(Problem.at(page.name(), line, text));
  }
}
