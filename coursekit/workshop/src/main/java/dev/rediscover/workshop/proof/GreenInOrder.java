package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.tools.worker.Job;
import dev.rediscover.tools.worker.JobResult;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import dev.rediscover.workshop.lesson.LessonCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// An exercise needs what its lesson says and nothing else: every test of it is green when it is done
/// with what its `Needs:` line names (and what those need), and all others are still to do. And each
/// that the line names is needed: without it some test is not green.
///
/// An exercise with steps is tried once for each: see [StepTrial].
///
/// As only earlier exercises may be named, the exercises can be done in their order.
final class GreenInOrder implements Proof {
  private static final int LINES_SHOWN = 6;

  /// What a job is to show.
  ///
  /// @param exercise whose tests run
  /// @param unneeded the exercise that is left out to see whether it is needed; or nothing
  private record Question(String exercise, String unneeded) {}

  @Override
  public Finding judge(CourseModule module, Workbench bench) {
    if (module.isServer() || module.isDesign() || !bench.isBuilt(module)) {
      return Finding.notBuilt();
    }
    StarterTree tree = bench.tree(module);
    if (!tree.problems().isEmpty()) {
      return Finding.of("the marks are wrong, see sync", List.of(tree.problems().getFirst()));
    }
    Map<String, List<String>> tests = bench.testsByExercise(module);
    var needs = Needs.of(module);
    var questions = new ArrayList<Question>();
    var jobs = new ArrayList<Job>();
    var steps = new ArrayList<StepTrial>();
    int named = 0;
    for (Map.Entry<String, List<String>> exercise : tests.entrySet()) {
      String id = exercise.getKey();
      Job job = bench.job(module).withTests(exercise.getValue());
      if (LessonCheck.regionsByStep(module, tree, id).isEmpty()) {
        questions.add(new Question(id, ""));
        jobs.add(on(tree, job, needs.closure(id)));
      } else {
        steps.addAll(StepTrial.of(module, bench, id, needs.closure(id)));
      }
      for (String need : needs.of(id)) {
        named++;
        questions.add(new Question(id, need));
        jobs.add(on(tree, job, needs.closureWithout(id, need)));
      }
    }
    var problems = new ArrayList<Problem>();
    int asked = 0;
    int green = 0;
    int needed = 0;
    steps.forEach(step -> jobs.add(step.job()));
    List<JobResult> results = bench.pool().run(jobs);
    for (int i = 0; i < steps.size(); i++) {
      StepTrial step = steps.get(i);
      JobResult result = results.get(questions.size() + i);
      asked += step.own().size();
      green += judge(module, step.id(), step.own(), result, problems);
      if (!step.next().isEmpty()
          && result.compiled()
          && tests(result, step.next()).stream().allMatch(t -> t.verdict() == Verdict.PASSED)) {
        problems.add(Problem.at(step.id(), "the next step's tests already pass after this step"));
      }
    }
    for (int i = 0; i < questions.size(); i++) {
      Question question = questions.get(i);
      if (question.unneeded().isEmpty()) {
        asked += results.get(i).job().tests().size();
        green += judge(module, question.exercise(), jobs.get(i).tests(), results.get(i), problems);
      } else {
        needed += judgeNeed(module, question, results.get(i), problems) ? 1 : 0;
      }
    }
    return Finding.of(
        String.format(
            Locale.ROOT,
            "%s: %d of %s green with what each needs, %d of %s needed",
            Texts.count(tests.size(), "exercise"),
            green,
            Texts.count(asked, "test"),
            needed,
            Texts.count(named, "need")),
        problems);
  }

  private static Job on(StarterTree tree, Job job, Set<String> done) {
    return job.withSources(String.join(", ", done), tree.textsWith(done));
  }

  /// @return how many tests are green, or were skipped
  private static int judge(
      CourseModule module,
      String exercise,
      List<String> names,
      JobResult result,
      List<Problem> problems) {
    String done = result.job().name();
    if (!result.compiled()) {
      String error = result.compileError().indent(4);
      problems.add(
          Problem.of(module.name(), "with %s alone it does not compile:\n%s", done, error));
      return 0;
    }
    int green = 0;
    for (TestResult test : tests(result, names)) {
      if (!test.isRed()) {
        green++;
      } else {
        problems.add(Problem.at(test.shortName(), whyRed(test, exercise, done)));
      }
    }
    return green;
  }

  private static String whyRed(TestResult test, String exercise, String done) {
    if (test.verdict() != Verdict.NOT_DONE) {
      return String.format(
          Locale.ROOT,
          "with %s alone it is red (%s):\n%s",
          done,
          RedForItsReason.words(test.verdict()),
          test.firstLines(LINES_SHOWN, "    "));
    }
    if (exercise.startsWith(test.exercise() + ".")) {
      return "is of step " + exercise + ", but needs a later step:\n" + test.firstLines(1, "    ");
    }
    return String.format(
        Locale.ROOT,
        "is of exercise %s, but waits for %s: does its section say `Needs: %2$s`?",
        exercise,
        test.exercise());
  }

  /// @return whether it is needed
  private static boolean judgeNeed(
      CourseModule module, Question question, JobResult result, List<Problem> problems) {
    boolean needed =
        !result.compiled()
            || tests(result, result.job().tests()).stream().anyMatch(TestResult::isRed);
    if (!needed) {
      problems.add(
          Problem.of(
              module.show(module.pages().getOrDefault(question.exercise(), module.lesson())),
              "exercise %s does not need %s: its tests are green without it",
              question.exercise(),
              question.unneeded()));
    }
    return needed;
  }

  private static List<TestResult> tests(JobResult result, List<String> names) {
    return names.stream()
        .map(name ->
            result
                .of(name)
                .orElse(new TestResult(name, Verdict.CRASHED, "", "it was not found", 0)))
        .toList();
  }
}
