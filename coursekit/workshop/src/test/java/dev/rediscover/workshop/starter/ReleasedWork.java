package dev.rediscover.workshop.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import dev.rediscover.workshop.handout.TestShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The work of a student who solved a release with its reference solutions, from the history.
public final class ReleasedWork {
  /// An exercise or drill, with the points that its tests state.
  public record Solved(String module, String id, int points) {}

  private static final TestShell HISTORY = new TestShell(Repository.root());

  private ReleasedWork() {}

  /// The finished releases, oldest first.
  public static List<Release> releases() {
    return CheckHistory.COURSE.releases().stream().filter(one -> !one.commit().isEmpty()).toList();
  }

  public static Release release(String version) {
    assertThat(releases()).map(Release::version).contains(version);
    return CheckHistory.COURSE.find(version).orElseThrow();
  }

  /// The oldest release that a test supports, and the newest. `.ci/soak` selects each of the others
  /// with `-Donly.release=VERSION`.
  public static List<Release> toTest(String oldest) {
    String only = System.getProperty("only.release");
    return (only == null
            ? Stream.of(release(oldest), releases().getLast())
            : Stream.of(release(only)))
        .filter(one -> isAtLeast(one, oldest))
        .toList();
  }

  public static boolean isAtLeast(Release release, String version) {
    return CheckHistory.OLDEST_FIRST.compare(release.version(), version) >= 0;
  }

  /// The release's exercises and drills, optional ones included.
  public static List<Solved> exercises(Release release) {
    var byId = new TreeMap<String, Solved>();
    String marks =
        HISTORY.git(
            "grep", "@Exercise(", release.commit(), "--", "week*/src/test/*", "exercises/src/test");
    // Each line starts with the commit, a colon and the path.
    marks
        .lines()
        .collect(Collectors.groupingBy(line -> line.split("[:/]", 3)[1]))
        .forEach((module, lines) ->
            PointLists.pointsInTests(lines)
                .forEach((id, points) -> byId.put(id, new Solved(module, id, points))));
    return List.copyOf(byId.values());
  }

  /// Writes the module's solved `src` folder into the folder of a student who never updated.
  public static void write(Release release, String module, Path student) throws Exception {
    Path tar = Files.createDirectories(student).resolve("work.tar");
    String solution = "solutions/" + module + "/src/main";
    HISTORY.git("archive", "--output", tar.toString(), release.commit(), module + "/src", solution);
    new TestShell(student).succeed("tar xf work.tar && rm work.tar");
    solve(student, module);
    TemporaryFiles.delete(student.resolve("solutions"));
  }

  /// Solves every week and drill in a clone of a release, in one commit.
  public static void commitSolutions(TestShell clone) {
    Course.at(clone.folder()).taught().forEach(module -> solve(clone.folder(), module.name()));
    clone.commitAll("Solve every exercise");
  }

  private static void solve(Path root, String module) {
    String main = module + "/src/main";
    CourseModule.files(root.resolve(main))
        .forEach((path, file) -> {
          Path solution = root.resolve("solutions/" + main).resolve(path);
          if (path.endsWith(".java") && Files.exists(solution)) {
            Texts.write(
                file,
                Texts.read(solution)
                    .replaceAll("(?m)^ *// (exercise|solution) \\S+ (begin|end).*\n", ""));
          }
        });
  }
}
