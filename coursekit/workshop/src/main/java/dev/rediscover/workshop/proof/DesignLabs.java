package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.tools.worker.Job;
import dev.rediscover.tools.worker.JobResult;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import dev.rediscover.workshop.proof.Proof.Finding;
import dev.rediscover.workshop.starter.DesignOriginals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The `sync` and `red` proofs of the system design labs, whose starter is a naive design.
@NullMarked
final class DesignLabs {
  private static final int LINES_SHOWN = 6;

  private DesignLabs() {}

  /// The starter differs from the reference in exactly the files that the pages say to edit.
  static Finding sync(CourseModule module) {
    var problems = new ArrayList<Problem>();
    Path sources = module.starterMain().resolve("java");
    List<Path> edited =
        DesignTrack.pages(module.root()).stream()
            .flatMap(page -> ExercisePages.filesToEdit(page).stream())
            .toList();
    Map<String, String> starter = module.starterSources();
    var paths = new TreeSet<>(starter.keySet());
    paths.addAll(module.solutionSources().keySet());
    for (String path : paths) {
      Path file = sources.resolve(path);
      Path reference = DesignTrack.reference(module.root(), file);
      if (!Files.exists(file) || !Files.exists(reference)) {
        problems.add(Problem.at(module.show(Files.exists(file) ? reference : file), "is missing"));
      } else if (!edited.contains(file) && !Texts.read(file).equals(Texts.read(reference))) {
        String text = "differs from the reference, but no `Edit:` line links to it";
        problems.add(Problem.at(module.show(file), text));
      }
    }
    for (Path copy : DesignOriginals.stale(module)) {
      problems.add(Problem.at(module.show(copy), "does not match the starter; " + InSync.REPAIR));
    }
    InSync.compareTestList(module, problems);
    int members = InSync.compareMembers(module, starter, problems);
    return Finding.of(
        Texts.count(starter.size(), "file")
            + " as in the reference, "
            + Texts.count(members, "visible member")
            + " the same",
        problems);
  }

  /// On the starter, each lab fails at least one assertion, and no test fails in any other way.
  /// Each page shows what its lab prints.
  static Finding red(CourseModule module, Workbench bench) {
    Map<String, List<String>> labs = bench.testsByExercise(module);
    List<String> all = labs.values().stream().flatMap(List::stream).toList();
    var outputs = new LabOutputs(module);
    var sources = new TreeMap<>(module.starterSources());
    sources.putAll(outputs.sources());
    List<String> toRun = Stream.concat(all.stream(), outputs.tests().stream()).toList();
    Job job = bench.job(module).withSources("the starter", sources).withTests(toRun);
    JobResult result = bench.pool().run(job);
    if (!result.compiled()) {
      String text = "the starter does not compile:\n" + result.compileError().indent(4);
      return Finding.of("could not be judged", List.of(Problem.at(module.name(), text)));
    }
    var problems = new ArrayList<>(outputs.problems(result));
    labs.forEach((id, names) -> {
      List<TestResult> tests = names.stream().flatMap(name -> result.of(name).stream()).toList();
      if (tests.stream().noneMatch(test -> test.verdict() == Verdict.WRONG)) {
        problems.add(Problem.at(id, "the starter fails none of its assertions"));
      }
      for (TestResult test : tests) {
        if (test.isRed() && test.verdict() != Verdict.WRONG) {
          String text =
              "on the starter it is red, but for another reason ("
                  + RedForItsReason.words(test.verdict())
                  + "):\n";
          problems.add(Problem.at(test.shortName(), text + test.firstLines(LINES_SHOWN, "    ")));
        }
      }
    });
    long red =
        result.tests().stream()
            .filter(test -> test.verdict() == Verdict.WRONG && all.contains(test.test()))
            .count();
    return Finding.of(
        Texts.count(labs.size(), "lab")
            + ": the starter fails "
            + red
            + " of "
            + Texts.count(all.size(), "test")
            + " by an assertion",
        problems);
  }
}
