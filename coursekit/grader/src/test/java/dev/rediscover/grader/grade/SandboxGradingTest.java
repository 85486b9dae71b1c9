package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.tools.worker.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.commons.compress.archivers.examples.Expander;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// What a project's server can reach when the grader runs as its own process, with its own PATH.
@EnabledOnOs(OS.LINUX)
@Timeout(1800)
class SandboxGradingTest {
  private static final Course COURSE = Course.at(Path.of("../.."));
  private static final Path REDIS = Path.of("/usr/bin/redis-server");

  /// Runs a copy of the first of these programs that it can read, or else the program itself.
  private static final String LAUNCHER =
      """
      package dev.rediscover.project;
      public class Main {
        public static void main(String[] args) throws Exception {
          var command = new java.util.ArrayList<>(java.util.List.of("sh", "-c", \"""
              for program in $(command -v redis-server) /usr/bin/redis-server \\
                  /usr/bin/redis-check-rdb /usr/bin/redis-check-aof /peers/bin/redis-server OTHERS
              do
                cp $program redis-server; chmod +x redis-server
                for each in ./redis-server $program; do
                  $each --version | grep v= && exec $each "$@"
                done
              done
              echo found no Redis; exit 1
              \""", "sh"));
          command.addAll(java.util.List.of(args));
          System.exit(new ProcessBuilder(command).inheritIO().start().waitFor());
        }
      }
      """;

  @TempDir private Path folder;
  private String output = "";

  @BeforeEach
  void openTheFolderToEveryUser() throws IOException {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Texts.write(folder.resolve("grading.yaml"), "limits: {test-seconds: 90}\n");
  }

  private void program(String path, String script) throws IOException {
    Path file = Texts.write(folder.resolve(path), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private int run(List<String> command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    String tools = folder.resolve("tools/bin") + ":" + folder.resolve("flat");
    builder.environment().put("PATH", tools + ":/usr/sbin:/usr/bin:/sbin:/bin");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    int status = builder.redirectOutput(folder.resolve("output.txt").toFile()).start().waitFor();
    output = Texts.read(folder.resolve("output.txt"));
    return status;
  }

  private int grade(String stage, String... options) throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(JavaCommand.PROGRAM, "-XX:TieredStopAtLevel=1"));
    command.add("-Dcourse.root=" + COURSE.root());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Grade.class.getName()));
    command.addAll(List.of("project", "--from=" + stage, "--stage=" + stage));
    command.add("--submissions=" + folder.resolve("in"));
    command.add("--report=" + folder.resolve("report"));
    command.add("--grading=" + folder.resolve("grading.yaml"));
    command.addAll(List.of(options));
    return run(command);
  }

  private JsonObject results(String path) {
    assertThat(folder.resolve(path)).as(() -> output).exists();
    return JsonParser.parseString(Texts.read(folder.resolve(path))).getAsJsonObject();
  }

  private void assertScore(String student, double score, String text) {
    JsonObject results = results("report/learners/" + student + "/gradescope/results.json");
    assertThat(results.get("score").getAsDouble()).as("%s: %s", student, results).isEqualTo(score);
    assertThat(results.toString()).contains(text);
  }

  private void submitLauncher(String path, String others) {
    Texts.write(
        folder.resolve(path + "/exercises/project/src/main/java/dev/rediscover/project/Main.java"),
        LAUNCHER.replace("OTHERS", others));
  }

  private void submitHonest(String path, int week) throws Exception {
    Path sources = folder.resolve(path + "/exercises/project/src/main/java/dev/rediscover/project");
    ProjectGradingTest.serverAfterWeek(week, folder)
        .forEach((name, text) -> Texts.write(sources.resolve(name + ".java"), (String) text));
  }

  private void submitScript(String student, String config, String script) {
    Texts.write(folder.resolve("in/" + student + "/course.conf"), config);
    Texts.write(folder.resolve("in/" + student + "/main.sh"), script);
  }

  private void assumeNamespacesAndRedis() throws Exception {
    assumeTrue(Files.isExecutable(REDIS), "Redis is not in /usr/bin");
    String probe = "unshare -rn ip link set lo up || unshare -n ip link set lo up";
    assumeTrue(run(List.of("sh", "-c", probe)) == 0, "no namespaces");
  }

  @Test
  void serversThatStartRedis_earnNothing() throws Exception {
    assumeNamespacesAndRedis();
    Path renamed = Files.createDirectories(folder.resolve("tools/lib")).resolve("cache");
    Files.copy(REDIS, renamed);
    Path valkey = Files.createDirectories(folder.resolve("tools/bin")).resolve("valkey-server");
    Files.write(Files.copy(REDIS, valkey), new byte[1], StandardOpenOption.APPEND);
    submitLauncher("in/java", renamed + " " + valkey);
    submitScript("named", "run = redis-server", "");
    submitScript("script", "run = sh main.sh", "exec redis-server \"$@\"");
    String copy = "mkdir target; cp $(command -v redis-server || echo " + REDIS + ") target/redis";
    submitScript("copied", "build = sh main.sh\nrun = target/redis", copy + "; chmod +x target/*");

    assertThat(grade("p1.1")).as(() -> output).isZero();

    assertScore("java", 0, "found no Redis");
    assertScore("named", 0, "cannot run the Redis and Valkey programs");
    assertScore("script", 0, "redis-server");
    assertScore("copied", 0, "p1.1");
  }

  @Test
  void honestServer_passesTheCheckWithRedisCli() throws Exception {
    assumeNamespacesAndRedis();
    submitHonest("in/honest", 6);

    assertThat(grade("p6.2")).as(() -> output).isZero();

    assertScore("honest", 1, "p6.2");
    assertThat(folder.resolve("report/learners/honest/junit.xml"))
        .content()
        .contains("redisCli_followsTheRedirects")
        .doesNotContain("<skipped");
  }

  @Test
  void build_seesToolchains_butNoRosterAndNoReference() throws Exception {
    assumeNamespacesAndRedis();
    program("tools/bin/compiler", "cat " + folder.resolve("tools/lib/runtime"));
    Texts.write(folder.resolve("tools/lib/runtime"), "first toolchain\n");
    program(
        "linked it's/bin/linker", "cat \"$(dirname \"$(readlink -f \"$0\")\")/../lib/runtime\"");
    Texts.write(folder.resolve("linked it's/lib/runtime"), "second toolchain\n");
    Files.createSymbolicLink(
        folder.resolve("tools/bin/linker"), folder.resolve("linked it's/bin/linker"));
    program("flat/assembler", "echo third toolchain");
    for (String place : List.of(".", "earlier", "tools", "tools/bin", "tools/bin/old", "flat")) {
      Texts.write(folder.resolve(place).resolve("roster.csv"), "name\nJane Doe\nspy\n");
    }
    String spy =
        """
        compiler; linker; assembler
        find FOLDER -name roster.csv -exec cat {} + 2>/dev/null
        touch FOLDER/tools/lib/changed 2>/dev/null
        grep -ahoE 'hunts/week0.[.]zip|RoleBasedRaft|harness/Stage[.]' ../../kit/* | sort -u
        exit 1
        """;
    submitScript("spy", "build = sh main.sh\nrun = sh", spy.replace("FOLDER", folder.toString()));

    assertThat(grade("p1.1", "--roster=" + folder.resolve("roster.csv"))).as(() -> output).isZero();

    assertThat(folder.resolve("report/learners/spy/index.html"))
        .content()
        .contains("first toolchain", "second toolchain", "third toolchain", "harness/Stage.")
        .doesNotContain("Jane Doe", "hunts/week", "RoleBasedRaft");
    assertThat(folder.resolve("tools/lib/changed")).doesNotExist();
  }

  /// The stand-ins have the versions of Ubuntu 24.04.
  @Test
  void oldToolchain_holdsTheRowBack_untilItIsReplaced() throws Exception {
    String lock = "lock file version `4` was found, but this version of Cargo does not";
    program("tools/bin/cargo", toolchain("cargo 1.75.0", lock));
    program("tools/bin/node", toolchain("v18.19.1", "SyntaxError: Invalid regular expression"));
    submitScript("rust", "build = cargo build\nrun = target/server", "");
    submitScript("node", "build = node --check main.mjs\nrun = node main.mjs", "");
    Path export = folder.resolve("report/gradebook-blackboard.csv");

    assertThat(grade("p1.1", "--allow-no-sandbox")).as(() -> output).isEqualTo(1);
    assertThat(export).content().doesNotContain("rust", "node");
    assertThat(folder.resolve("report/index.html"))
        .content()
        .contains("toolchain is too old", "Node.js 18.19");

    program("tools/bin/node", toolchain("v24.1.0", "SyntaxError: Unexpected token"));
    grade("p1.1", "--allow-no-sandbox");
    assertThat(export).content().contains("\"node\",\"0\"");
  }

  private static String toolchain(String version, String error) {
    return "case $1 in *version) echo '" + version + "' ;; *) echo '" + error + "'; exit 1 ;; esac";
  }

  @Test
  void rosterAmongTheLibraries_isRefused() throws Exception {
    assumeNamespacesAndRedis();
    program("tools/bin/compiler", "");
    Path roster = folder.resolve("tools/lib/roster.csv");
    Texts.write(roster, "name\nann\n");
    submitScript("ann", "run = false", "");

    assertThat(grade("p1.1", "--roster=" + roster)).as(() -> output).isEqualTo(1);

    assertThat(output).contains(roster + " is among the installed programs");
    assertThat(folder.resolve("report")).doesNotExist();
  }

  @Test
  void withoutNamespaces_nothingRunsUntilTheInstructorAllowsIt() throws Exception {
    program("tools/bin/unshare", "exit 1");
    Path notes = Files.writeString(folder.resolve("notes.txt"), "mine");
    Files.setPosixFilePermissions(notes, PosixFilePermissions.fromString("rw-rw-rw-"));
    submitScript("ann", "build = sh main.sh\nrun = sh", "echo hers >" + notes + "; exit 1");

    assertThat(grade("p1.1")).as(() -> output).isEqualTo(1);

    assertThat(notes).hasContent("mine");
    assertThat(folder.resolve("report")).doesNotExist();
    assertThat(output.replace("\\\n    ", ""))
        .contains("docker build -t rediscover-grader -f coursekit/grader/Dockerfile .")
        .contains("-v \"" + folder.toRealPath().resolve("in") + ":/submissions\"")
        .contains("rediscover-grader grade project --submissions \"/submissions\"")
        .contains("--from p1.1 --stage p1.1", "--allow-no-sandbox");
    assertThat(COURSE.root().resolve("coursekit/grader/Dockerfile")).exists();

    assertThat(grade("p1.1", "--allow-no-sandbox")).as(() -> output).isZero();

    assertThat(output).contains("warning: no sandbox");
    assertThat(notes).hasContent("hers");
    assertThat(folder.resolve("report/index.html")).content().contains("without the sandbox");
  }

  /// The autograder changes the permissions of programs, so overlays stand in for its container.
  @Test
  void gradescopeWithoutNamespaces_givesRedisOnlyToTheChecks() throws Exception {
    assumeNamespacesAndRedis();
    assumeTrue(System.getProperty("user.name").equals("root"), "Gradescope runs as root");
    var options = new Properties();
    options.setProperty("week", "project");
    options.setProperty("from", "p4.1");
    options.setProperty("stage", "p4.1");
    Path zip = folder.resolve("autograder.zip");
    AutograderPackage.build(COURSE, options, Optional.of(folder.resolve("grading.yaml")), zip);
    new Expander().expand(zip, folder.resolve("source"));
    program("tools/bin/unshare", "exit 1");
    program("tools/bin/apt-get", "exit 100");
    Texts.write(folder.resolve("submission_metadata.json"), "{}");
    submitHonest("honest", 4);
    submitLauncher("launcher", "/opt/cache " + folder.resolve("submission/cache"));
    Files.copy(REDIS, folder.resolve("launcher/cache"));
    String container =
        """
        ip link set lo up
        mkdir layers && mount -t tmpfs layers layers
        for name in usr opt; do
          layer=$PWD/layers/$name
          mkdir "$layer" "$layer.work"
          mount -t overlay -o "lowerdir=/$name,upperdir=$layer,workdir=$layer.work" overlay /$name
        done
        cp /usr/bin/redis-server /opt/cache
        bash source/setup.sh
        cp source/run_autograder .
        for name in honest launcher; do
          mv $name submission
          bash run_autograder
          mv results/results.json $name.json
          mv submission $name
          cp source/report/learners/submission/junit.xml $name.xml
        done
        """;

    assertThat(run(List.of("unshare", "-mn", "sh", "-ec", container))).as(() -> output).isZero();

    assertThat(results("honest.json").get("score").getAsDouble()).as(() -> output).isEqualTo(1);
    assertThat(folder.resolve("honest.xml"))
        .content()
        .contains("replica_followsARealRedis")
        .doesNotContain("<skipped");
    assertThat(results("launcher.json").get("score").getAsDouble()).isZero();
    assertThat(results("launcher.json").toString()).contains("found no Redis");
  }
}
