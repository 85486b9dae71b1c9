package dev.rediscover.workshop.handout;

import static dev.rediscover.workshop.handout.SolvedClone.source;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.tools.source.SourceMembers.Member;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Solved clones of releases run their own `./course update`, which takes them to HEAD.
@Timeout(1800)
class ReleasedCloneTest {
  /// Release 1.2.0, whose exercises 3.1, 3.2 and 7.x have been replaced.
  private static final String OLD = "5f4f62519a600a747c8ee08ad11740e4fb9ee687";

  private static final String WEEK_1 = "week01-cache";
  private static final String WEEK_3 = "week03-replication";
  private static final String WEEK_7 = "week07-raft";
  private static final String MACHINE = source(WEEK_7, "consensus/StoreStateMachine");
  private static final String HUNTS = source(WEEK_3, "hunt/ReplicationHunts");
  private static final Pattern PLACEHOLDER = Pattern.compile("\"exercise ([\\w.-]+):");

  @TempDir private Path folder;

  /// The grader receives such files from a student who has not updated.
  @Test
  void solvedFilesOfTheLastRelease_passWithoutBeingUpdated() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.LAST);
    TestShell learner = clone.learner();
    String solved = learner.git("rev-parse", "HEAD");
    learner.git("fetch", "--quiet");
    learner.git("reset", "--quiet", "--hard", "origin/course");
    List<String> modules =
        Course.at(learner.folder()).taught().stream().map(CourseModule::name).toList();
    modules.forEach(module -> learner.git("checkout", solved, "--", module + "/src/main/java"));
    ReleasedWork.REPLACED.forEach(path -> learner.git("restore", "-SW", "-s", "HEAD", "--", path));

    for (String module : modules) {
      assertPass(clone, module, ReleasedWork.solvedWithoutUpdate(module));
    }
    checkMissingResultsAreRebuilt(clone);
  }

  @Test
  void solvedWeek4_isSetAside_andLosesNoPassAndNoPoint() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.LAST);
    TestShell learner = clone.learner();
    Map<String, String> retired = FormerWeek4.addWork(clone);
    learner.succeed("./course test week4");
    int points = clone.recordedPoints(WEEK_3);

    String output = clone.update();

    assertThat(output).contains("committed in retired/").doesNotContain("does not compile");
    clone.assertSetAside(retired);
    String[] replaced = {"4.2", "4.3", "4.5", "4.6", "4.7", "4.8", "4.9", "4.31", "4.32"};
    FormerWeek4.assertPassesKept(clone, points, replaced);
    assertThat(SolvedClone.unsolved(clone.read(HUNTS)).stream().map(Member::name))
        .containsExactly("comeback", "lacking");
    clone.assertUpToDate();
    // Week 4's new starters are now below the later weeks.
    for (String module : List.of(WEEK_3, "week05-sharding", WEEK_7)) {
      assertPass(clone, module, ReleasedWork.solved(clone.release(), module));
    }
    assertThat(clone.progress(WEEK_3).retired()).containsOnlyKeys(replaced);
    assertThat(learner.succeed("./course board week4")).contains("[ ] 4.2 ", "[x] 4.33 ");
  }

  /// The learner has answered as the pages ask, and has only begun the replica and the primary.
  @Test
  void halfSolvedWeek4_keepsItsAnswers() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.LAST);
    TestShell learner = clone.learner();
    String primary = source(WEEK_3, "replication/Primary");
    String link = source(WEEK_3, "replication/ReplicaLink");
    String predictions = source(WEEK_3, "prediction/ReplicationPredictions");
    ReleasedWork.REPLACED.stream()
        .filter(path -> !List.of(primary, HUNTS).contains(path))
        .forEach(path -> learner.git("checkout", clone.release(), "--", path));
    clone.unsolveHalf(primary);
    clone.unsolve(HUNTS, "comeback");
    clone.edit(predictions, text -> text.replaceFirst("throw new [^;]*;", "return \"no\";"));
    String answers = clone.read(predictions);
    var retired = Map.of(primary, clone.read(primary), HUNTS, clone.read(HUNTS));
    learner.succeed("./course test 4.1 4.32 4.33");
    int points = clone.recordedPoints(WEEK_3);

    assertThat(SolvedClone.warnings(clone.update())).isEmpty();

    clone.assertSetAside(retired);
    assertThat(clone.read(predictions)).isEqualTo(answers);
    assertThat(learner.git("diff", "origin/course", "--", link)).isEmpty();
    Progress progress = clone.progress(WEEK_3);
    assertThat(List.of("4.1", "4.33")).allMatch(progress::isDone);
    assertThat(progress.retired()).containsOnlyKeys("4.32");
    assertThat(progress.points()).isEqualTo(points);
    clone.assertUpToDate();
  }

  @Test
  void untouchedClone_becomesTheCourse() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.LAST);
    clone.learner().git("reset", "--quiet", "--hard", clone.release());

    assertThat(clone.update()).doesNotContain("retired/", " ! ");

    assertThat(clone.learner().git("diff", "--name-only", "origin/course")).isEmpty();
    clone.assertUpToDate();
  }

  /// As on a second computer, but for two exercises only, one of which is now wrong.
  private static void checkMissingResultsAreRebuilt(SolvedClone clone) throws Exception {
    Path results = Progress.file(clone.file(WEEK_1), Map.of());
    Files.writeString(results, Files.readString(results).replaceAll("(?m)^1\\.[03] .*\\R", ""));
    clone.edit(source(WEEK_1, "store/FirstStore"), text -> text.replace(".put(", ".putIfAbsent("));

    assertThat(clone.learner().succeed("./course board week1"))
        .contains("no recorded result: 1.0, 1.3", "[ ] 1.0 ", "[x] 1.3 ");
  }

  /// Up to 1.8.0, a file in `src/main/java` could replace the given file of the same name.
  @Test
  void cloneOf180_keepsItsCode_andMergesItsCopiesOfGivenFiles() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.V1_8);
    // The course has since removed this private method of the starter.
    clone.addMember(source(WEEK_1, "store/Keyspace"), "void own(Slice key) { insert(key, key); }");
    var work = new MixedWork(clone);
    // The course has changed both files since, and has deleted the superclass of the second.
    List<String> given =
        List.of(
            clone.copyGivenFile(WEEK_1, "store/KeyspaceBase", "int mine;"),
            clone.copyGivenFile("week02-ttl-lru", "resp/RespWriterBase", "int mine;"));

    String output = clone.update();

    // The learner has reindented this given method. The other notes are about the copies.
    assertThat(SolvedClone.warnings(output))
        .filteredOn(line -> !line.matches(".*(Base.java replaces|Merged member by member).*"))
        .allMatch(line -> line.matches(" *! RespWriter\\.crlf has .*"));
    work.assertKept();
    for (String path : given) {
      assertThat(clone.file(path.replace("/given/", "/main/"))).doesNotExist();
      assertThat(clone.learner().git("diff", "--unified=0", "origin/course", "--", path))
          .contains("+  int mine;")
          .doesNotContainPattern("(?m)^- ");
    }
  }

  /// Runs only the exercises whose files the update has changed.
  @Test
  void cloneOf180_passesItsMergedFiles_andSetsRetiredWorkAside() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.V1_8);
    TestShell learner = clone.learner();
    var work = new MixedWork(clone);
    var retired = new TreeMap<String, String>();
    String solutions = "coursekit/retired/week*/src/solution/*";
    for (String path : learner.git("ls-files", solutions).lines().toList()) {
      String own = path.replaceAll("^coursekit/retired/|\\.txt$", "");
      retired.put(own.replace("/solution/", "/main/"), clone.read(path));
    }
    // The learner has done the new 3.1, and has copied one of its given files to edit it.
    retired
        .keySet()
        .removeIf(path -> path.matches(".*/(AppendLog|CommitQueue|DiskWork|LogFile).*"));
    retired.forEach(clone::write);
    String given = clone.copyGivenFile(WEEK_3, "persistence/CommitQueue", "int mine;");
    learner.git("checkout", ReleasedWork.V1_8, "--", source(WEEK_7, "raftnode/*"));
    retired.putAll(FormerWeek8.addWork(clone));
    ReleasedWork.REPLACED.forEach(path -> retired.put(path, clone.read(path)));
    learner.succeed("./course test 4.21 4.22 7.0 " + FormerWeek8.TESTED);
    int points = clone.recordedPoints(WEEK_7);

    String output = clone.update();

    assertThat(output).contains("committed in retired/").doesNotContain("does not compile");
    assertThat(retired).hasSize(30);
    clone.assertSetAside(retired);
    assertThat(clone.file(given)).content().contains("int mine;");
    FormerWeek8.assertPassesKept(clone.progress(WEEK_7), points);
    assertThat(learner.git("diff", "--name-only", "origin/course", "--", "final", "solutions"))
        .isEmpty();
    work.finish();
    String before = learner.git("rev-list", "-1", "--merges", "HEAD") + "^1";
    for (CourseModule module : Course.at(learner.folder()).taught()) {
      Stream<String> merged =
          learner
              .git(
                  "diff",
                  "--name-only",
                  "--no-renames",
                  "--diff-filter=M",
                  before,
                  "--",
                  module.name() + "/src/main")
              .lines()
              .filter(path -> !path.contains("/raftnode/"))
              .map(path -> learner.git("show", ReleasedWork.V1_8 + ":" + path))
              .flatMap(starter -> PLACEHOLDER.matcher(starter).results())
              .map(placeholder -> placeholder.group(1));
      List<String> ids = ReleasedWork.today(clone.release(), merged);
      if (!ids.isEmpty()) {
        assertPass(clone, module.name(), ids);
      }
    }
    Progress progress = clone.progress(WEEK_7);
    assertThat(List.of("8.0", "8.1", "8.2", "8.8", "8.9")).allMatch(progress::isDone);
    assertThat(progress.retired()).containsOnlyKeys("7.0", "8.3", "8.5", "8.8");
    assertThat(progress.points()).isGreaterThan(points);
  }

  @Test
  void storeInAnotherStyle_carriesOver() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.V1_8);
    clone.write(
        MACHINE, Texts.read(Path.of("src/test/resources/released/1.8.0/StoreStateMachine.txt")));

    assertThat(clone.update()).doesNotContain("! Store");

    assertPass(clone, WEEK_7, List.of("8.1", "8.2"));
  }

  @Test
  void halfFinishedStore_carriesOver_andWaitsForTheRightExercise() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.V1_8);
    clone.unsolve(MACHINE, "takeSnapshot", "pause", "reinitialize");
    String begun = "long index = getLastAppliedTermIndex().getIndex();";
    clone.edit(
        MACHINE,
        text -> text.replaceFirst("(takeSnapshot\\(\\) .*)\n +", "$1\n    " + begun + "\n      "));

    assertThat(clone.update()).doesNotContain("! Store");

    assertThat(clone.read(MACHINE)).contains(begun).doesNotContain("exercise 8.8");
    assertPass(clone, WEEK_7, List.of("8.1"));
    assertThat(clone.learner().run("./course test 8.2").output())
        .contains("takeSnapshot")
        .doesNotContain("waits for");
  }

  @Test
  void cloneOf180_keepsItsPasses() throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.V1_8);
    String test = "mvn -B test -pl week01-cache -Dexercise=";
    clone.learner().succeed(test + "1.0");
    Map<String, String> fingerprints = fingerprints(clone);

    clone.update();

    assertThat(fingerprints(clone)).as("no pass becomes stale").containsAllEntriesOf(fingerprints);
    clone.learner().succeed(test + "1.1");
    assertThat(List.of("1.0", "1.1")).allMatch(clone.progress(WEEK_1)::isDone);
  }

  /// The fingerprint that a pass would get, for each exercise and drill that has kept its ID. The
  /// reference computes two predictions with removed classes, and those carry over only with a
  /// pass.
  private static Map<String, String> fingerprints(SolvedClone clone) {
    var fingerprints = new TreeMap<String, String>();
    for (CourseModule module : Course.at(clone.learner().folder()).taught()) {
      ExerciseSources code = ExerciseSources.of(module.home());
      ReleasedWork.solved(clone.release(), module.name()).stream()
          .filter(id -> !id.matches("8\\.[1-9]|4\\.2[12]"))
          .forEach(id -> fingerprints.put(id, code.fingerprint(id, "")));
    }
    return fingerprints;
  }

  @Test
  void cloneWithRetiredExercises_losesNoFileAndNoPass_andBuilds() throws Exception {
    var clone = new SolvedClone(folder, OLD);
    TestShell learner = clone.learner();
    clone.unsolveHalf(source(WEEK_7, "raft/RaftLog"));
    clone.write(
        source(WEEK_7, "raft/OwnTest").replace("/main/", "/test/"),
        "package dev.rediscover.raft;\n\nclass OwnTest {\n  RaftNode node;\n}\n");
    // These files have moved to src/given, and the course has changed Records.
    clone.addMember(source(WEEK_1, "bytes/Slice"), "public static int mine;");
    String records = source(WEEK_1, "store/Records");
    clone.addMember(records, "public static int mine;");
    clone.edit(records, text -> text.replace("set(handle, 0, 0);", "set(handle, 0, 0); mine++;"));
    clone.write(
        source(WEEK_1, "bytes/Own"),
        """
        package dev.rediscover.bytes;

        class Own {
          int sum = Slice.mine + dev.rediscover.store.Records.mine;
        }
        """);
    learner.commitAll("My work");
    var written = new TreeMap<String, String>();
    learner.git("diff", "--name-only", OLD).lines().forEach(p -> written.put(p, clone.read(p)));
    learner.succeed("./course test 1.0 3.1 4.3 4.21 4.33 7.0 7.21");
    var passes = new TreeMap<String, List<String>>();
    for (String module : List.of(WEEK_1, WEEK_3, WEEK_7)) {
      passes.put(module, clone.read(module + "/target/progress.txt").lines().toList());
    }

    clone.update();
    String output = learner.succeed("./course test --layers mine 2.0 3.0 5.0 8.0 skip-list");

    assertThat(output)
        .contains("committed in retired/", "! Records.allocate was changed by both")
        .doesNotContain("does not compile");
    var retired = new TreeMap<>(written);
    String replaced =
        ".*/(raft/.*|Raft(Hunts|Predictions)|AppendLog|CommitQueue|DiskWork|Log(File|Reader|Scan)"
            + "|SnapshotFrame)";
    List<String> later =
        Stream.concat(FormerWeek8.replaced(), ReleasedWork.REPLACED.stream()).toList();
    retired.keySet().removeIf(path -> !path.matches(replaced + "\\.java") && !later.contains(path));
    assertThat(retired).hasSize(31);
    clone.assertSetAside(retired);
    written.keySet().removeAll(retired.keySet());
    assertThat(written.keySet())
        .allMatch(path ->
            Files.exists(clone.file(path))
                || clone.read(path.replace("/main/", "/given/")).contains("static int mine;"));
    assertThat(learner.git("status", "--porcelain")).isEmpty();
    passes.forEach((module, lines) -> {
      Progress progress = clone.progress(module);
      // Steps earn no points, and a new exercise has other steps than the retired one.
      List<String[]> results =
          lines.stream()
              .map(line -> line.split(" ", -1))
              .filter(words -> !ExerciseId.isStep(words[0]))
              .toList();
      assertThat(results)
          .isNotEmpty()
          .allMatch(words -> progress.isDone(words[0]) || progress.retired().containsKey(words[0]));
      assertThat(progress.points())
          .isGreaterThanOrEqualTo(
              results.stream().mapToInt(words -> Integer.parseInt(words[2])).sum());
    });
  }

  private static void assertPass(SolvedClone clone, String module, List<String> ids)
      throws Exception {
    clone.learner().succeed("./course test --layers mine " + String.join(" ", ids));
    assertThat(ids).isNotEmpty().allMatch(clone.progress(module)::isDone);
  }
}
