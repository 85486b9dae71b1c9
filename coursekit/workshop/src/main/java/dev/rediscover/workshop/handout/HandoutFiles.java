package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.lessons.project.OptionalStages;
import dev.rediscover.workshop.hunt.Hunts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Collects the files of a handout. This is an allow-list: a file of the course that no rule here
/// names stays out.
@NullMarked
final class HandoutFiles {
  /// Single files that are copied, separated by whitespace.
  private static final String FILES =
      """
      .editorconfig .gitignore AGENTS.md GLOSSARY.md LICENSE START-HERE.md
      compare course course.cmd serve serve.cmd
      coursekit/Doctor.java coursekit/testkit/no-tests.txt
      final/jvm-flags
      book/README.md book/package.json book/package-lock.json book/read.js
      book/demos/README.md final/src/test/page/fake-cluster.js
      vibing-history/action-history.md vibing-history/collaboration-strategy.md
      vibing-history/context-history.md vibing-history/design-mode.md
      vibing-history/explain-this-line.md
      docs/learner-tools.md docs/syllabus.md
      """;

  /// The manual of the server, which arrives with it.
  private static final String MANUAL =
      """
      docs/cluster.md docs/commands.md docs/compatibility.md docs/configuration.md
      docs/java-client.md docs/limits.md docs/memory.md docs/monitoring.md docs/performance.md
      docs/persistence.md docs/raft.md docs/raft-clients.md docs/raft-operations.md
      docs/replication.md docs/scripting.md docs/security.md docs/settings.md
      """;

  /// Folders that are copied, with a pattern for the paths in each.
  private static final Map<String, String> FOLDERS =
      Map.of(
          ".devcontainer", "Dockerfile|devcontainer\\.json",
          ".mvn", "[\\w-]+\\.config",
          "coursekit/launcher", "[\\w-]+\\.(args|sh|cmd|java|txt)",
          "book/.vitepress", "(theme/)?[\\w-]+\\.(js|vue|css)",
          "book/build", "[\\w-]+\\.(js|css)",
          "book/demos", "[\\w-]+\\.(js|css|html)",
          "final/src/main/resources/page", "[\\w/.-]+\\.(html|js|css|svg|txt)",
          "docs/images", "[\\w-]+\\.(svg|jpg|png)");

  /// The modules that keep their main sources.
  private static final List<String> TOOLS =
      List.of(
          "coursekit/verdict",
          "coursekit/starter-parent",
          "coursekit/testkit",
          "coursekit/lessons",
          SharedRaft.MODULE,
          "coursekit/simulator");

  /// The modules that `./serve` needs. They and their dependencies are included compiled.
  private static final List<String> SERVER = List.of("final", "benchmark");

  /// The modules that the last release adds, besides the references of the weeks.
  private static final List<String> LAST =
      List.of(
          "solutions/exercises",
          "solutions/project",
          DesignTrack.MODULE,
          "solutions/system-design");

  /// The files of a module that is included with its source. None of them is hidden or compiled.
  private static final String SOURCE_FILES =
      "pom\\.xml|[\\w-]+\\.md"
          + "|(src|images|proof|python|starter)/(?!__pycache__)([\\w-]+/)*\\w[\\w.-]*";

  private static final String MODULE_FILES = "pom\\.xml|README\\.md|images/[\\w-]+\\.svg";
  private static final String WEEK_PAGES =
      "(README|plan|wrap-up|further|protocol|(given|own)-host|p?\\d\\.\\d+-[\\w-]+)\\.md";
  private static final String PROJECT_STARTER =
      "resources/simplelogger\\.properties|java/dev/rediscover/project/(Main|raft/Raft)\\.java";

  private static final String TEMPLATES = "coursekit/workshop/src/main/resources/handout/";
  private static final Pattern TESTED =
      Pattern.compile("@Exercise\\((?:value = )?\"(p?(\\d)\\.\\d+)");

  private final Course course;
  private final HandoutSettings settings;
  private final NavigableMap<String, byte[]> files = new TreeMap<>();

  private HandoutFiles(Course course, HandoutSettings settings) {
    this.course = course;
    this.settings = settings;
  }

  /// The contents of all files by path. The course must have been compiled.
  ///
  /// @param points the content of the class's [ClassPoints#FILE]
  static Map<String, byte[]> of(Course course, HandoutSettings settings, String points) {
    var handout = new HandoutFiles(course, settings);
    handout.collect();
    handout.put(ClassPoints.FILE, points);
    handout.editPages(ClassPoints.parse(points));
    return handout.files;
  }

  /// Whether a path belongs to the server's manual or to the system design track.
  static boolean isManualOrDesign(String path) {
    return pathsIn(MANUAL).contains(path) || path.startsWith(DesignTrack.MODULE + "/");
  }

  private static List<String> pathsIn(String list) {
    return List.of(list.strip().split("\\s+", -1));
  }

  private void collect() {
    pathsIn(FILES + (settings.hasServer() ? MANUAL : ""))
        .forEach(path -> copy(course.root().resolve(path)));
    FOLDERS.forEach((folder, pattern) -> copy(course.root().resolve(folder), pattern));
    for (String tool : TOOLS) {
      copy(course.root().resolve(tool).resolve("pom.xml"));
      copy(course.root().resolve(tool).resolve("src/main"), ".*");
    }
    // ./course prepare runs this test.
    copy(course.root().resolve("coursekit/verdict/src/test"), ".*");
    var modules = new ArrayList<String>(settings.hasServer() ? SERVER : List.of());
    var unreleased = new ArrayList<CourseModule>();
    for (CourseModule module : course.taught()) {
      if (module.firstWeek() <= settings.week()) {
        addExercises(module);
        modules.add(module.name());
        if (!module.isDrills()) {
          addQuizAndReference(module);
        }
      } else {
        unreleased.add(module);
        files.remove(pathOf(module.testList()));
        files.remove(pathOf(Hunts.of(module).file()));
      }
    }
    addProject(CourseModule.project(course.root()));
    modules.add(ProjectTrack.MODULE);
    modules.addAll(TOOLS);
    if (settings.hasSource()) {
      LAST.forEach(module -> copy(course.root().resolve(module), SOURCE_FILES));
      modules.addAll(LAST);
    }

    ReactorPom pom = ReactorPom.read(course.root());
    Set<String> included = pom.withDependencies(modules);
    included.stream().filter(each -> !files.containsKey(each + "/pom.xml")).forEach(this::addJar);
    put("pom.xml", pom.forHandout(included, unreleased, template("profile.xml")));
    copy(course.root().resolve(HandoutQuiz.SOURCES), "\\D+\\.java");
    addRepositoryFiles();
  }

  /// The bug hunts' archive holds the solved classes, and the quiz's generators run them, so both
  /// arrive with the reference.
  private void addQuizAndReference(CourseModule module) {
    if (settings.hasReference(module)) {
      int last = Math.min(module.lastWeek(), settings.week());
      copy(course.root().resolve(HandoutQuiz.SOURCES), "\\D+[1-" + last + "]\\.java");
    } else {
      files.remove(pathOf(Hunts.of(module).file()));
      files.putAll(HandoutQuiz.questions(module, settings.week()));
    }
    if (settings.hasSource()) {
      copy(module.solutionHome(), SOURCE_FILES);
    }
  }

  /// The starters are generated, because the instructor may have solved those in the course's copy.
  private void addExercises(CourseModule module) {
    StarterTree tree = StarterTree.of(module);
    if (!tree.problems().isEmpty()) {
      throw new IllegalArgumentException(tree.problems().getFirst().toString());
    }
    tree.filesIn(module).forEach((file, bytes) -> files.put(pathOf(file), bytes));
    String outlines = pathOf(module.solutionHome()) + "/" + HandoutLayout.OUTLINES + "/";
    tree.sources()
        .forEach((path, source) -> {
          if (!source.exercises().isEmpty() && !settings.hasSource()) {
            put(outlines + path + HandoutLayout.OUTLINE_SUFFIX, Outline.of(source));
          }
        });
    if (module.isDrills()) {
      tree.exercises().keySet().forEach(id -> copy(module.drill(id)));
      copy(module.home().resolve("system-design.md"));
    }
    addPagesAndTests(module);
  }

  /// This starter is not generated, so it must be as the course ships it.
  private void addProject(CourseModule project) {
    Path code = project.starterMain().resolve("java/dev/rediscover/project");
    if (!Texts.read(code.resolve("Main.java")).contains("This server does not listen yet.")
        || !Texts.read(code.resolve("raft/Raft.java")).contains("RaftInput input) {}")) {
      throw new IllegalArgumentException(
          pathOf(project.starterMain()) + " contains work on the project: restore the starter");
    }
    copy(project.starterMain(), PROJECT_STARTER);
    copy(project.home().resolve("final-projects.md"));
    if (settings.week() >= OptionalStages.BASE_WEEK) {
      copy(project.home().resolve(OptionalStages.FOLDER), WEEK_PAGES);
    }
    addPagesAndTests(project);
  }

  private void addPagesAndTests(CourseModule module) {
    copy(module.home(), MODULE_FILES);
    for (int week = 1; week <= settings.week(); week++) {
      copy(module.weekFolder(week), WEEK_PAGES);
    }
    module
        .pages()
        .forEach((id, page) -> {
          if (isWithheldHunt(id, module)) {
            files.remove(pathOf(page));
          }
        });
    CourseModule.files(module.home().resolve("src/test"))
        .forEach((path, file) -> {
          boolean isTest = path.endsWith(".java") && isReleased(Texts.read(file), module);
          if (isTest || path.startsWith("resources/META-INF/services/")) {
            copy(file);
          }
        });
    // The board would report a test that is listed but not released as deleted.
    put(
        pathOf(module.testList()),
        Texts.read(module.testList())
            .lines()
            .filter(line ->
                files.containsKey(
                    pathOf(module.home().resolve(line.split("  ", 2)[1]).normalize())))
            .collect(Collectors.joining("\n", "", "\n")));
  }

  private boolean isReleased(String test, CourseModule module) {
    List<MatchResult> ids = TESTED.matcher(test).results().toList();
    return ids.isEmpty() || ids.stream().anyMatch(id -> isReleased(id, module));
  }

  private boolean isReleased(MatchResult id, CourseModule module) {
    int week = Integer.parseInt(id.group(2));
    return (week == OptionalStages.NUMBER ? OptionalStages.BASE_WEEK : week) <= settings.week()
        && !isWithheldHunt(id.group(1), module);
  }

  private boolean isWithheldHunt(String id, CourseModule module) {
    return ExerciseId.isHunt(id) && !settings.hasReference(module);
  }

  private void addJar(String module) {
    Path home = course.root().resolve(module);
    copy(home.resolve("pom.xml"));
    Optional<CourseModule> week =
        course.taught().stream().filter(each -> each.solutionHome().equals(home)).findFirst();
    String jar = module + "/" + HandoutLayout.COMPILED;
    if (week.isEmpty()) {
      files.put(jar, CompiledJar.of(home));
    } else if (settings.hasReference(week.get())) {
      files.put(jar, CompiledJar.of(week.get()));
    } else {
      files.put(jar, CompiledJar.ofStarter(week.get()));
      put(
          module + "/" + HandoutLayout.STAND_IN,
          "compiled.jar holds the starter, because these exercises are still open.\n");
    }
  }

  private void addRepositoryFiles() {
    put(HandoutLayout.PROPERTIES, settings.text());
    put(".gitattributes", template("gitattributes"));
    put(".github/workflows/board.yml", template("board.yml"));
    var weeks = new StringBuilder();
    for (CourseModule module : course.taught()) {
      for (int week = 1; week <= settings.week(); week++) {
        Path page = module.weekFolder(week).resolve("README.md");
        if (files.containsKey(pathOf(page))) {
          String title = TextDecoder.read(page).lines().findFirst().orElseThrow().substring(2);
          weeks.append(String.format(Locale.ROOT, "- [%s](%s)\n", title, pathOf(page)));
        }
      }
    }
    put("README.md", template("README.md.txt").replace("{weeks}\n", weeks));
  }

  private void editPages(ClassPoints points) {
    var pages = new TreeMap<String, String>();
    files.forEach((path, bytes) -> {
      if (path.endsWith(".md")) {
        pages.put(path, TextDecoder.decode(bytes));
      }
    });
    CorePathPages.edit(pages, points);
    new HandoutPages(course, settings, files.navigableKeySet()).edit(pages).forEach(this::put);
  }

  private String template(String name) {
    return Texts.read(course.root().resolve(TEMPLATES + name));
  }

  private void copy(Path folder, String pattern) {
    CourseModule.files(folder)
        .forEach((path, file) -> {
          if (path.matches(pattern)) {
            copy(file);
          }
        });
  }

  private void copy(Path file) {
    files.put(pathOf(file), FileBytes.read(file));
  }

  private void put(String path, String text) {
    files.put(path, text.getBytes(StandardCharsets.UTF_8));
  }

  private String pathOf(Path file) {
    return course.root().relativize(file).toString().replace('\\', '/');
  }
}
