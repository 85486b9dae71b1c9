package dev.rediscover.grader.dating;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.workshop.starter.SolvedSources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GradedCodeTest {
  private static GradedCode solved(StarterTree tree, Set<String> ids) {
    var files = new HashMap<>(tree.starterTexts());
    files.putAll(SolvedSources.of(tree, ids));
    return new GradedCode(files, tree.starterTexts(), new SourceFile.Parser());
  }

  @ParameterizedTest
  @CsvSource({
    "week01,1",
    "week02,2",
    "week03,3",
    "week03,4",
    "week05,5",
    "week05,6",
    "week07,7",
    "week07,8",
    "exercises,0"
  })
  void corePath_hasAllOfItsOwnCodeAndNoOther(String key, int week) {
    CourseModule module = Course.at(Repository.root()).find(key).orElseThrow();
    StarterTree tree = StarterTree.of(module);
    var syllabus = new Syllabus(module.home());
    Set<String> all = tree.exercises().keySet();
    Set<String> core =
        all.stream()
            .filter(id -> ExerciseId.week(id) == week && !syllabus.isOptional(id))
            .collect(Collectors.toSet());

    assertThat(solved(tree, all).of(core))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(solved(tree, core).changed());
  }

  @Test
  void reachableCode_includesTheExercisesThatALessonNeeds() {
    for (CourseModule module : Course.at(Repository.root()).taught()) {
      StarterTree tree = StarterTree.of(module);
      GradedCode code = solved(tree, tree.exercises().keySet());
      Map<String, String> tests = Texts.read(module.testSources());
      module
          .pages()
          .forEach((id, page) -> {
            Set<String> reached = code.reachable(id, tests).keySet();
            for (String needed : LessonPage.read(page).needs()) {
              assertThat(code.of(Set.of(needed)))
                  .as("%s needs %s", id, needed)
                  .anyMatch(one -> reached.contains(one.file()));
            }
          });
    }
  }

  @Test
  void ownHelpers_countOnlyForTheExercisesThatUseThem() {
    String starter =
        "class A { void run() {"
            + " throw new UnsupportedOperationException(\"exercise 3.1: run\"); } }";
    var files =
        Map.of(
            "A.java", "class A { void run() { new Own().used(\"unused\"); } void main() {} }",
            "Own.java", "class Own { void used() {} void unused() {} @Override int hashCode() {} }",
            "Next.java", "class Next { void used() {} }");

    assertThat(
            new GradedCode(files, Map.of("A.java", starter), new SourceFile.Parser())
                .of(Set.of("3.1")))
        .extracting(one -> one.key().type() + "." + one.key().name())
        .containsExactlyInAnyOrder("A.run", "Own.used", "Own.hashCode");
  }

  @ParameterizedTest
  @CsvSource({"p6.1, Main Util", "p7.1, Raft Util", "p8.1, Main Raft Util"})
  void stages_countTheProgramThatTheyRun(String stage, String classes) {
    var files =
        Map.of(
            "p/Main.java", "class Main { Util util; }",
            "p/Raft.java", "class Raft { Util util; }",
            "p/Util.java", "class Util { int size; }",
            "@server/NOTES.md", "Raft");

    assertThat(new GradedCode(files, Map.of(), new SourceFile.Parser()).of(Set.of(stage)))
        .extracting(fragment -> fragment.key().type())
        .hasSameElementsAs(List.of(classes.split(" ")));
  }
}
