package dev.rediscover.grader.grade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GitObjects;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.submission.CloneHistory;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.workshop.starter.SolvedSources;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Measures the CPU seconds that a student's versions cost the grader, and writes them to
/// `target/grading-weekN.txt`. It runs only by name:
/// `mvn test -pl coursekit/workshop -Dtest=GradingBenchmark`.
@EnabledOnOs(OS.LINUX)
@Timeout(3600)
class GradingBenchmark {
  private static final int COMMITS = 40;
  private static final int ATTEMPTS = 10;
  private static final String REVERSED = "Long.reverse(Long.reverse(cursor | -tableLength) + 1)";

  private final Course course = Course.at(Repository.root());
  @TempDir Path folder;
  private Assignment assignment;
  private CourseModule module;
  private StarterTree tree;
  private List<String> core;

  @Test
  void week1() throws Exception {
    select(1);
    var history = new ArrayList<Map<String, String>>();
    for (int commit = 0; commit < COMMITS; commit++) {
      // Ten commits each: 1.0 to 1.2, attempts at 1.3, and twice the rest of the core path.
      int solved = commit < 10 ? 1 + commit / 4 : commit < 20 ? 4 : 5 + (commit - 20) / 5;
      List<String> ids = core.subList(0, Math.min(solved, core.size()));
      Map<String, String> files = SolvedSources.of(tree, Set.copyOf(ids));
      // An odd stride visits every bucket, but misses keys when the table is resized.
      int stride = 2 * Math.clamp(commit - 10, 0, ATTEMPTS - 1) + 1;
      String wrong = "(cursor + " + stride + ") & (tableLength - 1)";
      files.replaceAll((_, text) -> text.replace(REVERSED, wrong));
      String edit = "static int edit() { return " + commit + "; }\n}\n";
      files.replaceAll(
          (path, text) -> path.endsWith("/Dict.java") ? text : text.replaceFirst("}\\s*$", edit));
      history.add(files);
    }
    submit("c-1-failing", List.of(history.getLast()));
    submit("d-40-failing", history);
    history.set(COMMITS - 1, solved());
    submit("e-40-solved", history);

    assertThat(measure()).containsExactly("", "", "1.3", "1.3", "");
  }

  @Test
  void week7() throws Exception {
    select(7);
    assertThat(measure()).containsExactly("", "");
  }

  private void select(int week) throws IOException {
    assignment =
        Assignment.of(
            course,
            Settings.USUAL,
            ClassRules.of(course),
            name -> name.equals("week") ? "" + week : "");
    module = assignment.modules().getFirst();
    tree = StarterTree.of(module);
    core =
        tree.exercises().keySet().stream()
            .filter(assignment.isGraded())
            .sorted(ExerciseId.IN_ORDER)
            .toList();
    submit("a-warm-up", List.of(solved()));
    submit("b-1-solved", List.of(solved()));
  }

  private Map<String, String> solved() {
    return SolvedSources.of(tree, Set.copyOf(core));
  }

  private void submit(String name, List<Map<String, String>> commits) throws IOException {
    var clone = new StudentClone(Files.createDirectories(folder.resolve("in/" + name)));
    Path sources = clone.folder().resolve(module.name() + "/src/main/java");
    tree.starterTexts().forEach((path, text) -> Texts.write(sources.resolve(path), text));
    for (Map<String, String> files : commits) {
      files.forEach((path, text) -> Texts.write(sources.resolve(path), text));
      clone.commit(-1);
    }
  }

  /// Grades the students one at a time, and returns the exercises that each of them fails.
  private List<String> measure() throws Exception {
    var marks = new ArrayList<Double>();
    List<Grades> all;
    try (var meter = new CpuMeter()) {
      var progress =
          new PrintStream(OutputStream.nullOutputStream(), true, UTF_8) {
            @Override
            public void println(String line) {
              if (line.startsWith("[")) {
                marks.add(meter.jvmSeconds());
              }
            }
          };
      var run = assignment.run(course, Settings.USUAL, "", folder.resolve("report"));
      all = run.grade(folder.resolve("in"), 1, progress, false);
    }
    var table = new StringBuilder();
    for (int i = 1; i < all.size(); i++) {
      String name = all.get(i).submission();
      double seconds = marks.get(i) - marks.get(i - 1) + gitSeconds(name);
      table.append(String.format(Locale.ROOT, "%-14s %6.1f CPU seconds%n", name, seconds));
    }
    Texts.write(Path.of("target/grading-week" + assignment.week() + ".txt"), table.toString());
    assertThat(all).allMatch(one -> one.failure().isEmpty());
    return all.stream().map(GradingBenchmark::failed).toList();
  }

  /// Git's processes are too short to sample, so they run again while no other child does.
  private double gitSeconds(String name) throws Exception {
    double before = CpuMeter.exitedSeconds();
    CloneHistory.read(new GitObjects(folder.resolve("in/" + name + "/.git")), module);
    return CpuMeter.exitedSeconds() - before;
  }

  private static String failed(Grades grades) {
    return String.join(
        " ",
        grades.exercises().stream()
            .filter(one -> one.points() < one.pointsMax())
            .map(ExerciseGrade::exercise)
            .toList());
  }
}
