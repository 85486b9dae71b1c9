package dev.rediscover.lessons.board;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.CourseTests;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.progress.CurrentCode;
import dev.rediscover.lessons.progress.LearnerCode;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.source.SourceEncoding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// What a board says beside the run's own results.
///
/// @param layers whose earlier weeks were under test
/// @param warnings what is to be known of them before a red is believed
/// @param editedTests the tests that are not the ones that came with the course
/// @param module all exercises of the module
/// @param progress what is done of them, from this run and earlier ones
/// @param earlier the exercises whose result is of other code than is there now
/// @param position the exercise that the learner last worked on, or nothing
/// @param graderNotes the lines about code that the grader refuses
public record Surroundings(
    Layers layers,
    List<String> warnings,
    List<String> editedTests,
    WholeModule module,
    Progress progress,
    List<String> earlier,
    String position,
    List<String> graderNotes) {
  private static final String UNTESTED = "! Your code for ";

  /// Nothing is known but the run.
  public static final Surroundings NONE =
      new Surroundings(
          Layers.REFERENCE,
          List.of(),
          List.of(),
          new WholeModule(Map.of()),
          new Progress(Map.of()),
          List.of(),
          "");

  /// The surroundings of code that the grader accepts.
  public Surroundings(
      Layers layers,
      List<String> warnings,
      List<String> editedTests,
      WholeModule module,
      Progress progress,
      List<String> earlier,
      String position) {
    this(layers, warnings, editedTests, module, progress, earlier, position, List.of());
  }

  /// The warnings that may explain a failure. The one about untested code comes last and does not.
  List<String> possibleCauses() {
    return warnings.stream().takeWhile(line -> !line.startsWith(UNTESTED)).toList();
  }

  /// Looks around a run that has just ended, and keeps its results for the next.
  public static Surroundings of(RunResult run) {
    return of(run, GraderNotes.of(run.folder()));
  }

  /// The same, if the code has already been inspected.
  public static Surroundings of(RunResult run, List<String> graderNotes) {
    Path folder = run.folder();
    Layers layers = Layers.ofThisRun();
    WholeModule module = WholeModule.of(run);
    Map<String, String> options = ProjectServer.optionsOfThisJvm();
    LearnerCode code = CurrentCode.of(folder, options);
    List<String> whole =
        run.withSteps().stream().filter(module::isWhole).map(ExerciseResult::id).toList();
    Progress before = Progress.read(folder);
    Progress progress = before.after(run, run.withSteps(), whole, module, code);
    progress.write(folder);
    var warnings = new ArrayList<String>();
    // Maven compiles a file that is not UTF-8 without a message, and replaces its other characters.
    boolean isNested = ProjectTrack.isModule(folder) || DesignTrack.isModule(folder);
    Path root = (isNested ? folder.getParent() : folder).getParent();
    SourceEncoding.firstProblem(root, ModuleSources.of(folder)).ifPresent(warnings::add);
    if (!RunVerdict.succeeds(run)) {
      warnings.addAll(layers.warnings(folder.getParent()));
    }
    List<String> untested = ProgressNotes.untested(folder, Lesson.read(folder), options);
    if (!untested.isEmpty()) {
      warnings.add(UNTESTED + ProgressNotes.list(untested) + " has no recorded result:");
      warnings.add("  test it   " + CourseCommand.of("board"));
    }
    return new Surroundings(
        layers,
        warnings,
        CourseTests.changed(folder),
        module,
        progress,
        progress.earlier(code::isCurrent),
        LearnerPosition.update(run, before),
        graderNotes);
  }
}
