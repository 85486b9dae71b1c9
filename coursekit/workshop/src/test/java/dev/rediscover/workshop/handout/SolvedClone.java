package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.source.Graft;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Member;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A learner's solved clone of a release, whose origin has moved on to this repository's HEAD.
final class SolvedClone {
  private final String release;
  private final String head;
  private final TestShell learner;

  SolvedClone(Path folder, String release) throws Exception {
    this.release = release;
    TestShell.require("git");
    TestShell.require("mvn");
    assumeTrue(
        new Git(CourseCopy.ORIGINAL).run("cat-file", "-e", release + "^{commit}").isGood(),
        "the repository's history is not available");
    head = new TestShell(CourseCopy.ORIGINAL).git("rev-parse", "HEAD");
    var shell = new TestShell(folder);
    shell.git("clone", "--quiet", "--shared", "--bare", CourseCopy.ORIGINAL.toString(), "origin");
    // HEAD may be detached here, so the origin gets a branch of its own.
    shell.git("-C", "origin", "update-ref", "refs/heads/course", release);
    shell.git("clone", "--quiet", "--shared", "--branch", "course", "origin", "learner");
    shell.git("-C", "origin", "update-ref", "refs/heads/course", head);
    shell.git("-C", "origin", "symbolic-ref", "HEAD", "refs/heads/course");
    learner = new TestShell(folder.resolve("learner"));
    ReleasedWork.commitSolutions(learner);
  }

  /// The path of a learner's class, such as `store/Dict`.
  static String source(String module, String name) {
    return module + "/src/main/java/dev/rediscover/" + name + ".java";
  }

  String release() {
    return release;
  }

  TestShell learner() {
    return learner;
  }

  Path file(String path) {
    return learner.folder().resolve(path);
  }

  String read(String path) {
    return Texts.read(file(path));
  }

  void write(String path, String text) {
    Texts.write(file(path), text);
  }

  void edit(String path, UnaryOperator<String> change) {
    String text = change.apply(read(path));
    assertThat(text).as(path).isNotEqualTo(read(path));
    write(path, text);
  }

  void addMember(String path, String member) {
    edit(path, text -> text.substring(0, text.lastIndexOf('}')) + "\n  " + member + "\n}\n");
  }

  /// Copies a given file to `src/main/java` and adds a member. Returns the given file's path.
  String copyGivenFile(String module, String name, String member) {
    String copy = source(module, name);
    String given = copy.replace("/main/", "/given/");
    write(copy, read(given));
    addMember(copy, member);
    return given;
  }

  /// Gives every second method of an exercise file its placeholder back.
  void unsolveHalf(String path) {
    unsolve(
        path,
        all -> IntStream.iterate(0, i -> i < all.size(), i -> i + 2).mapToObj(all::get).toList());
  }

  /// Gives the methods with these names their placeholders back.
  void unsolve(String path, String... names) {
    unsolve(path, all -> all.stream().filter(one -> List.of(names).contains(one.name())).toList());
  }

  private void unsolve(String path, UnaryOperator<List<Member>> select) {
    String starter = learner.git("show", release + ":" + path) + "\n";
    edit(path, text -> Graft.of(text, starter, select.apply(unsolved(starter))));
  }

  static List<Member> unsolved(String source) {
    return SourceMembers.of(source).stream()
        .filter(member -> source.substring(member.from(), member.to()).contains("\"exercise "))
        .toList();
  }

  Progress progress(String module) {
    return Progress.read(file(module));
  }

  /// The points of a module's results, as the clone's own release recorded them.
  int recordedPoints(String module) {
    return read(module + "/.progress/progress.txt")
        .lines()
        .mapToInt(line -> Integer.parseInt(line.split(" ", -1)[2]))
        .sum();
  }

  /// The files are committed in `retired`, and the build has the course's versions or none. Only a
  /// file of week 4's questions keeps some of the learner's code.
  void assertSetAside(Map<String, String> files) {
    assertThat(learner.git("ls-tree", "-r", "--name-only", "HEAD:retired").lines())
        .hasSameElementsAs(files.keySet());
    List<String> own =
        learner
            .git("diff", "--name-only", "--no-renames", "origin/course")
            .lines()
            .filter(path -> !path.matches(".*/Replication(Hunts|Predictions)\\.java"))
            .toList();
    files.forEach((path, text) -> {
      assertThat(file("retired/" + path)).hasContent(text);
      assertThat(own).doesNotContain(path, path.replace("/main/", "/given/"));
    });
  }

  /// The lines of an update's output that ask for the learner's attention. An old updater also
  /// reports on its merge of week 4's files and of `ReplyRounds`, which the new one then undoes.
  static Stream<String> warnings(String output) {
    String retired =
        " *! (new )?(Primary|ReplicaLink|ReplicationHunts|ReplyRounds)\\b.* (has|was) .*";
    return output.lines().filter(line -> line.contains(" ! ") && !line.matches(retired));
  }

  /// A second update finds nothing to do.
  void assertUpToDate() throws Exception {
    String before = learner.git("rev-parse", "HEAD") + learner.git("status", "--porcelain");

    assertThat(learner.succeed("./course update"))
        .contains("You have the latest version")
        .doesNotContain("retired/", " ! ");
    assertThat(learner.git("rev-parse", "HEAD") + learner.git("status", "--porcelain"))
        .isEqualTo(before);
  }

  /// Runs the release's own updater, which must reach HEAD, and returns its output.
  String update() throws Exception {
    String output = learner.succeed("./course update");

    assertThat(output).contains("Updated to the version");
    assertThat(learner.git("merge-base", "HEAD", head)).isEqualTo(head);
    return output;
  }
}
