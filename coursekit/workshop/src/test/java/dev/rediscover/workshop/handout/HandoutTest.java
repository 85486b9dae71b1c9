package dev.rediscover.workshop.handout;

import static dev.rediscover.workshop.handout.CourseCopy.ORIGINAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.PointLists;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.mutant.MutantFile;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.course.CourseTests;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Starter;
import dev.rediscover.tools.build.Git;
import dev.rediscover.workshop.lesson.LinkCheck;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/// Builds a handout from a copy of this course: with weeks 1 and 2 and the default references, and
/// then with week 3 and all references.
@Timeout(1800)
class HandoutTest {
  private static final String STORE = "week01-cache/src/main/java/dev/rediscover/store/";
  private static final String DICT = STORE + "Dict.java";
  private static final String WORKFLOW = ".github/workflows/board.yml";

  @TempDir private static Path folder;
  private static Course course;
  private static Path handout;
  private static SolutionSearch search;

  /// A repository with the files of week 1 and a history of its own, as a template makes it.
  private static Path student;

  @BeforeAll
  @Timeout(900)
  static void release() throws Exception {
    TestShell.require("mvn");
    course = CourseCopy.in(folder.resolve("course"));
    handout = folder.resolve("handout");
    command().run(handout, "1", "autumn-27", handout.toString(), "");

    student = Files.createDirectory(folder.resolve("student"));
    new TestShell(handout).git("checkout-index", "--all", "--prefix=" + student + "/");
    new TestShell(student).git("init", "--quiet");
    new TestShell(student).commitAll("Initial commit");

    // What an instructor's copy may collect during a term.
    for (String path : List.of(DICT, "embedded/Dict.java", "week01-cache/week1/answers.md")) {
      Texts.write(course.root().resolve(path), solution(DICT));
    }
    command().run(handout, "2", "", "", "");
    command().run(handout, "3", "", "", "all");
    search = new SolutionSearch(course);
  }

  private static HandoutCommand command() {
    return new HandoutCommand(course, _ -> {});
  }

  private static String solution(String path) {
    return Texts.read(ORIGINAL.resolve("solutions").resolve(path));
  }

  /// All objects of a repository by ID, whether a commit refers to them or not.
  private static Map<String, byte[]> gitObjects(Path repository) throws IOException {
    var objects = new TreeMap<String, byte[]>();
    Process git = new TestShell(repository).start("git cat-file --batch-all-objects --batch");
    try (InputStream in = new BufferedInputStream(git.getInputStream())) {
      for (String header = line(in); !header.isEmpty(); header = line(in)) {
        String[] fields = header.split(" ");
        objects.put(fields[0], in.readNBytes(Integer.parseInt(fields[2])));
        line(in);
      }
    }
    return objects;
  }

  private static String line(InputStream in) throws IOException {
    var line = new ByteArrayOutputStream();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  @Test
  void gitObjectsHoldNoSolutionAndNoMutant() throws IOException {
    Map<String, byte[]> objects = gitObjects(handout);
    var shell = new TestShell(handout);
    // Every file is committed, so the objects cover the working tree too.
    assertThat(shell.git("status", "--porcelain", "--ignored")).isEmpty();
    assertThat(objects).containsKey(shell.git("rev-parse", "HEAD:" + DICT));

    assertThat(search.inFiles(objects)).isEmpty();

    assertThat(shell.git("log", "--format=%s"))
        .isEqualTo("Release weeks 1 to 3\nRelease weeks 1 to 2\nRelease week 1");
    assertThat(shell.git("ls-files").lines())
        .noneMatch(path -> path.matches("(solutions|final|benchmark)/.*\\.(java|md)"))
        .noneMatch(path -> path.matches(".*(mutants|kills/|survivors|workshop|answers\\.md).*"));
    var mistakes = new ArrayList<String>();
    for (CourseModule module : course.taught()) {
      MutantFile.of(module).mutants().forEach(mutant -> mistakes.add(mutant.mistake()));
    }
    // A short description can occur in a lesson by chance.
    mistakes.removeIf(mistake -> mistake.length() < 60);
    assertThat(mistakes).hasSizeGreaterThan(100);
    Path patterns = Files.write(folder.resolve("mistakes.txt"), mistakes);
    assertThat(new Git(handout).run("grep", "-F", "-f", patterns.toString()).text()).isEmpty();
  }

  @Test
  void searchFindsLeaksPlantedInAJarAndInHistory() throws IOException {
    Path leaky = Files.createDirectory(folder.resolve("leaky"));
    var shell = new TestShell(leaky);
    shell.git("init", "--quiet");
    String reformatted = solution(DICT).replaceAll("//.*", "").replaceAll("\\s+", "\r\n\t");
    Texts.write(leaky.resolve("notes.md"), reformatted);
    shell.commitAll("Leak");
    String deleted = shell.git("rev-parse", "HEAD:notes.md");
    Files.delete(leaky.resolve("notes.md"));
    String type = "dev/rediscover/store/Dict.class";
    try (FileSystem jar =
        FileSystems.newFileSystem(leaky.resolve("a.jar"), Map.of("create", "true"))) {
      Files.writeString(jar.getPath("Keyspace.java"), solution(STORE + "Keyspace.java"));
      Files.copy(course.taught().getFirst().classes().resolve(type), jar.getPath("Dict.class"));
    }
    shell.commitAll("Leak again");

    assertThat(search.inFiles(gitObjects(leaky)))
        .contains(deleted + ": code of exercise 1.2")
        .anyMatch(leak -> leak.endsWith("!Keyspace.java: code of exercise 1.4"))
        .anyMatch(leak -> leak.endsWith("!Dict.class: names of local variables"));
  }

  /// The exact message also shows that the handout of all eight weeks has no other match.
  @Test
  void solutionPastedIntoALessonStopsTheRelease() {
    String page = "week07-raft/week8/wrap-up.md";
    assertRefused(
        page,
        solution(STORE + "Keyspace.java"),
        "would contain solutions:\n" + page + ": code of exercise 1.4");
  }

  @Test
  void workOnTheProjectTrackStopsTheRelease() {
    String main = "src/main/java/dev/rediscover/project/Main.java";
    assertRefused("exercises/project/" + main, solution("project/" + main), "restore the starter");
  }

  /// Asserts that no handout is written while a file of the course has another text.
  private static void assertRefused(String path, String text, String messageEnd) {
    String original = Texts.read(course.root().resolve(path));
    Texts.write(course.root().resolve(path), text);
    try {
      assertThatThrownBy(() -> command().run(folder.resolve("refused"), "", "", "", ""))
          .hasMessageEndingWith(messageEnd);
      assertThat(folder.resolve("refused")).doesNotExist();
    } finally {
      Texts.write(course.root().resolve(path), original);
    }
  }

  @Test
  void jarsDoNotAnswerThePredictions() throws IOException {
    Path file = handout.resolve("solutions/week01-cache").resolve(HandoutLayout.COMPILED);
    try (FileSystem jar = FileSystems.newFileSystem(file)) {
      Path type = jar.getPath("dev/rediscover/prediction/StorePredictions.class");
      assertThat(Files.readString(type, StandardCharsets.ISO_8859_1)).contains("exercise 1.21: ");
    }
  }

  @Test
  void pagesHaveNoDeadLinksAndNeedNoSolutionSource() {
    LinkCheck.Found found = LinkCheck.check(handout);
    assertThat(found.problems()).isEmpty();
    assertThat(found.links()).isGreaterThan(500);
    for (String page : new TestShell(handout).git("ls-files", "*.md").lines().toList()) {
      assertThat(handout.resolve(page))
          .content(StandardCharsets.UTF_8)
          .doesNotContain("Design note\n\n<details>")
          .doesNotContainPattern("solutions/\\S*/src");
    }
    assertThat(handout.resolve("week02-ttl-lru/week2/further.md"))
        .content(StandardCharsets.UTF_8)
        .contains("\n`./course lab hit-ratio`\n");
    assertThat(handout.resolve("exercises/project/week1/p1.1-ping.md"))
        .content(StandardCharsets.UTF_8)
        .contains("Hint 1", "Next: [p1.2")
        .doesNotContain("new ServerSocket");
  }

  @Test
  void neededReferenceArrivesWithTheWeekThatBuildsOnIt() {
    assertThat(jarsIn("HEAD~2")).isEmpty();
    assertThat(jarsIn("HEAD~1"))
        .containsExactly("solutions/week01-cache/" + HandoutLayout.COMPILED);
    assertThat(jarsIn("HEAD")).contains("final/" + HandoutLayout.COMPILED);
    var shell = new TestShell(handout);
    for (String page : List.of("README.md", "START-HERE.md")) {
      assertThat(shell.git("show", "HEAD~1:" + page)).doesNotContain("./serve", "course serve");
      assertThat(shell.git("show", "HEAD:" + page)).contains("./serve", "course serve");
    }
  }

  /// Without a blank line, the next paragraph becomes part of the last week's item.
  @Test
  void readmeEndsItsListOfWeeks() {
    assertThat(new TestShell(handout).git("show", "HEAD:README.md"))
        .containsPattern("README\\.md\\)\n\nThe class's last release");
  }

  @Test
  void quizGeneratorArrivesWithTheWeekAndItsReference() {
    assertThat(quizzesIn("HEAD~2")).isEmpty();
    assertThat(quizzesIn("HEAD~1")).containsExactly("Week1");
    assertThat(quizzesIn("HEAD")).containsExactly("Week1", "Week2", "Week3");
  }

  private static List<String> quizzesIn(String commit) {
    String paths = new TestShell(handout).git("ls-tree", "-r", commit, "coursekit/quiz");
    return Pattern.compile("Week\\d").matcher(paths).results().map(MatchResult::group).toList();
  }

  @Test
  void quizRunsOnTheReferenceThatIsIncluded_andOtherwiseOnStoredQuestions() throws Exception {
    Path clone = folder.resolve("Ann's clone");
    new TestShell(folder).git("clone", "--quiet", handout.toString(), clone.toString());
    var shell = new TestShell(clone);
    shell.git("checkout", "--quiet", "HEAD~1");
    // The student's own week 1 is unsolved, so it could not answer.
    shell.succeed("echo -Dlayers=mine >>.mvn/maven.config");

    assertThat(shell.succeed("printf 'x\\nA\\n\\n' | ./course quiz week1 --seed 7"))
        .contains("Reread: week01-cache/week1/1.3-scan-cursor.md", "You answered 0 of 2")
        .contains("could not be read", "Not correct", "./course quiz week1 --seed 7");
    assertThat(shell.run("./course quiz week1 </dev/null").output()).contains("input has ended");
    shell.succeed("./course quiz week1 --students 3 --sheets quiz.html");
    assertThat(Texts.read(clone.resolve("quiz.html"))).contains("Sheet 3");
    assertThat(Texts.read(clone.resolve("quiz-key.html"))).containsPattern("Seed \\d{9}");
    assertThat(shell.succeed("yes '' | ./course quiz week1 week2"))
        .contains("Reread: week02-ttl-lru/week2/", "You answered 0 of 4");
    assertThat(shell.run("./course quiz week3").output()).startsWith("Week 3 is not in this");
  }

  private static List<String> jarsIn(String commit) {
    String paths = new TestShell(handout).git("ls-tree", "-r", "--name-only", commit);
    return paths.lines().filter(path -> path.endsWith(".jar")).toList();
  }

  @Test
  void demonstrationsOfTheBookAreComplete() {
    String[] list = {
      "ls-files",
      "book/demos",
      "final/src/test/page/fake-cluster.js",
      "final/src/main/resources/page",
      ":!final/*.md"
    };
    assertThat(new TestShell(handout).git(list))
        .contains("lost-write.html")
        .isEqualTo(new TestShell(ORIGINAL).git(list));
  }

  @Test
  void startersInOtherLanguagesAreComplete() {
    String starters = "coursekit/lessons/src/main/starters";
    assertThat(new TestShell(handout).git("ls-files", starters))
        .contains("rust/Cargo.toml")
        .isEqualTo(new TestShell(ORIGINAL).git("ls-files", starters));
  }

  @Test
  void launchersAreCompleteAndHaveTheLineEndingsOfTheirSystems() {
    var shell = new TestShell(handout);
    assertThat(shell.git("ls-files", ".mvn", "coursekit/launcher"))
        .isEqualTo(new TestShell(ORIGINAL).git("ls-files", ".mvn", "coursekit/launcher"));
    for (String name : List.of("course", "serve")) {
      assertThat(shell.git("ls-files", "--stage", name)).startsWith("100755");
      assertThat(shell.git("ls-files", "--eol", name)).contains("w/lf");
      assertThat(shell.git("ls-files", "--eol", name + ".cmd")).contains("w/crlf");
    }
  }

  @Test
  void secondWeekOfAModuleHasNoPagesOrTestsYet() {
    Path module = handout.resolve("week03-replication");
    assertThat(module.resolve("week3/README.md")).exists();
    assertThat(module.resolve("week4")).doesNotExist();
    assertThat(handout.resolve("exercises/project/week4")).doesNotExist();
    assertThat(handout.resolve("week05-sharding")).doesNotExist();
    assertThat(CourseTests.list(module))
        .contains("CrashRecoveryTest")
        .doesNotContain("BacklogTest")
        .isEqualTo(Texts.read(Course.at(handout).find("week03").orElseThrow().testList()));
  }

  @Test
  void optionalStagesAreReleasedAfterWeekOne() {
    String stages = "exercises/project/src/test/java/dev/rediscover/project/stages/";
    for (String file :
        List.of("exercises/project/optional/p9.2-pub-sub.md", stages + "PubSubStageTest.java")) {
      assertThat(student.resolve(file)).doesNotExist();
      assertThat(handout.resolve(file)).exists();
    }
  }

  @Test
  void studentsGetTheTestsAndTheCohortThatTheInstructorGradesWith() {
    assertThat(ReactorPom.read(handout).cohort()).isEqualTo("autumn-27");
    assertThat(ReactorPom.read(course.root()).cohort()).isEqualTo("autumn-27");
    assertThat(CourseTests.list(handout.resolve("week01-cache")))
        .isEqualTo(CourseTests.list(course.root().resolve("week01-cache")))
        .isNotEqualTo(CourseTests.list(ORIGINAL.resolve("week01-cache")));
  }

  @Test
  void newClass_hasTheCurrentPoints() {
    assertThat(ClassPoints.read(handout.resolve(ClassPoints.FILE)))
        .isEqualTo(PointLists.current(ORIGINAL))
        .isEqualTo(ClassPoints.read(course.root().resolve(ClassPoints.FILE)));
  }

  @Test
  void everyOutlineGivesBackItsStarter() {
    for (CourseModule module : course.taught()) {
      for (Marked source : StarterTree.of(module).sources().values()) {
        Marked outline = Marked.read(source.name(), Outline.of(source));
        assertThat(outline.exercises()).as(source.name()).isEqualTo(source.exercises());
        assertThat(Starter.of(outline)).as(source.name()).isEqualTo(Starter.of(source));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "handout, 2, '', '', week 3 is already released",
    "handout, 9, '', '', from 1 to 8",
    "handout, week04, '', '', from 1 to 8",
    "handout, 3, '', needed, would stay in its history",
    "new, 1, '', none, 'expected needed, all or source'",
    "new, 7, '', source, so it needs --week 8",
    "new, 1, spring-28, '', belongs to cohort autumn-27",
    "course/handout, 1, '', '', inside the course",
    "student, 1, '', '', neither empty nor a handout"
  })
  void invalidRequestIsRefused(
      String target, String week, String cohort, String references, String message) {
    assertThatThrownBy(() -> command().run(folder.resolve(target), week, cohort, "", references))
        .hasMessageContaining(message);
  }

  @Test
  void workflowPassesActionlint() throws Exception {
    TestShell.require("actionlint");
    assertThat(new TestShell(handout).succeed("actionlint " + WORKFLOW)).isEmpty();
  }

  @Test
  void studentWorksPushesAndUpdates() throws Exception {
    Path summary = folder.resolve("summary.md");
    var shell =
        new TestShell(
            student,
            Map.of(
                "RUNNER_TEMP", folder.toString(),
                "GITHUB_STEP_SUMMARY", summary.toString(),
                "REDISCOVER_AOT", "off"));
    Path store = student.resolve(STORE + "FirstStore.java");
    String starter = Texts.read(store);
    String placeholder = "throw new UnsupportedOperationException\\([^;]*\\);";
    String solved =
        starter
            .replaceFirst(placeholder, "values.put(key, value);")
            .replaceFirst(placeholder, "return values.get(key);");
    Texts.write(store, solved);
    shell.commitAll("Solve 1.0");

    shell.succeed(step("Run the tests"));
    shell.succeed(step("Show the board"));
    assertThat(Texts.read(summary))
        .contains("1 of 7 exercises", "lru-cache", "p1.1")
        .doesNotContain("week02-ttl-lru", "was modified");
    Files.delete(student.resolve("week01-cache/target/board.json"));
    assertThat(shell.run(step("Show the board")).status()).as("without a board").isOne();

    assertThat(shell.run("./course test week2").output()).contains("Week 2 is not in this");
    assertThat(shell.run("./serve").output()).contains(HandoutLayout.NO_SERVER);
    assertThat(shell.run("./course serve").output()).contains(HandoutLayout.NO_SERVER);
    assertThat(shell.succeed("./course update")).contains("Updated to the version");
    assertThat(store).hasContent(solved);

    // Week 2 and the server run on the compiled reference of week 1.
    for (String name : List.of("Deadlines", "ExpireOptions", "ExpireTime", "Lifetime")) {
      String path = "week02-ttl-lru/src/main/java/dev/rediscover/expiry/" + name + ".java";
      Texts.write(student.resolve(path), solution(path));
    }
    assertThat(shell.succeed("./course test 2.1")).containsPattern("2\\.1 .* done");
    assertServes(shell);
    assertServesOwnCode(shell, student);

    shell.succeed("./course reset 1.0");
    assertThat(store).hasContent(starter);
  }

  private static String step(String name) {
    Map<String, Map<String, Map<String, List<Map<String, String>>>>> workflow =
        new Yaml().load(Texts.read(student.resolve(WORKFLOW)));
    return workflow.get("jobs").get("board").get("steps").stream()
        .filter(step -> Objects.equals(step.get("name"), name))
        .findFirst()
        .orElseThrow()
        .get("run");
  }

  private static void assertServes(TestShell shell) throws Exception {
    int port = RealRedis.freePort();
    Process server = shell.start("exec ./serve --bind 127.0.0.1 --save '' --port " + port);
    try (BufferedReader log = server.inputReader(StandardCharsets.UTF_8)) {
      readUntil(log, "Ready to accept");
      try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
        client
            .getOutputStream()
            .write("SET a 1\r\nGET a\r\nQUIT\r\n".getBytes(StandardCharsets.UTF_8));
        assertThat(client.getInputStream()).hasContent("+OK\r\n$1\r\n1\r\n+OK\r\n");
      }
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  /// TTL throws for a missing key, and never returns for a key without a deadline.
  private static void assertServesOwnCode(TestShell shell, Path student) throws Exception {
    String path = "week02-ttl-lru/src/main/java/dev/rediscover/expiry/Lifetime.java";
    String method = "long toSeconds(long millis) {";
    String bugs = "System.out.println(\"ttl \" + 7 / (millis + 2)); while (millis == -1) {}";
    Texts.write(student.resolve(path), solution(path).replace(method, method + bugs));
    int port = RealRedis.freePort();
    Process course = shell.start("exec ./course serve --bind 127.0.0.1 --save '' --port " + port);
    Runnable kill =
        () -> {
          course.descendants().forEach(ProcessHandle::destroyForcibly);
          course.destroyForcibly().onExit().join();
        };
    // The test's timeout cannot interrupt a read that waits for a missing line.
    var _ =
        course
            .onExit()
            .orTimeout(5, TimeUnit.MINUTES)
            .exceptionally(_ -> {
              kill.run();
              return course;
            });
    try (BufferedReader log = course.inputReader(StandardCharsets.UTF_8)) {
      assertThat(readUntil(log, "Ready to accept"))
          .containsPattern("eviction  2\\.1  +2\\.2 2\\.3");
      ProcessHandle server = course.children().findFirst().orElseThrow();
      try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
        client.getOutputStream().write("TTL a\r\n".getBytes(StandardCharsets.UTF_8));
        readUntil(log, "Your Lifetime.toSeconds (exercise 2.1) threw java.lang.Arithmetic");
        client.getOutputStream().write("SET a 1\r\nTTL a\r\n".getBytes(StandardCharsets.UTF_8));
        readUntil(log, "ttl 7");
        course.toHandle().destroy();
        readUntil(log, "did not stop by itself");
      }
      course.waitFor();
      assertThat(server.isAlive()).isFalse();
      assertThat(student.resolve("target/serve")).isEmptyDirectory();
    } finally {
      kill.run();
    }
  }

  private static String readUntil(BufferedReader log, String text) {
    var lines = new ArrayList<String>();
    assertThat(log.lines().anyMatch(line -> lines.add(line) && line.contains(text)))
        .as(() -> String.join("\n", lines))
        .isTrue();
    return String.join("\n", lines);
  }
}
