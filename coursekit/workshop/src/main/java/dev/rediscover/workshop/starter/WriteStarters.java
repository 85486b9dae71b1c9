package dev.rediscover.workshop.starter;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.CourseTests;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.progress.StateFile;
import dev.rediscover.tools.options.Arguments;
import dev.rediscover.tools.options.AuthorOptions;
import dev.rediscover.workshop.hunt.Hunts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The maintainers' command that writes all starters: `./course author starters`.
public final class WriteStarters {
  private WriteStarters() {}

  /// Writes the starters that the [AuthorOptions.Starters] name.
  public static void main(String[] args) {
    var options = Arguments.parse(new AuthorOptions.Starters(), args);
    try {
      Course all = Course.at(Arguments.root()).withDesignLabs();
      Course course = options.module.isEmpty() ? all : all.only(options.module);
      List<Problem> problems = write(course, options.isForced, System.out::println);
      problems.forEach(System.err::println);
      System.exit(problems.isEmpty() ? 0 : 1);
    } catch (IllegalArgumentException e) {
      Refusal.end(e.getMessage());
    }
  }

  /// Writes the starters of all modules that can be made, if no work of anybody is lost by it.
  ///
  /// @param force true to overwrite what is neither committed nor the generator's own
  /// @param told is told how many files of each module changed
  /// @return what stood in the way; then nothing was written
  public static List<Problem> write(Course course, boolean force, Consumer<String> told) {
    var problems = new ArrayList<Problem>();
    var plans = new ArrayList<Plan>();
    for (CourseModule module : course.taught()) {
      if (module.isDesign()) {
        // Its starter is written by hand.
        continue;
      }
      StarterTree tree = StarterTree.of(module);
      problems.addAll(tree.problems());
      plans.add(new Plan(module, tree.filesIn(module)));
    }
    var guard = new WorkGuard(course.root());
    for (Plan plan : plans) {
      for (Path file : plan.changed()) {
        if (!force && guard.holdsWork(file)) {
          problems.add(
              Problem.at(
                  plan.module().show(file),
                  "has uncommitted edits; commit or discard them, or pass --force"));
        }
      }
    }
    if (problems.isEmpty()) {
      for (Plan plan : plans) {
        int changed = plan.write(guard) + writeTestList(plan.module());
        changed += new GeneratedProfile(plan.module()).write();
        if (plan.module().isDrills()) {
          CourseModule project = CourseModule.project(course.root());
          changed += writeTestList(project) + new GeneratedProfile(project).write();
        }
        changed += Hunts.of(plan.module()).write() ? 1 : 0;
        told.accept(plan.module().name() + ": " + Texts.count(changed, "file") + " changed");
      }
      for (CourseModule labs : course.modules().stream().filter(CourseModule::isDesign).toList()) {
        int changed = DesignOriginals.write(labs) + writeTestList(labs);
        told.accept(labs.name() + ": " + Texts.count(changed, "file") + " changed");
      }
      guard.save();
    }
    return problems;
  }

  /// Writes down what the module's tests are like, so that a learner hears of one that was edited.
  ///
  /// @return how many files changed
  private static int writeTestList(CourseModule module) {
    if (!hasStaleTestList(module)) {
      return 0;
    }
    Texts.write(module.testList(), CourseTests.list(module.home()));
    return 1;
  }

  public static boolean hasStaleTestList(CourseModule module) {
    return module.hasTestList()
        && !StateFile.text(module.testList()).equals(CourseTests.list(module.home()));
  }

  /// What is to be written into one module.
  private record Plan(CourseModule module, Map<Path, byte[]> files) {
    /// The existing files that would get another content or go away.
    List<Path> changed() {
      var changed = new ArrayList<Path>();
      for (Path file : module.starterFiles()) {
        if (!Arrays.equals(files.get(file), FileBytes.read(file))) {
          changed.add(file);
        }
      }
      return changed;
    }

    /// Writes the files.
    ///
    /// @return how many of them changed
    int write(WorkGuard guard) {
      int written = 0;
      for (Path file : changed()) {
        Unchecked.run(() -> Files.delete(file));
        written++;
      }
      for (Map.Entry<Path, byte[]> entry : files.entrySet()) {
        Path file = entry.getKey();
        if (!Files.exists(file)) {
          FileBytes.write(file, entry.getValue());
          written++;
        }
        guard.wrote(file, entry.getValue());
      }
      return written;
    }
  }
}
