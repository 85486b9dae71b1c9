package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the Gradescope package in Gradescope's folder layout, in a namespace without a network.
@EnabledOnOs(OS.LINUX)
@Timeout(1800)
class AutograderTest {
  @TempDir static Path folder;

  private static Path home;
  private static String counter;
  private static List<String> offline = List.of();

  @BeforeAll
  @Timeout(1800)
  static void buildAndSetUp() throws Exception {
    home = Files.createDirectory(folder.resolve("autograder"));
    for (String flags : List.of("-rn", "-n")) {
      List<String> prefix = List.of("unshare", flags);
      offline = exitCode(List.of("sh", "-c", "unshare " + flags + " true")) == 0 ? prefix : offline;
    }
    if ("true".equals(System.getenv("CI"))) {
      assertThat(offline).as("unshare can create a network namespace").isNotEmpty();
    }
    assumeTrue(!offline.isEmpty(), "unshare cannot create a network namespace");

    ToyCourse toy = ToyWeek.in(folder.resolve("course"));
    counter = toy.read(ToyCourse.COUNTER);
    for (String script :
        List.of("coursekit/launcher/find-jdk25.sh", "coursekit/launcher/collector.sh")) {
      toy.write(script, Texts.read(Repository.root().resolve(script)));
    }
    toy.write("grading.yaml", "late: {percent-per-day: 25}\nlimits: {test-seconds: 120}\n");
    toy.write(ClassPoints.FILE, "1.1 6 core\n1.2 1 core\n1.3 1 core\n1.4 1 core");
    var options = new Properties();
    options.setProperty("week", "week01");
    Path zip = folder.resolve("autograder.zip");
    AutograderPackage.build(
        toy.course(), options, Optional.of(toy.root().resolve("grading.yaml")), zip);
    TemporaryFiles.delete(toy.root());
    unpack(zip);

    // The machine's packages are not this test's to change.
    Path aptGet = folder.resolve("bin/apt-get");
    Texts.write(aptGet, "#!/bin/sh\nexit 100\n");
    Files.setPosixFilePermissions(aptGet, PosixFilePermissions.fromString("rwx------"));
    assertThat(runOffline("bash", "source/setup.sh")).contains("Autograder points: 9");
    assertThat(Files.getPosixFilePermissions(home.resolve("source")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  private static void unpack(Path file) throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(file, Map.of("enablePosixFileAttributes", true))) {
      for (Path entry : Texts.walk(zip.getPath("/"))) {
        Path target = home.resolve("source" + entry);
        Files.createDirectories(target.getParent());
        Files.copy(entry, target);
        assertThat(Files.getAttribute(entry, "zip:compressedSize"))
            .as("%s", entry)
            .isEqualTo(Files.size(entry));
      }
      Path script = zip.getPath("run_autograder");
      Files.copy(script, home.resolve("run_autograder"));
      Files.setPosixFilePermissions(
          home.resolve("run_autograder"), Files.getPosixFilePermissions(script));
    }
  }

  private static ProcessBuilder inContainer(List<String> command) {
    var builder = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    return builder;
  }

  private static int exitCode(List<String> command) throws IOException, InterruptedException {
    File output = folder.resolve("output.txt").toFile();
    return inContainer(command).redirectOutput(output).start().waitFor();
  }

  private static String runOffline(String... command) throws IOException, InterruptedException {
    var all = new ArrayList<>(offline);
    all.addAll(List.of(command));
    int exitCode = exitCode(all);
    String output = Texts.read(folder.resolve("output.txt"));
    assertThat(exitCode).as(output).isZero();
    return output;
  }

  private static JsonObject results() {
    return JsonParser.parseString(Texts.read(home.resolve("results/results.json")))
        .getAsJsonObject();
  }

  @BeforeEach
  void startAContainer() throws IOException {
    TemporaryFiles.delete(home.resolve("results"));
    TemporaryFiles.delete(home.resolve("submission"));
    Files.createDirectory(home.resolve("submission"));
    Texts.write(
        home.resolve("submission_metadata.json"),
        """
        {"id": 1, "created_at": "2027-02-04T14:22:32.365935-07:00",
         "assignment": {"due_date": "2027-02-01T23:00:00.000000-07:00", "late_due_date": null},
         "users": [{"email": "ann@example.org", "id": 2, "name": "Ann",
                    "assignment": {"due_date": "2027-02-03T23:00:00.000000-07:00"}}],
         "previous_submissions": []}
        """);
  }

  @Test
  void lateSubmissionWithABrokenFile_earnsTheOtherPoints() throws Exception {
    Texts.write(home.resolve("submission/Counter.java"), counter);
    Texts.write(home.resolve("submission/Parser.java"), ToyWeek.PARSER);
    Texts.write(home.resolve("submission/Doubler.java"), ToyWeek.DOUBLER + "}");
    assertThat(runOffline("./run_autograder"))
        .contains("similar to the reference: 1.4")
        .doesNotContain("running its tests on the reference");
    assertThat(results().get("score").getAsDouble()).as("eight points, one day late").isEqualTo(6);
    assertThat(results().get("tests").toString()).contains("does not compile", "Doubler.java:");
    assertThat(results().toString()).doesNotContain("similar");
  }

  @Test
  void renamedMethod_failsOnlyItsExercise() throws Exception {
    Texts.write(home.resolve("submission/Counter.java"), counter.replace("isFull", "hasNoRoom"));
    runOffline("./run_autograder");
    assertThat(results().get("score").getAsDouble()).as("1.1, one day late").isEqualTo(4.5);
    assertThat(results().get("output").getAsString()).contains("Counter.isFull() is missing");
  }

  @Test
  void worseUpload_keepsTheBestEarlierScore() throws Exception {
    Path metadata = home.resolve("submission_metadata.json");
    String attempts =
        """
        [{"submission_time": "2027-02-01T10:00:00-07:00", "score": "8.0"},
         {"submission_time": "2027-02-01T11:00:00-07:00", "score": null},
         {"submission_time": "2027-02-01T12:00:00-07:00", "score": 0.0,
          "autograder_error": true, "results": {}}]\
        """;
    Texts.write(metadata, Texts.read(metadata).replace("[]", attempts));
    Texts.write(home.resolve("submission/Counter.java"), counter);

    runOffline("./run_autograder");

    assertThat(results().get("score").getAsDouble()).isEqualTo(8);
    assertThat(results().get("output").getAsString())
        .contains("Earlier work keeps its score of 8", "upload of 2027-02-01T10:00");
  }

  /// Starts a container for an upload, after one that may have left results. Gradescope passes on
  /// the results of the latest upload only.
  private static void upload(String time, String file, String source) throws IOException {
    Path path = home.resolve("submission_metadata.json");
    JsonObject metadata = JsonParser.parseString(Texts.read(path)).getAsJsonObject();
    if (Files.exists(home.resolve("results/results.json"))) {
      JsonArray previous = metadata.getAsJsonArray("previous_submissions");
      previous.forEach(earlier -> earlier.getAsJsonObject().remove("results"));
      var attempt = new JsonObject();
      attempt.add("submission_time", metadata.get("created_at"));
      attempt.add("score", results().get("score"));
      attempt.add("results", results());
      previous.add(attempt);
    }
    metadata.addProperty("created_at", "2027-02-" + time + ":00:00.087023-07:00");
    Texts.write(path, metadata.toString());
    TemporaryFiles.delete(home.resolve("results"));
    TemporaryFiles.delete(home.resolve("submission"));
    Texts.write(home.resolve("submission").resolve(file), source);
  }

  /// A file in place of the records' folder makes the grader fail.
  private static void runFailingGrader() throws Exception {
    Path record = home.resolve("source/report/records/week01/submission");
    TemporaryFiles.delete(record);
    Files.createFile(record);
    int status = exitCode(List.of("./run_autograder"));
    Files.delete(record);
    assertThat(status).isEqualTo(1);
    assertThat(folder.resolve("output.txt")).content().contains("not graded: the grader failed");
  }

  /// Kills the grader when it prints its first line, which it does once grading has begun.
  private static void runKilledGrader() throws Exception {
    Process grader = inContainer(List.of("./run_autograder")).start();
    try (var output = grader.inputReader(StandardCharsets.UTF_8)) {
      assertThat(output.readLine()).isNotNull();
      List<ProcessHandle> children = grader.descendants().toList();
      grader.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
      assertThat(grader.waitFor()).isNotZero();
    }
  }

  @Test
  void uploadsThatAreNotGraded_carryTheEarlierPoints() throws Exception {
    upload("01T10", "Parser.java", ToyWeek.PARSER);
    runOffline("./run_autograder");
    assertThat(results().get("score").getAsDouble()).isEqualTo(1);

    upload("02T10", "Counter.java", counter);
    runFailingGrader();
    assertThat(results().get("score").getAsDouble()).isEqualTo(1);
    assertThat(results().get("output").getAsString()).contains("This upload was not graded");

    upload("02T11", "Counter.java", counter);
    runKilledGrader();
    assertThat(results().get("score").getAsDouble()).isEqualTo(1);

    upload("05T10", "Counter.java", counter);
    runOffline("./run_autograder");
    assertThat(results().get("score").getAsDouble()).as("1 + 7 at half").isEqualTo(4.5);
    assertThat(results().get("output").getAsString()).doesNotContain("was not graded");
  }

  @Test
  void eachExercise_keepsItsBestUpload() throws Exception {
    var scores = new ArrayList<Double>();
    for (String time : List.of("01T10", "04T10", "04T11")) {
      String source = scores.size() < 2 ? counter.replace("isFull", "hasNoRoom") : counter;
      upload(time, "Counter.java", source);
      runOffline("./run_autograder");
      scores.add(results().get("score").getAsDouble());
    }

    assertThat(scores).as("only 1.2 is late").containsExactly(6.0, 6.0, 6.75);
    assertThat(results().get("output").getAsString())
        .contains("1.1 keeps its score of 6 from your upload of 2027-02-01T10");
  }

  @Test
  void emptySubmission_getsZeroAndTheReason() throws Exception {
    runOffline("./run_autograder");
    assertThat(results().get("score").getAsDouble()).isZero();
    assertThat(results().getAsJsonArray("tests")).hasSize(4);
    assertThat(results().toString()).contains("no week01-toy/src/main/java in the submission");
  }

  @Test
  void failingGraderWithNothingToCarry_leavesNoScore() throws Exception {
    runFailingGrader();
    assertThat(home.resolve("results/results.json")).doesNotExist();
  }
}
