package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HandedTest {
  /// Whoever has solved everything and touched nothing else keeps every line.
  @Test
  void of_ourOwnSolutions_changesNoneWithAnExercise() {
    int files = 0;
    for (CourseModule module : Course.at(Repository.root()).taught()) {
      StarterTree tree = StarterTree.of(module);
      Map<String, String> solution = new TreeMap<>();
      module.solutionSources().forEach((path, file) -> solution.put(path, Texts.read(file)));
      Handed handed = Handed.of(solution, tree);
      assertThat(handed.notes()).as(module.name()).isEmpty();
      for (String path : solution.keySet()) {
        if (!tree.sources().get("java/" + path).exercises().isEmpty()) {
          assertThat(handed.texts().get(path)).as(path).isEqualTo(solution.get(path));
          files++;
        }
      }
    }
    assertThat(files).isGreaterThan(50);
  }
}
