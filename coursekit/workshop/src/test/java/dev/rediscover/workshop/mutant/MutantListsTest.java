package dev.rediscover.workshop.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.mutant.Editor;
import dev.rediscover.grader.mutant.Mutant;
import dev.rediscover.grader.mutant.MutantFile;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/// Finds a mutant whose quoted line has changed, without running the mutants proof.
class MutantListsTest {
  @Test
  void everyMutant_appliesToTheReference() {
    var problems = new ArrayList<Problem>();
    for (CourseModule module : Course.at(Repository.root()).withDesignLabs().modules()) {
      assertThat(module.mutants()).as("the mutant lists of " + module.key()).isNotEmpty();
      MutantFile file = MutantFile.of(module);
      problems.addAll(file.problems());
      for (Mutant mutant : file.mutants()) {
        try {
          Editor.apply(module, mutant.edits());
        } catch (Editor.DoesNotFit e) {
          problems.add(Problem.at(mutant.where(), e.getMessage()));
        }
      }
    }
    assertThat(problems).isEmpty();
  }
}
