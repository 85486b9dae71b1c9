package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.lessons.source.Graft;
import dev.rediscover.lessons.source.MemoryCompiler;
import dev.rediscover.lessons.source.SourceMembers;
import dev.rediscover.lessons.source.SourceMembers.Member;
import dev.rediscover.lessons.worker.JobResult;
import dev.rediscover.lessons.worker.TestResult.Verdict;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.proof.Workbench;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Work on a starter `X` whose given code has since moved to `XBase` still passes its tests.
///
/// Each release's own updater merges a small repository that holds only these starters, with one
/// module for each state of the learner's work.
@Timeout(1800)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SplitStarterTest {
  private static final String TOOLS = "coursekit/lessons/src/main/java";
  private static final String MAIN = "/src/main/java/";
  private static final String NEVER_UPDATED = "never updated";

  /// The files of exercises 4.8 and 4.9, which use members of the split starters.
  private static final Set<String> PROTOCOLS =
      Set.of(
          "dev/rediscover/replication/PrimaryProtocol.java",
          "dev/rediscover/replication/ReplicaProtocol.java");

  private final Course course = Course.at(CourseCopy.ORIGINAL);
  private final TestShell history = new TestShell(CourseCopy.ORIGINAL);
  private final Workbench bench = new Workbench(course, 1, 120);
  private final MemoryCompiler compiler = new MemoryCompiler();

  /// Several releases have the same files, which need only one run.
  private final Set<Map<String, String>> passed = new HashSet<>();

  private enum Work {
    SOLVED,
    EVEN_METHODS,
    ODD_METHODS,
    /// The updater keeps all given methods of such a file, because they differ from the starter's.
    REINDENTED
  }

  private record Released(CourseModule week, String path, String starter, String solution) {
    String written(Work work) {
      return switch (work) {
        case SOLVED -> solution;
        case EVEN_METHODS -> withEverySecondGap(1);
        case ODD_METHODS -> withEverySecondGap(0);
        case REINDENTED -> solution.replaceAll("(?m)^ +", "$0$0");
      };
    }

    private String withEverySecondGap(int first) {
      List<Member> all = gaps(starter);
      var indexes = IntStream.iterate(first, i -> i < all.size(), i -> i + 2);
      return Graft.of(solution, starter, indexes.mapToObj(all::get).toList());
    }

    /// Fills the gaps that remain after the update, of which only those of later exercises are new.
    String finished(Work work, Path clone, Set<String> later) {
      String updated = Texts.read(in(clone, work));
      var open = new ArrayList<>(gaps(updated));
      later.forEach(id -> open.removeAll(gaps(updated, "\"exercise " + id + ":")));
      List<Member> before = gaps(written(work));
      assertThat(open).allMatch(gap -> before.stream().anyMatch(gap::isSame));
      List<Member> missing =
          SourceMembers.of(solution).stream()
              .filter(m -> open.stream().anyMatch(m::isSame))
              .toList();
      return Graft.of(updated, solution, missing);
    }

    Path in(Path repository, Work work) {
      return repository.resolve("week01-" + work + MAIN + path);
    }
  }

  @AfterAll
  void stopWorkers() {
    bench.close();
  }

  static List<Release> releases() {
    return ReleasedWork.toTest("1");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void releasedWork_passesWithAndWithoutTheUpdate(Release tested, @TempDir Path folder)
      throws Exception {
    String release = tested.commit();
    // Reindented files of 1.0 and 1.1 already clash with the base classes of 1.2.
    boolean mayReindent = ReleasedWork.isAtLeast(tested, "1.2.0");
    TestShell.require("git");
    assumeTrue(exists(release), "the history is missing");
    List<Released> files = splitStarters(release);
    assertThat(files).anyMatch(file -> file.path().endsWith("/Dict.java"));

    Path clone = update(release, files, folder);

    for (CourseModule week : files.stream().map(Released::week).distinct().toList()) {
      List<Released> ofWeek = files.stream().filter(file -> file.week().equals(week)).toList();
      var sources = new TreeMap<String, String>();
      ofWeek.forEach(file -> sources.put(file.path(), file.solution()));
      // Where the release had no protocol files, the learner gets their starters.
      var later = new HashSet<String>();
      for (var starter : bench.tree(week).starterTexts().entrySet()) {
        String path = starter.getKey();
        if (PROTOCOLS.contains(path) && sources.putIfAbsent(path, starter.getValue()) == null) {
          later.addAll(exercises(week, path));
        }
      }
      checkPasses(week, NEVER_UPDATED, sources, later);
      for (Work work : Work.values()) {
        if (work != Work.REINDENTED || mayReindent) {
          ofWeek.forEach(file -> sources.put(file.path(), Texts.read(file.in(clone, work))));
          assertThat(compiler.compile(sources, MemoryCompiler.ownClasspath()).error())
              .as(work + ", directly after the update")
              .isEmpty();
          ofWeek.forEach(file -> sources.put(file.path(), file.finished(work, clone, later)));
          checkPasses(week, work.name(), sources, later);
        }
      }
    }
  }

  private boolean exists(String gitObject) throws Exception {
    return history.run("git cat-file -e " + gitObject).status() == 0;
  }

  private List<Released> splitStarters(String release) throws Exception {
    var files = new ArrayList<Released>();
    for (CourseModule week : course.taught().subList(0, 5)) {
      Set<String> paths = week.solutionSources().keySet();
      for (String path : paths) {
        String file = week.folderName() + MAIN + path;
        if (paths.contains(path.replace(".java", "Base.java"))
            || (PROTOCOLS.contains(path) && exists(release + ":" + file))) {
          String starter = history.git("show", release + ":" + file) + "\n";
          String marked = history.git("show", release + ":solutions/" + file) + "\n";
          String solution = marked.replaceAll("(?m)^ *// (exercise|solution) \\d.*\n", "");
          files.add(new Released(week, path, starter, solution));
        }
      }
    }
    return files;
  }

  /// Returns the learner's clone after the update.
  private Path update(String release, List<Released> files, Path folder) throws Exception {
    var shell = new TestShell(folder);
    var origin = new TestShell(folder.resolve("origin"));
    Path clone = folder.resolve("learner");
    shell.git("init", "--quiet", "--initial-branch=main", "origin");
    for (Work work : Work.values()) {
      files.forEach(file -> Texts.write(file.in(origin.folder(), work), file.starter()));
    }
    origin.commitAll("Release");
    shell.git("clone", "--quiet", "origin", "learner");
    for (Released file : files) {
      Path current = course.root().resolve(file.week().folderName() + MAIN + file.path());
      for (Work work : Work.values()) {
        Texts.write(file.in(clone, work), file.written(work));
        Texts.write(file.in(origin.folder(), work), Files.readString(current));
      }
    }
    // The starters of the newest release may be the current ones.
    origin.git("commit", "--quiet", "--all", "--allow-empty", "--message", "Split the starters");
    new TestShell(clone).commitAll("My work");
    history.git("archive", "--output", folder.resolve("tools.tar").toString(), release, TOOLS);
    shell.succeed(
        "tar xf tools.tar; \"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 "
            + TOOLS
            + "/dev/rediscover/lessons/desk/Update.java learner");
    for (Released file : files) {
      if (!PROTOCOLS.contains(file.path())) {
        assertThat(file.in(clone, Work.SOLVED))
            .content()
            .containsPattern("(extends|implements) \\w+Base\\b");
      }
    }
    return clone;
  }

  private Set<String> exercises(CourseModule week, String path) {
    return Set.copyOf(bench.tree(week).sources().get("java/" + path).exercises());
  }

  /// @param later the exercises that the release did not have
  private void checkPasses(
      CourseModule week, String state, Map<String, String> own, Set<String> later) {
    if (passed.contains(own)) {
      return;
    }
    var ids = new HashSet<String>();
    own.keySet().forEach(path -> ids.addAll(exercises(week, path)));
    ids.removeAll(later);
    List<String> tests =
        bench.tests(week).stream()
            .filter(test -> ids.contains(test.exercise()))
            .map(test -> test.test())
            // ReleasedCloneTest runs these slow tests on the solved files.
            .filter(name -> !name.matches(".*(Properties|ModelCheckTest|CheckThenActTest)#.*"))
            .filter(name -> !name.contains("ReplicationSimulationTest#"))
            // Only here must the reference's timers link with the classes of a release.
            .filter(name -> !name.contains("ResyncSimulationTest#") || state.equals(NEVER_UPDATED))
            .toList();
    var sources = new TreeMap<>(Texts.read(week.solutionSources()));
    sources.putAll(own);

    JobResult result =
        bench.run(List.of(bench.job(week).withSources(state, sources).withTests(tests))).getFirst();

    assertThat(result.compileError()).as(state).isEmpty();
    assertThat(result.tests())
        .as(state)
        .hasSameSizeAs(tests)
        .filteredOn(test -> test.verdict() != Verdict.PASSED && test.verdict() != Verdict.SKIPPED)
        .isEmpty();
    passed.add(Map.copyOf(own));
  }

  private static List<Member> gaps(String source) {
    return gaps(source, "\"exercise ");
  }

  private static List<Member> gaps(String source, String placeholder) {
    return SourceMembers.of(source).stream()
        .filter(member -> source.substring(member.from(), member.to()).contains(placeholder))
        .toList();
  }
}
