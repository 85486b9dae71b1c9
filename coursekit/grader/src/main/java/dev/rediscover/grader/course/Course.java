package dev.rediscover.grader.course;

import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.io.FileBytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The modules of the course, as they lie on the disk.
///
/// @param root the root of the repository
/// @param modules the weeks in their order, then `exercises`, then `final`, as far as they exist
public record Course(Path root, List<CourseModule> modules) {
  private static final Pattern WEEK = Pattern.compile("week(\\d+)-.+");

  /// Reads the course under `root`: every folder `weekNN-name`, `exercises` and `final` with a pom.
  public static Course at(Path root) {
    Path top = root.toAbsolutePath().normalize();
    List<String> weeks = weekFolders(top);
    var modules = new ArrayList<CourseModule>();
    for (int i = 0; i < weeks.size(); i++) {
      int first = weekOf(weeks.get(i));
      int last = i + 1 < weeks.size() ? weekOf(weeks.get(i + 1)) - 1 : first + 1;
      modules.add(new CourseModule(top, weeks.get(i), first, last, List.copyOf(modules)));
    }
    List<CourseModule> allWeeks = List.copyOf(modules);
    if (Files.exists(top.resolve("exercises/pom.xml"))) {
      modules.add(new CourseModule(top, "exercises", 0, 0, List.of()));
    }
    if (Files.exists(top.resolve("final/pom.xml"))) {
      modules.add(new CourseModule(top, "final", 0, 0, allWeeks));
    }
    return new Course(top, List.copyOf(modules));
  }

  private static List<String> weekFolders(Path top) {
    return FileBytes.list(top).stream()
        .filter(folder -> Files.exists(folder.resolve("pom.xml")))
        .map(folder -> folder.getFileName().toString())
        .filter(name -> WEEK.matcher(name).matches())
        .toList();
  }

  private static int weekOf(String folder) {
    return Integer.parseInt(WEEK.matcher(folder).replaceFirst("$1"));
  }

  /// The same course with the system design labs, if it has them. They are proved, but neither
  /// graded nor handed out.
  public Course withDesignLabs() {
    if (!Files.exists(root.resolve(DesignTrack.MODULE).resolve("pom.xml"))) {
      return this;
    }
    List<CourseModule> server = modules.stream().filter(module -> !module.isDrills()).toList();
    var labs = new CourseModule(root, DesignTrack.MODULE, 0, 0, server);
    return new Course(root, Stream.concat(modules.stream(), Stream.of(labs)).toList());
  }

  /// The modules with exercises: all but the server.
  public List<CourseModule> taught() {
    return modules.stream().filter(module -> !module.isServer()).toList();
  }

  /// The modules with exercises, and the project track.
  public List<CourseModule> graded() {
    return Stream.concat(taught().stream(), Stream.of(CourseModule.project(root))).toList();
  }

  /// The module with this name or short name: `week01`, `week01-cache`.
  public Optional<CourseModule> find(String name) {
    return modules.stream()
        .filter(module -> module.key().equals(name) || module.name().equals(name))
        .findFirst();
  }

  /// The module that teaches this week.
  public Optional<CourseModule> teaching(int week) {
    return modules.stream()
        .filter(module -> week > 0 && module.firstWeek() <= week && week <= module.lastWeek())
        .findFirst();
  }

  /// The same course with one module to judge; the others are still there to stand on.
  ///
  /// @throws IllegalArgumentException if there is no such module
  public Course only(String name) {
    CourseModule one =
        find(name)
            .orElseThrow(() ->
                new IllegalArgumentException("no module \"" + name + "\"; there are " + names()));
    return new Course(root, List.of(one));
  }

  public int lastWeek() {
    return modules.stream().mapToInt(CourseModule::lastWeek).max().orElse(0);
  }

  private String names() {
    return String.join(", ", modules.stream().map(CourseModule::key).toList());
  }
}
