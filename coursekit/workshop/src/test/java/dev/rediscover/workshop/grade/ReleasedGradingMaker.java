package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.retired.RetiredPolicy;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Makes the fixture of [ReleasedGradingTest]. Run it with a released grader on the class path.
///
/// Argument: the zip file to write.
final class ReleasedGradingMaker {
  /// The paths that the fixture keeps. Reports and compiled tests are written again on every run.
  private static final String KEPT =
      "course/(solutions/)?week01-toy/(pom\\.xml|src/.*|target/classes/.*)"
          + "|submissions/.*|report/records/.*|grading\\.yaml|expected\\.txt";

  private static final String POLICY =
      """
      partial: 50
      limits:
        test-seconds: 10
        total-seconds: 120
        memory-mb: 256
        threads: 200
        output-mb: 4
        disk-mb: 16
        runs: 2
      """;

  /// One test that the reference fails, and one that a wrong submission skips.
  private static final String MORE_TESTS =
      """
      @Test
      void failsOnTheReference() {
        assertThat(new Counter().count()).isOne();
      }

      @Test
      void needsAdd() {
        var counter = new Counter();
        counter.add(1);
        org.junit.jupiter.api.Assumptions.assumeTrue(counter.count() == 1);
      }

      @Nested\
      """;

  private ReleasedGradingMaker() {}

  public static void main(String... arguments) throws IOException {
    var folder = new GradingFolder(Files.createTempDirectory("grading"));
    ToyCourse toy = ToyWeek.in(folder.course());
    toy.change(ToyCourse.TESTS, "@Nested", MORE_TESTS).build();
    Texts.write(folder.policy(), POLICY);
    // These files are not kept, so a later grader finds the class's rules only in the records.
    Texts.write(
        folder.course().resolve(ClassPoints.FILE),
        "1.0 3 core\n1.1 1 core\n1.2 1 core\n1.3 2 optional\n1.4 1 core\nchecks "
            + CheckHistory.COURSE.current());
    Texts.write(folder.course().resolve(RetiredPolicy.FILE), "");
    Files.createDirectories(folder.course().resolve("coursekit/retired/week01-toy"));

    String full = "return count >= MOST;";
    folder.submit("correct", "Counter", full, full);
    folder.submit("wrong", "Counter", "count + by", "count + 2 * by");
    folder.submit("crashing", "Counter", full, "throw new IllegalStateException(\"caf\u00e9\");");
    folder.submit("hanging", "Counter", full, "for (;;) {}");
    folder.submit("flooding", "Counter", full, "for (;;) System.out.println(\"x\".repeat(999));");
    folder.submit("exiting", "Counter", full, "System.exit(0); return true;");
    folder.submit("broken", "Counter", full, "return count >= MOST");
    folder.submit("broken", "Parser", "negative", "isNegative");
    Texts.write(folder.submissions().resolve("empty/notes.txt"), "No sources");

    Files.write(folder.expected(), folder.grade("1").lines());
    try (var zip = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[0])))) {
      for (Path file : Texts.walk(folder.root())) {
        String name = folder.root().relativize(file).toString().replace('\\', '/');
        if (name.matches(KEPT)) {
          zip.putNextEntry(new ZipEntry(name));
          Files.copy(file, zip);
        }
      }
    }
  }
}
