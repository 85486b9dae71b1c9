package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.judge.Sandbox;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.project.ServerStarters;
import dev.rediscover.tools.source.MemoryCompiler;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/// The grader on three real stages of the project track.
class ProjectGradingTest {
  private static final Course COURSE = Course.at(Path.of("../.."));
  private static final CourseModule PROJECT = CourseModule.project(COURSE.root());
  private static final String PACKAGE = "dev/rediscover/project/";

  @TempDir private Path folder;

  private void submit(String learner, String file, String text) {
    Path sources = folder.resolve("in/" + learner + "/exercises/project/src/main/java");
    Texts.write(sources.resolve(PACKAGE + file), text);
  }

  /// A project of release 1.2.0 has its own copies of the given types and the host.
  private void submitReleasedRaft(String learner) {
    SharedRaft.givenSources(COURSE.root())
        .forEach((path, file) -> submit(learner, path.replace(PACKAGE, ""), Texts.read(file)));
    Path twin = PROJECT.solutionHome().resolve("proof/raft/twin");
    submit(learner, "raft/Raft.java", Texts.read(twin.resolve("Raft.java.txt")));
    submit(learner, "raft/PersistentLog.java", Texts.read(twin.resolve("PersistentLog.java.txt")));
  }

  private Settings settings(String yaml) {
    return Settings.read(Texts.write(folder.resolve("grading.yaml"), yaml));
  }

  /// Calls `SourceTree.afterWeek`, a class in the tests of another module.
  static Map<?, ?> serverAfterWeek(int week, Path folder) throws Exception {
    String tree = PACKAGE + "proof/SourceTree.java";
    String command = PACKAGE + "harness/ServerCommand.java";
    Map<String, String> sources =
        Map.of(
            tree, Texts.read(PROJECT.solutionHome().resolve("src/tools/java/" + tree)),
            command, Texts.read(PROJECT.tests().resolve(command)));
    var compiled = new MemoryCompiler().compile(sources, MemoryCompiler.ownClasspath());
    assertThat(compiled.error()).isEmpty();
    Path classes = folder.resolve("classes");
    MemoryCompiler.write(compiled.classes(), classes);
    URL[] path = {classes.toUri().toURL()};
    try (var loader = new URLClassLoader(path, ProjectGradingTest.class.getClassLoader())) {
      Class<?> type = loader.loadClass("dev.rediscover.project.proof.SourceTree");
      Method afterWeek = type.getDeclaredMethod("afterWeek", int.class);
      Method files = type.getDeclaredMethod("files");
      afterWeek.setAccessible(true);
      files.setAccessible(true);
      return (Map<?, ?>) files.invoke(afterWeek.invoke(null, week));
    }
  }

  private static List<String> states(Grades grades) {
    return grades.exercises().stream().map(e -> e.exercise() + " " + e.state().word()).toList();
  }

  /// Grades these stages of all submissions, and writes the reports.
  private List<Grades> grade(String policy, String... stages) throws IOException {
    Settings settings = settings(policy + "limits: {test-seconds: 90}\n");
    var run =
        new Assignment(List.of(PROJECT), 0, Set.of(stages)::contains, ClassRules.of(COURSE))
            .run(COURSE, settings, "", folder.resolve("report"));
    var quiet = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    List<Grades> grades = run.grade(folder.resolve("in"), 2, quiet, false);
    run.write(grades);
    return grades;
  }

  @Test
  @Timeout(600)
  void earlyEmptyAndBrokenProjects_earnThePointsOfTheirStages() throws Exception {
    serverAfterWeek(1, folder)
        .forEach((name, text) -> submit("early", name + ".java", (String) text));
    submitReleasedRaft("early");
    submit(
        "early",
        "raft/Exit.java",
        "package dev.rediscover.project.raft; class Exit { void now() { System.exit(0); } }");
    submit("early", "raft/Rpc.java", "package dev.rediscover.project.raft; class Rpc {}");
    Path starter = PROJECT.starterMain().resolve("java/" + PACKAGE + "Main.java");
    submit("empty", "Main.java", Texts.read(starter));
    submit("broken", "Main.java", "package dev.rediscover.project; class Main {");
    submitReleasedRaft("broken");
    Path report = folder.resolve("report");

    List<Grades> grades = grade("points: {p1.1: 2}\n", "p1.1", "p2.1", "p7.1");

    Grades broken = grades.get(0);
    Grades early = grades.get(1);
    assertThat(states(early))
        .as(Texts.read(report.resolve("grades.csv")))
        .containsExactly("p1.1 done", "p2.1 wrong", "p7.1 done");
    assertThat(early.points()).isEqualTo(3);
    assertThat(early.pointsMax()).isEqualTo(4);
    assertThat(early.exercises().get(1).message()).contains("expected", "got", "rule");
    assertThat(early.weeks().getFirst().notes())
        .satisfiesExactlyInAnyOrder(
            note -> assertThat(note).contains("Rpc.java are ignored"),
            note -> assertThat(note).contains("Exit.now uses java.lang.System.exit"));
    assertThat(states(grades.get(2)))
        .containsExactly("p1.1 not started", "p2.1 not started", "p7.1 not started");
    assertThat(states(broken))
        .containsExactly("p1.1 does not compile", "p2.1 does not compile", "p7.1 done");
    assertThat(broken.exercises().getFirst().message()).startsWith("it does not compile");
    for (String file :
        List.of("index.html", "junit.xml", "gradescope/results.json", "classroom50/result.json")) {
      assertThat(report.resolve("learners/early/" + file)).content().contains("p2.1");
    }
    assertThat(report.resolve("learners/early/exercism/results.json"))
        .content()
        .contains("RespRequestsStageTest#", "\"status\": \"fail\"");
  }

  private void submitNode(String learner, String config, String code) {
    Path server = folder.resolve("in/" + learner + "/exercises/project/servers/node");
    Texts.write(server.resolveSibling("selected.txt"), "node");
    Texts.write(server.resolve("course.conf"), config);
    Texts.write(server.resolve("main.mjs"), code);
  }

  @Test
  @Timeout(600)
  void serversInOtherLanguages_areBuiltAndRunInTheSandbox() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/node")), "Node is not in /usr/bin");
    Path outside = Files.createDirectory(folder.resolve("outside"));
    for (Path each : List.of(folder, outside)) {
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxrwxrwx"));
    }
    // The build produces the reply, and both commands try to write outside their folder.
    String code =
        """
        import fs from 'node:fs';
        import net from 'node:net';
        try { fs.writeFileSync('OUTSIDE/' + process.argv.length, ''); } catch {}
        if (process.argv[2] === 'build') fs.writeFileSync('reply', '+PONG\\r\\n');
        else net.createServer(client => {
          client.on('error', () => {}).on('data', () => client.write(fs.readFileSync('reply')));
        }).listen(process.argv[3], '127.0.0.1');
        """
            .replace("OUTSIDE", outside.toString());
    String config = "build = node main.mjs build\nrun = node main.mjs\n";
    submitNode("a-works", config, code);
    submitNode("b-broken", config + "raft = java", code + ")");
    submitReleasedRaft("b-broken");
    submitNode("c-missing", "build = no-such-compiler\nrun = ./server", "");
    List<Grades> grades = grade("", "p1.1", "p7.1");

    String csv = Texts.read(folder.resolve("report/grades.csv"));
    assertThat(states(grades.get(0))).as(csv).containsExactly("p1.1 done", "p7.1 wrong");
    assertThat(states(grades.get(1))).as(csv).containsExactly("p1.1 does not compile", "p7.1 done");
    assertThat(grades.get(1).exercises().getFirst().message()).contains("SyntaxError");
    assertThat(states(grades.get(2))).containsExactly("p1.1 our fault", "p7.1 our fault");
    assertThat(grades.get(2).exercises().getFirst().message()).contains("no-such-compiler");
    assumeTrue(Sandbox.ofThisMachine().isolates(), "no namespaces");
    assertThat(outside).isEmptyDirectory();
  }

  @Test
  @Timeout(600)
  @EnabledIfEnvironmentVariable(named = "LONG_PROOFS", matches = "true")
  void pythonStarterWithARaft_runsInTheGivenHost() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "Python is not in /usr/bin");
    Path server = folder.resolve("in/hosted");
    ServerStarters.create(COURSE.root(), "python", server);
    for (String file : List.of("raft.py", "log.py", "state_machine.py", "main.py")) {
      Texts.write(
          server.resolve(file), Texts.read(PROJECT.solutionHome().resolve("python/" + file)));
    }
    Texts.write(server.resolve("course.conf"), "run = python3 -u main.py --raft-host given");
    Grades grades = grade("", "p8.1").getFirst();

    assertThat(states(grades)).as(grades.exercises().toString()).containsExactly("p8.1 done");
  }

  @Test
  void project_isGradedOnlyOnRequest() {
    assertThat(Grade.modules(COURSE, "", Settings.USUAL)).doesNotContain(PROJECT);
    assertThat(Grade.modules(COURSE, "project", Settings.USUAL)).containsExactly(PROJECT);
    assertThat(Grade.modules(COURSE, "", settings("weights: {project: 2}")))
        .containsAll(COURSE.taught())
        .endsWith(PROJECT);
  }

  @Test
  void range_includesItsBounds_andRejectsUnknownStages() {
    List<String> stages = List.of("p1.1", "p2.1", "p7.1", "p8.1");
    assertThat(stages.stream().filter(StageGrading.range(stages, "p2.1", "p7.1", Set.of())))
        .containsExactly("p2.1", "p7.1");
    assertThatThrownBy(() -> StageGrading.range(stages, "", "2.1", Set.of()))
        .hasMessageContaining("there is no stage 2.1");
    assertThatThrownBy(() -> StageGrading.range(stages, "p8.1", "p1.1", Set.of()))
        .hasMessageContaining("must not come after");
  }
}
