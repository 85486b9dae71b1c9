package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.lessons.Progress;
import dev.rediscover.lessons.source.Graft;
import dev.rediscover.lessons.source.SourceMembers;
import dev.rediscover.lessons.source.SourceMembers.Member;
import dev.rediscover.workshop.starter.ReleasedWork;
import dev.rediscover.workshop.starter.ReleasedWork.Solved;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/// Clones of 1.3.0 update to this repository's HEAD, where a new exercise has taken over the given
/// code of a released one. Each row has the released ID and the new ID.
@Timeout(1800)
@ParameterizedClass
@CsvSource({"4.2, 4.8", "4.3, 4.8", "6.6, 6.7", "8.1, 8.8", "8.2, 8.8"})
class RebuiltExerciseTest {
  private static final Release RELEASE = ReleasedWork.release("1.3.0");

  @Parameter(0)
  private String releasedId;

  @Parameter(1)
  private String newId;

  private SolvedClone clone;
  private TestShell learner;
  private Solved released;

  /// The learner's solutions of the released exercise, by path.
  private final Map<String, String> solutions = new TreeMap<>();

  @BeforeEach
  void cloneTheRelease(@TempDir Path folder) throws Exception {
    clone = new SolvedClone(folder, RELEASE);
    learner = clone.learner();
    released =
        ReleasedWork.exercises(RELEASE).stream()
            .filter(e -> e.id().equals(releasedId))
            .findAny()
            .get();
    for (String path : starters(RELEASE.commit(), releasedId)) {
      solutions.put(path, read(path));
    }
  }

  @Test
  void solvedExerciseKeepsItsPointsAndSupportsTheNewOne() throws Exception {
    checkReleasedExercisePasses();

    clone.update();

    assertThat(learner.succeed("./course board " + released.module()))
        .contains("[x] " + releasedId + " ", "[ ] " + newId + " ");
    checkReleasedExercisePasses();

    // The grader can receive these files from a student who has not updated.
    for (var solution : solutions.entrySet()) {
      write(solution.getKey(), solution.getValue());
    }
    checkReleasedExercisePasses();
    learner.git("checkout", "--", released.module());

    for (String path : starters("HEAD", newId)) {
      write(path, read("solutions/" + path));
    }
    learner.succeed("./course test " + newId);
  }

  @Test
  void halfSolvedExerciseCanBeFinishedAfterTheUpdate() throws Exception {
    // Every second method gets its placeholder back, so a file with several has both kinds.
    var unsolved = new TreeMap<String, List<Member>>();
    int count = 0;
    for (String path : solutions.keySet()) {
      String starter = learner.git("show", RELEASE.commit() + ":" + path) + "\n";
      var methods = new ArrayList<Member>();
      for (Member method : placeholders(starter)) {
        if (count++ % 2 == 0) {
          methods.add(method);
        }
      }
      unsolved.put(path, methods);
      write(path, Graft.of(solutions.get(path), starter, methods));
    }
    assertThat(count).isGreaterThan(1);

    clone.update();

    TestShell.Result unfinished = learner.run("./course test " + releasedId);
    assertThat(result().done()).as(unfinished.output()).isFalse();
    // The update completes a file that is now given.
    unsolved.keySet().retainAll(starters("HEAD", releasedId));
    for (var file : unsolved.entrySet()) {
      String updated = read(file.getKey());
      assertThat(placeholders(updated).stream().map(Member::title))
          .containsExactlyElementsOf(file.getValue().stream().map(Member::title).toList());
      String solution = solutions.get(file.getKey());
      List<Member> remaining =
          SourceMembers.of(solution).stream()
              .filter(member -> file.getValue().stream().anyMatch(member::isSame))
              .toList();
      write(file.getKey(), Graft.of(updated, solution, remaining));
    }
    checkReleasedExercisePasses();
  }

  private void checkReleasedExercisePasses() throws Exception {
    learner.succeed("./course test " + releasedId);
    assertThat(result())
        .extracting(Progress.Result::done, Progress.Result::points)
        .containsExactly(true, released.points());
  }

  private Progress.Result result() {
    return Progress.read(learner.folder().resolve(released.module())).results().get(releasedId);
  }

  /// The paths of the files that have a placeholder of an exercise in a commit.
  private List<String> starters(String commit, String id) {
    String sources = released.module() + "/src/main";
    return learner
        .git("grep", "-lF", placeholder(id), commit, "--", sources)
        .lines()
        .map(line -> line.substring(commit.length() + 1))
        .toList();
  }

  private List<Member> placeholders(String source) {
    return SourceMembers.of(source).stream()
        .filter(member ->
            source.substring(member.from(), member.to()).contains(placeholder(releasedId)))
        .toList();
  }

  private static String placeholder(String id) {
    return "\"exercise " + id + ":";
  }

  private String read(String path) throws Exception {
    return Files.readString(learner.folder().resolve(path));
  }

  private void write(String path, String text) throws Exception {
    Files.writeString(learner.folder().resolve(path), text);
  }
}
