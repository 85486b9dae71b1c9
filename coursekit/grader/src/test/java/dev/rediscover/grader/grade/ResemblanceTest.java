package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.source.Starter;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs JPlag on copies of week 1's reference solution.
@Timeout(600)
class ResemblanceTest {
  private static final CourseModule WEEK =
      Course.at(Repository.root()).find("week01").orElseThrow();
  private static final StarterTree TREE = StarterTree.of(WEEK);
  private static final String DICT = "dev/rediscover/store/Dict.java";

  @Test
  void copiesAreFoundInAnyCommit_andEveryOmissionIsNamed() throws IOException {
    Map<String, String> solved = solved(TREE.exercises().keySet());
    var typo = new TreeMap<>(solved);
    typo.merge(DICT, "}", String::concat);
    // Each commit solves the exercises of one file, and leaves the others as in the starter.
    var commits = new TreeMap<String, Map<String, String>>();
    TREE.exercises()
        .forEach((id, paths) -> {
          var commit = new TreeMap<>(TREE.starterTexts());
          paths.stream()
              .map(path -> path.substring("java/".length()))
              .forEach(path -> commit.put(path, solved.get(path)));
          commits.put(id, commit);
        });

    Resemblance.Found found =
        Resemblance.find(
            WEEK,
            Map.of(
                "ann", new CountedFiles(solved, Map.of("1.0", solved)),
                "piecewise", new CountedFiles(TREE.starterTexts(), commits),
                "typo", new CountedFiles(typo, Map.of("1.0", typo)),
                "idle", new CountedFiles(TREE.starterTexts(), Map.of())));

    assertThat(found.pairs())
        .map(pair -> Set.of(pair.one(), pair.other()))
        .containsExactlyInAnyOrder(
            Set.of("ann", "piecewise"), Set.of("ann", "typo"), Set.of("piecewise", "typo"));
    assertThat(found.pairs().getFirst().share()).isGreaterThan(0.8);
    assertThat(found.leftOut())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("idle: week01-cache was not compared"),
            line -> assertThat(line).startsWith("typo: " + DICT + " has a syntax error"));
  }

  @Test
  void fileThatEarnedPointsInTwoVersions_isComparedInBoth() {
    String other = TREE.sources().get("java/" + DICT).exercises().iterator().next();
    Map<String, String> early = solved(Set.of(other));
    Map<String, String> late = solved(TREE.exercises().keySet());
    var earned = new TreeMap<String, Map<String, String>>();
    TREE.exercises().keySet().forEach(id -> earned.put(id, id.equals(other) ? early : late));

    assertThat(new CountedFiles(late, earned).variants(TREE))
        .map(files -> files.get(DICT))
        .containsExactlyInAnyOrder(early.get(DICT), late.get(DICT));
  }

  @Test
  void projectsThatShareOnlyTheCommitGuard_areNotAlike() throws IOException {
    String guard = Texts.read(Repository.root().resolve(SharedRaft.GUARD_SOURCE));
    var files = Map.of("mine/CommitGuard.java", guard.replace("dev.rediscover.consensus", "mine"));
    var project = new CountedFiles(files, Map.of());

    Resemblance.Found found =
        Resemblance.find(
            CourseModule.project(Repository.root()), Map.of("ann", project, "bob", project));

    assertThat(found.pairs()).isEmpty();
  }

  private static Map<String, String> solved(Set<String> ids) {
    var files = new TreeMap<>(TREE.starterTexts());
    TREE.sources()
        .forEach((path, source) ->
            files.put(
                path.substring("java/".length()),
                Starter.withoutRegions(source, region -> !ids.contains(region.exercise()))));
    return files;
  }
}
