package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.tools.compile.ModuleCompiler;
import dev.rediscover.tools.runner.TrialRunner;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Runs the tests of a [Mixture] before the server does.
///
/// A pass is cached until the classes or the tests change. A failure is not, because it may be due
/// to the machine, and the run ends at the first one.
///
/// @param workspaces builds what the tests of a week need
@NullMarked
public record MixtureCheck(Function<Path, Workspace> workspaces, Consumer<String> out) {
  private static final int MESSAGE_LINES = 12;

  /// Returns whether a test fails, and explains the failure.
  public boolean fails(Mixture mixture) throws IOException {
    List<Path> tests = List.copyOf(ModuleSources.testsOf(mixture.week()).files().values());
    String inputs = mixture.classes().fingerprint() + " " + Fingerprint.stamp(tests);
    String yours = String.join(", ", mixture.own());
    for (String id : mixture.tested()) {
      Path passed = mixture.week().resolve("target/mixture/" + id + ".passed");
      if (Files.exists(passed) && Files.readString(passed).equals(inputs)) {
        continue;
      }
      out.accept("Running the tests of " + id + " on your " + yours + " and the reference ...");
      List<TestResult> results;
      try (var progress = new TestProgress(count(mixture.week(), id), TestProgress.PERIOD, out)) {
        results = run(mixture, id, progress);
      }
      if (results.isEmpty()) {
        out.accept("They cannot run. To see why: " + CourseCommand.of("test", id));
        return false;
      }
      for (TestResult result : results) {
        if (result.isRed()) {
          explain(mixture, result);
          return true;
        }
      }
      FileBytes.write(passed, inputs);
    }
    return false;
  }

  /// The number of an exercise's tests according to its page, or 0 if the page is missing.
  private static int count(Path week, String id) {
    return Optional.ofNullable(ExercisePages.byId(week).get(id))
        .map(LessonPage::readOrEmpty)
        .flatMap(page -> page.testAt(Math.max(1, page.lineOf("Test:"))))
        .map(LessonPage.TestCommand::count)
        .orElse(0);
  }

  private List<TestResult> run(Mixture mixture, String id, TestProgress progress)
      throws IOException {
    Workspace workspace = workspaces.apply(mixture.week());
    if (!new ModuleCompiler(workspace).compile().isEmpty()) {
      return List.of();
    }
    Path scratch = Files.createTempDirectory(mixture.week().resolve("target"), "mixture");
    try (var runner =
        new TrialRunner(workspace.with("exercise", id).with("week", ""), scratch, () -> false)) {
      Path jar = scratch.resolve("mixture.jar");
      mixture.classes().writeJar(jar);
      Predicate<TestResult> isEnough =
          result -> {
            progress.add(result);
            return result.isRed();
          };
      return runner.run(runner.tests(), jar, Map.of(), isEnough);
    } finally {
      TemporaryFiles.delete(scratch);
    }
  }

  private void explain(Mixture mixture, TestResult failure) {
    String unfinished = mixture.tested().getFirst();
    out.accept("\n" + failure.shortName() + " fails:");
    out.accept("  " + failure.firstLines(MESSAGE_LINES, ""));
    out.accept("\nYour code shares a class with the reference's " + unfinished + ", which uses");
    out.accept("only the starter's fields and does not update any that you have added.");
    out.accept("Change your code to work with it, or finish " + unfinished + ".");
  }
}
