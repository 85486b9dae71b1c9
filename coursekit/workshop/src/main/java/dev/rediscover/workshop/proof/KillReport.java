package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.mutant.Mutant;
import dev.rediscover.tools.worker.Job;
import dev.rediscover.tools.worker.JobResult;
import dev.rediscover.tools.worker.TestResult;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What the tests said to the wrong solutions of a module, for the book: a file in the form of the
/// lists, `coursekit/workshop/target/course/kills/week01.txt`.
///
/// `says:` is the whole message here, in a block of indented lines.
final class KillReport {
  private static final int LINES_MAX = 24;
  private static final int LINE_MAX = 160;
  private static final String INDENT = "    ";

  /// A folder that a test made for itself: another one in each run.
  private static final Pattern SCRATCH =
      Pattern.compile(
          Pattern.quote(System.getProperty("java.io.tmpdir")) + "[/\\\\][\\w-]+[/\\\\]");

  private KillReport() {}

  static void write(CourseModule module, Map<Job, Mutant> mutants, List<JobResult> results) {
    var entries = new TreeMap<String, String>();
    for (JobResult result : results) {
      Mutant mutant = mutants.get(result.job());
      var entry = new StringBuilder("mistake: " + mutant.mistake() + "\n");
      for (String killer : result.job().tests()) {
        result
            .of(killer)
            .filter(TestResult::isRed)
            .map(test -> "killed by: " + test.shortName() + "\nsays:\n" + shown(test) + "\n")
            .ifPresent(entry::append);
      }
      // The place in the list keeps two entries of the same words apart, and the order stable.
      entries.put(mutant.mistake() + mutant.where(), entry.toString());
    }
    Texts.write(
        module.root().resolve("coursekit/workshop/target/course/kills/" + module.key() + ".txt"),
        String.join("\n", entries.values()));
  }

  private static String shown(TestResult test) {
    return test.firstLines(LINES_MAX, INDENT)
        .lines()
        .map(line -> SCRATCH.matcher(line).replaceAll(""))
        .map(line -> line.length() > LINE_MAX ? line.substring(0, LINE_MAX) + " …" : line)
        .collect(Collectors.joining("\n"));
  }
}
