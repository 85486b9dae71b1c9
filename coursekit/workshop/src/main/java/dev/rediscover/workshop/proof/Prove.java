package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.tools.options.Arguments;
import dev.rediscover.tools.options.AuthorOptions;
import dev.rediscover.workshop.proof.Proof.Finding;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/// Proves the course, or says what is untrue: the program behind `./course author prove`.
public final class Prove {
  /// @param name the word for `--only`, and the first column of the table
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

  /// Runs what the [AuthorOptions.Prove] ask for, and exits with status 1 if anything is untrue.
  public static void main(String[] args) {
    var options = Arguments.parse(new AuthorOptions.Prove(), args);
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    try {
      Course course = Course.at(Arguments.root()).withDesignLabs();
      Course judged = options.module.isEmpty() ? course : course.only(options.module);
      Set<String> skip = Set.copyOf(List.of(options.skip.split(",")));
      int workers = options.workers.count();
      System.exit(prove(judged, options.only, skip, workers, options.limitSeconds, out) ? 0 : 1);
    } catch (IllegalArgumentException e) {
      Refusal.end(e.getMessage());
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
    prove.end();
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

  private void end() {
    List<String> notBuilt = judged.stream().filter(key -> !built.contains(key)).toList();
    if (!notBuilt.isEmpty()) {
      out.printf(Locale.ROOT, "%nNot built yet: %s%n", String.join(", ", notBuilt));
    }
    list("Warnings:", true);
    list("Errors:", false);
    out.printf(Locale.ROOT, "%n%d passed, %d failed%n", passed, failed);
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
