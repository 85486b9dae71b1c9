package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.update.Update;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.grade.DatedWork;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.starter.ReleasedWork;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Submission;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The grader reads all of a student's work right after an update by an older release's updater.
@Timeout(600)
class UnfinishedUpdateTest {
  private static final String RAFT = "dev/rediscover/raft/";
  private static final String WEEK_7 = "week07-raft/src/main/java/" + RAFT;

  @TempDir private Path folder;

  @Test
  void ownClassesAndEditsOfGivenFiles_areRead() throws Exception {
    String lru = "dev/rediscover/eviction/AbstractExactLru.java";
    cloneAt("1.2.0");
    Texts.write(file(WEEK_7 + "Quorum.java"), "class Quorum { Half half; }");
    Texts.write(file(WEEK_7 + "Half.java"), "class Half {}");
    Texts.write(file(WEEK_7 + "Unused.java"), "class Unused {}");
    addMember(WEEK_7 + "Members.java", "static Quorum quorum;");
    addMember(WEEK_7 + "Entry.java", "static int mine;");
    addMember("week02-ttl-lru/src/main/java/" + lru, "static int mine;");
    updateAndSubmit();

    for (String submission : List.of("clone", "folder.zip")) {
      Map<String, String> raft = sources(submission, "week07");
      assertThat(raft.keySet())
          .contains(RAFT + "Quorum.java", RAFT + "Half.java")
          .doesNotContain(RAFT + "Unused.java");
      assertThat(raft.get(RAFT + "Members.java")).contains("static Quorum quorum;");
      assertThat(raft.get(RAFT + "Entry.java")).contains("static int mine;");
      assertThat(sources(submission, "week02").get(lru)).contains("static int mine;");
    }
  }

  @Test
  void conflictingFileAndDroppedImport_areRead() throws Exception {
    String link = "dev/rediscover/replication/ReplicaLink.java";
    cloneAt("1.1.0");
    Path node = file(WEEK_7 + "RaftNode.java");
    Texts.write(node, Texts.read(node).replace("It never decreases.", "My note."));
    Path edited = file("week03-replication/src/main/java/" + link);
    Texts.write(
        edited, Texts.read(edited).replaceFirst("this.stream = ", "OptionalLong.empty(); $0"));
    updateAndSubmit();

    assertThat(edited).content().doesNotContain("import java.util.OptionalLong;");
    assertThat(sources("clone", "week03").get(link)).contains("import java.util.OptionalLong;");
    for (String submission : List.of("clone", "folder.zip")) {
      assertThat(sources(submission, "week07").get(RAFT + "RaftNode.java")).contains("My note.");
    }
  }

  @Test
  void solvedClone_keepsItsDateBeforeAndAfterTheUpdateIsFinished() throws Exception {
    cloneAt("1.2.0");
    var student = new TestShell(file(""));
    // The student does not solve the exercises that later releases added.
    String old = student.git("grep", "-ho", "exercise [^ ]*:", "--", "*.java");
    ReleasedWork.commitSolutions(student);
    String solved = "commit " + student.git("rev-parse", "HEAD").substring(0, 9);
    updateAndSubmit();
    assertThat(Update.finish(student.folder())).isNotEmpty();
    String due = student.git("log", "-1", "--format=%cI", solved.substring("commit ".length()));
    Texts.write(folder.resolve("policy.yaml"), "due: " + due);
    Settings policy = Settings.read(folder.resolve("policy.yaml"));

    for (CourseModule module : Course.at(CourseCopy.ORIGINAL).taught()) {
      for (String name : List.of("clone", "student")) {
        var submission = new Submission(name, folder.resolve(name));
        Set<String> ids = StarterTree.of(module).exercises().keySet();
        WeekGrade grade =
            DatedWork.grade(
                submission, module, policy, ids, (_, id) -> old.contains(" " + id + ":"));
        assertThat(grade.late().byExercise().values())
            .as("%s in %s", module.name(), name)
            .isNotEmpty()
            .allMatch(penalty -> penalty.basis().endsWith(solved));
      }
    }
  }

  private void cloneAt(String version) throws Exception {
    String release = ReleasedWork.release(version).commit();
    TestShell.require("git");
    assumeTrue(
        new Git(CourseCopy.ORIGINAL).run("cat-file", "-e", release + "^{commit}").isGood(),
        "the repository's history is not available");
    new TestShell(folder)
        .git(
            "clone",
            "--quiet",
            "--shared",
            "--no-checkout",
            CourseCopy.ORIGINAL.toString(),
            "origin");
    // HEAD may be detached, so the origin gets a branch of its own.
    new TestShell(folder)
        .succeed(
            """
            git -C origin update-ref refs/heads/course HEAD
            git -C origin symbolic-ref HEAD refs/heads/course
            git clone --quiet --shared --no-checkout origin student
            """);
    new TestShell(file("")).git("reset", "--quiet", "--hard", release);
  }

  private void updateAndSubmit() throws Exception {
    new TestShell(file(""))
        .succeed(
            """
            "$JAVA_HOME/bin/java" \
            coursekit/lessons/src/main/java/dev/rediscover/lessons/desk/Update.java .
            mkdir -p kept
            "$JAVA_HOME/bin/jar" cMf ../folder.zip kept coursekit/retired week*
            git clone --quiet --shared . ../clone
            """);
  }

  private Map<String, String> sources(String submission, String module) {
    return new Submission("student", folder.resolve(submission))
        .sources(Course.at(CourseCopy.ORIGINAL).find(module).orElseThrow())
        .files();
  }

  private void addMember(String path, String member) {
    Texts.write(file(path), Texts.read(file(path)).replaceFirst("}\\s*$", member + "\n}\n"));
  }

  private Path file(String path) {
    return folder.resolve("student").resolve(path);
  }
}
