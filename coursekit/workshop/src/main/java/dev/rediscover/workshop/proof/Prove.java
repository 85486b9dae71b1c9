package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Options;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.workshop.proof.Proof.Finding;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/// Proves the course, or says what is untrue: the program behind `mvn verify -Pcourse`.
///
/// System properties: `course.root` (the repository), `week` to narrow it down, `proof` and `skip`
/// (comma-separated lists of proofs, such as `sync`, or rows, such as `mutants:week01`),
/// `workers` (processes, default: one for each processor) and `limit` (seconds that a test may take).
public final class Prove {
  /// @param name the word for `-Dproof=`, and the first column of the table
  private record Named(String name, Proof proof) {}

  private static final List<Named> PROOFS =
      List.of(
          new Named("sync", new InSync()),
          new Named("red", new RedForItsReason()),
          new Named("green", new ReferenceIsGreen()),
          new Named("order", new GreenInOrder()),
          new Named("mutants", new KillMatrix()),
          new Named("lessons", new LessonsAreTrue()));

  private static final String ROW = "%s %-8s %-10s %-82s %7s%n";

  private final PrintStream out;
  private final List<Problem> problems = new ArrayList<>();
  private final Set<String> built = new HashSet<>();
  private final Set<String> judged = new LinkedHashSet<>();
  private final List<String> wanted;
  private final Set<String> skip;

  private int passed;
  private int failed;

  private Prove(List<String> wanted, Set<String> skip, PrintStream out) {
    this.wanted = wanted;
    this.skip = skip;
    this.out = out;
  }

  /// The exit code when something is untrue; 1 would be the JVM's own.
  private static final int UNTRUE = 3;

  /// Runs what the system properties ask for, and ends with exit code 3 if anything is untrue. The
  /// last line is also in `coursekit/workshop/target/course/result.txt`, for the build.
  public static void main(String[] args) {
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    try {
      Course course = Course.at(Path.of(Options.text("course.root", "."))).withDesignLabs();
      String week = Options.text("week", "");
      Course judged = week.isEmpty() ? course : course.only(week);
      String proof = Options.text("proof", "");
      Set<String> skip = Set.copyOf(List.of(Options.text("skip", "").split(",")));
      double limit = Options.seconds("limit", 30);
      boolean held = prove(judged, proof, skip, Options.workers(), limit, out);
      System.exit(held ? 0 : UNTRUE);
    } catch (IllegalArgumentException e) {
      out.println(e.getMessage());
      System.exit(1);
    }
  }

  /// Proves a course, and prints the table and what is untrue.
  ///
  /// @param only the proofs and rows to run, separated by commas, or nothing for all
  /// @param skip the proofs and rows to leave out
  /// @param workers how many processes may run tests at once
  /// @param limitSeconds how long a test may take
  /// @return true if all of it holds
  /// @throws IllegalArgumentException if there is no such proof
  static boolean prove(
      Course course,
      String only,
      Set<String> skip,
      int workers,
      double limitSeconds,
      PrintStream out) {
    List<String> names = PROOFS.stream().map(Named::name).toList();
    List<String> wanted = only.isEmpty() ? names : List.of(only.split(",", -1));
    for (String row : wanted) {
      String[] parts = row.split(":", 2);
      if (!names.contains(parts[0])) {
        throw new IllegalArgumentException("no proof \"" + parts[0] + "\"; there are " + names);
      }
      List<String> keys = course.modules().stream().map(CourseModule::key).toList();
      if (parts.length == 2 && !keys.contains(parts[1])) {
        throw new IllegalArgumentException("no module \"" + parts[1] + "\"; there are " + keys);
      }
    }
    var prove = new Prove(wanted, skip, out);
    out.printf(Locale.ROOT, ROW, " ", "proof", "module", "what was proved", "seconds");
    try (var bench = new Workbench(course, workers, limitSeconds)) {
      PROOFS.forEach(named -> prove.run(named.name(), named.proof(), bench));
    }
    prove.end(course);
    return prove.failed == 0;
  }

  private void run(String name, Proof proof, Workbench bench) {
    if (skip.contains(name)) {
      return;
    }
    for (CourseModule module : bench.course().modules()) {
      row(name, module.key(), () -> proof.judge(module, bench));
    }
    if (proof instanceof LessonsAreTrue) {
      row(name, "all pages", () -> LessonsAreTrue.links(bench));
    }
  }

  private void row(String proof, String module, Supplier<Finding> work) {
    String name = proof + ":" + module;
    if (!wanted.contains(proof) && !wanted.contains(name)) {
      return;
    }
    if (skip.contains(name)) {
      built.add(module);
      return;
    }
    judged.add(module);
    long start = System.nanoTime();
    Finding finding;
    try {
      finding = work.get();
    } catch (RuntimeException e) {
      Problem problem = Problem.at(module, "the proof itself failed: " + e);
      finding = Finding.of("could not be judged", List.of(problem));
    }
    String seconds = String.format(Locale.ROOT, "%.1f", (System.nanoTime() - start) / 1e9);
    String mark = "";
    if (finding.failed()) {
      failed++;
      mark = "✗";
    } else if (finding.built()) {
      passed++;
      mark = "✓";
    }
    if (finding.built()) {
      built.add(module);
      out.printf(Locale.ROOT, ROW, mark, proof, module, finding.proved(), seconds);
    }
    for (Problem problem : finding.problems()) {
      problems.add(
          new Problem(
              proof + " " + module + "  " + problem.where(), problem.text(), problem.warning()));
    }
  }

  private void end(Course course) {
    List<String> notBuilt = judged.stream().filter(key -> !built.contains(key)).toList();
    if (!notBuilt.isEmpty()) {
      out.printf(Locale.ROOT, "%nNot built yet: %s%n", String.join(", ", notBuilt));
    }
    list("Warnings:", true);
    list("Errors:", false);
    String last = String.format(Locale.ROOT, "%d passed, %d failed", passed, failed);
    out.printf(Locale.ROOT, "%n%s%n", last);
    Path results = course.root().resolve("coursekit/workshop/target/course");
    Texts.write(results.resolve("result.txt"), last);
  }

  private void list(String title, boolean warnings) {
    List<Problem> some =
        problems.stream().filter(problem -> problem.warning() == warnings).toList();
    if (!some.isEmpty()) {
      out.printf(Locale.ROOT, "%n%s%n", title);
      some.forEach(problem -> out.println("  " + problem));
    }
  }
}
