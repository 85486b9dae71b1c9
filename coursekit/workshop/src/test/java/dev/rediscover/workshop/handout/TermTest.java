package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.workshop.starter.SolvedSources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Plays a term on the last commit, with the command lines of `docs/grading.md` and
/// `docs/handout.md`. Their week 1 becomes week 3, which shares its module with the next week, and
/// their deadline moves into the past, so that files and undated commits are late.
@Timeout(1800)
class TermTest {
  private static final String MODULE = "week03-replication";
  private static final Set<String> CORE = Set.of("3.0", "3.1", "3.2", "3.3", "3.5");
  private static final String START = "2020-01-20T12:00:00+01:00";
  private static final String PUNCTUAL = "2020-02-01T20:00:00+01:00";
  private static final String LATE = "2020-02-03T12:00:00+01:00";
  private static final String NEXT_WEEK = "2020-02-06T12:00:00+01:00";
  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```\\w+\\n(.*?)\\n *```");
  private static final String DEBUG =
      """

      static final boolean QUIET = System.getenv("AOF_QUIET") != null;
      static {
        for (int i = 0; i < 20_000 && !QUIET; i++) System.out.println("debug ".repeat(200));
        new Exception("loaded").printStackTrace();
      }
      """;

  @TempDir private Path folder;

  @Test
  void everyGradeEqualsTheBoard_andOnlyTheLateStudentLosesPoints() throws Exception {
    TestShell.require("git");
    TestShell.require("mvn");
    publishHandout();
    work();
    releaseNextWeek();
    int ann;
    int ben;
    int cleo;
    // Each student builds the course in a clone of their own, which keeps one core busy.
    try (var students = Executors.newCachedThreadPool()) {
      Future<Integer> ofAnn = students.submit(() -> pointsAfter("./course update", "ann"));
      Future<Integer> ofCleo =
          students.submit(() -> pointsAfter("./course update ../host.git", "cleo"));
      ben = pointsOnBoard("ben");
      ann = ofAnn.get();
      cleo = ofCleo.get();
    }
    assertThat(ben).isEqualTo(ann);
    assertThat(cleo).isPositive().isLessThan(ann);

    at("", NEXT_WEEK).succeed("for name in ann ben cleo; do git clone -q $name week3/$name; done");
    Texts.write(folder.resolve("week3.yaml"), manual("grading", "due:").replace("2027", "2020"));
    Texts.write(folder.resolve("roster.csv"), "name,username\nAnn,ann\nBen,ben\nCleo,cleo\n");
    checkMachineFailureGivesNoGrade();
    at("course", NEXT_WEEK).succeed(manual("grading", "--roster"));

    // Only the one point of 3.0 was on time.
    String late = Grades.number(1 + 0.8 * (ben - 1));
    for (String system : List.of("canvas", "moodle", "blackboard")) {
      List<List<String>> rows =
          report("gradebook-" + system + ".csv")
              .replace("\"", "")
              .lines()
              .map(row -> List.of(row.split(",")))
              .toList();
      assertThat(rows)
          .anySatisfy(row -> assertThat(row).contains("ann", String.valueOf(ann)))
          .anySatisfy(row -> assertThat(row).contains("ben", late))
          .anySatisfy(row -> assertThat(row).contains("cleo", String.valueOf(cleo)));
    }
    String evidence = "2020-02-03 12:00:00 +01:00, commit ";
    assertThat(report("index.html")).containsOnlyOnce(evidence).doesNotContain("Before you import");
    assertThat(report("learners/ben/index.html")).contains("2 days late (" + evidence);
    checkPathsThroughALink(ben);
  }

  private void publishHandout() throws Exception {
    at("", START).git("clone", "--quiet", "--shared", CourseCopy.ORIGINAL.toString(), "course");
    at("", START).git("init", "--quiet", "--bare", "--initial-branch=main", "host.git");
    at("course", START).succeed(manual("grading", "./course handout"));
    at("course", START).succeed(manual("handout", "origin URL").replace("URL", "../host.git"));
    at("", START).succeed("for name in ann ben cleo; do git clone -q host.git $name; done");
    // Cleo's repository is created from the template.
    at("cleo", START).succeed("rm -rf .git && git init -q");
    commit("cleo", START);
  }

  private void work() throws Exception {
    solve("ann", CORE);
    Path log =
        folder.resolve("ann").resolve(at("ann", START).git("ls-files", "week03*/FirstLog.java"));
    Texts.write(log, Texts.read(log).replaceFirst("class FirstLog [^{]*\\{", "$0" + DEBUG));
    assertThat(log).content().contains("QUIET");
    commit("ann", PUNCTUAL);

    solve("ben", Set.of("3.0"));
    commit("ben", PUNCTUAL);
    solve("ben", CORE);
    commit("ben", LATE);

    solve("cleo", Set.of("3.0", "3.1"));
    commit("cleo", PUNCTUAL);
    solve("cleo", Set.of("3.4", "4.0"));
    commit("cleo", LATE);
    // Ann deletes her debug output after the deadline.
    Texts.write(log, Texts.read(log).replace(DEBUG, ""));
    commit("ann", LATE);
  }

  private void releaseNextWeek() throws Exception {
    at("course", NEXT_WEEK)
        .succeed(manual("handout", "autumn-27 --week 3").replace("--week 3", "--week 4"));
    at("course", NEXT_WEEK).succeed("git -C ../autumn-27 push");
    // The updater commits this work.
    solve("ann", Set.of("4.0", "4.1"));
  }

  private int pointsAfter(String update, String student) throws Exception {
    at(student, NEXT_WEEK).succeed(update);
    assertThat(folder.resolve(student + "/" + MODULE + "/week4")).exists();
    return pointsOnBoard(student);
  }

  /// The machine kills git whenever it reads Ben's clone, as it might when memory runs out.
  private void checkMachineFailureGivesNoGrade() throws Exception {
    TestShell instructor = at("course", NEXT_WEEK);
    Texts.write(
        folder.resolve("faulty/git"),
        """
        #!/bin/sh
        if grep -qs week3/ben/ "${1#--git-dir=}/objects/info/alternates"; then kill -9 $$; fi
        exec "$REAL_GIT" "$@"
        """);
    String fault =
        """
        chmod +x ../faulty/git
        export REAL_GIT="$(command -v git)" PATH="$PWD/../faulty:$PATH"
        """;

    instructor.run(fault + manual("grading", "--roster")).expect(1);
    assertThat(report("index.html")).contains("git was killed");
    assertThat(report("gradebook-blackboard.csv"))
        .contains("\"ann\"", "\"cleo\"")
        .doesNotContain("\"ben\"");
  }

  /// `link/..` is the term's folder only for a program that follows the link.
  private void checkPathsThroughALink(int points) throws Exception {
    Files.createSymbolicLink(folder.resolve("course/link"), folder.resolve("week3"));
    Texts.write(folder.resolve("extensions.csv"), "name,extension\nBen,2 days\n");
    TestShell instructor = at("course", NEXT_WEEK);
    String grade =
        "./course grade 3 --grading link/../week3.yaml --extensions link/../extensions.csv";

    assertThat(
            instructor.succeed(
                grade
                    + " --allow-no-sandbox --submissions link/ --roster link/../roster.csv"
                    + " --report link/../week3-grades/ --stage p3.1 --track ''"))
        .contains("--stage is ignored", "--track is empty");
    assertThat(report("gradebook-blackboard.csv")).contains("\"ben\",\"" + points + "\"");

    assertThat(instructor.succeed(grade + " --gradescope link/../autograder.zip"))
        .contains("--extensions is ignored");
    assertThat(folder.resolve("autograder.zip")).exists();

    Files.createSymbolicLink(folder.resolve("alias"), folder.resolve("course"));
    assertThat(instructor.run("./course handout ../alias/out/").output())
        .contains("is inside the course");
  }

  private int pointsOnBoard(String student) throws Exception {
    String board = at(student, NEXT_WEEK).run("./course test week3").output();
    var results = Progress.read(folder.resolve(student).resolve(MODULE)).results();
    assertThat(results).as(board).containsKey("3.0");
    return results.entrySet().stream()
        .filter(result -> CORE.contains(result.getKey()) && result.getValue().done())
        .mapToInt(result -> result.getValue().points())
        .sum();
  }

  private void solve(String student, Set<String> ids) {
    var tree = StarterTree.of(Course.at(folder.resolve("course")).find("week03").orElseThrow());
    Path sources = folder.resolve(student).resolve(MODULE + "/src/main/java");
    SolvedSources.of(tree, ids).forEach((path, text) -> Texts.write(sources.resolve(path), text));
  }

  private void commit(String student, String time) throws Exception {
    at(student, time).succeed("git add --all && git commit -qm Work");
  }

  private String report(String name) {
    return Texts.read(folder.resolve("week3-grades").resolve(name));
  }

  /// The code block of a page that contains the text.
  private static String manual(String page, String text) {
    List<String> blocks =
        CODE_BLOCK
            .matcher(Texts.read(CourseCopy.ORIGINAL.resolve("docs/" + page + ".md")))
            .results()
            .map(block -> block.group(1).stripIndent())
            .filter(block -> block.contains(text))
            .toList();
    assertThat(blocks).hasSize(1);
    // The option takes effect only on a machine without the sandbox.
    return blocks
        .getFirst()
        .replaceAll("(?<=[Ww]eek ?|grade )1", "3")
        .replace(" --submissions ", " --allow-no-sandbox --submissions ");
  }

  private TestShell at(String name, String time) {
    return new TestShell(folder.resolve(name), TestShell.committingAt(time));
  }
}
