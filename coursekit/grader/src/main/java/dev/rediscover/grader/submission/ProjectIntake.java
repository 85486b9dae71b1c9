package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.inspection.Inspector;
import dev.rediscover.lessons.inspection.SignatureBridges;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Compiles a submission of the project track into two sets of classes.
///
/// The server runs unmodified in processes of its own. Week 7 shares a JVM with the tests, so that
/// JVM gets a copy that has passed the [Scan].
@NullMarked
public final class ProjectIntake {
  private static final String RAFT_PACKAGE = Inspector.RAFT_PACKAGE;

  /// Given code that only the server's process runs.
  private static final String HOST_PACKAGE = RAFT_PACKAGE + "host/";

  private final Map<String, String> starter;
  private final Map<String, Path> given;
  private final List<String> stages;
  private final Reference reference;
  private final Predicate<String> isTaken;

  /// Reads the track's starter and its reference.
  ///
  /// @param isTaken whether the tests, their libraries or the JDK have a class of this name
  public ProjectIntake(CourseModule module, Predicate<String> isTaken) {
    this.starter = module.starterSources();
    // The rules allow what the reference uses, and its Raft uses neither files nor sockets.
    this.reference = new Reference(module.classes().resolve(RAFT_PACKAGE));
    this.given = SharedRaft.givenSources(module.root());
    this.isTaken = isTaken;
    this.stages = ProjectTrack.stages(module.home());
  }

  /// Compiles and scans the sources, which are given by their path under `src/main/java`.
  public Workpiece take(Map<String, String> sources, Compiler compiler) {
    var notes = new ArrayList<String>();
    var build = new PartialBuild(starter, withoutGivenTypes(sources, notes), compiler);
    Compiler.Compiled compiled = build.compile();
    Map<String, byte[]> server = compiled.classes();
    Predicate<String> isCourse =
        name -> name.equals(Inspector.STATE_MACHINE) || server.containsKey(name.replace('/', '.'));
    var scan = new Scan(reference, isCourse, false);
    var scanned = new TreeMap<String, byte[]>();
    for (var type : SignatureBridges.addTo(server, reference::type).entrySet()) {
      String name = type.getKey().replace('.', '/');
      if (name.length() > Intake.NAME_MAX) {
        return new Workpiece("the name of one of its classes is too long", notes);
      }
      if (isTaken.test(name)) {
        return new Workpiece("it defines its own replacement for " + type.getKey(), notes);
      }
      Scan.Scanned result = scan.scan(type.getValue());
      if (result.fatal().isEmpty()) {
        scanned.put(type.getKey(), result.bytes());
      }
      if (name.startsWith(RAFT_PACKAGE) && !name.startsWith(HOST_PACKAGE)) {
        notes.addAll(result.fatal().isEmpty() ? result.notes() : List.of(result.fatal()));
      }
    }
    return new Workpiece(scanned, "", List.copyOf(notes), server, build.broken(this::stages));
  }

  /// Week 7 starts from `Raft`, and all other stages from `Main`.
  private List<String> stages(String path) {
    boolean isRaft = path.startsWith(RAFT_PACKAGE);
    return starter.containsKey(path)
        ? stages.stream().filter(stage -> ProjectTrack.isSimulated(stage) == isRaft).toList()
        : List.of();
  }

  /// The types of week 7 and the host are always the course's own.
  private Map<String, String> withoutGivenTypes(Map<String, String> sources, List<String> notes) {
    var texts = new TreeMap<>(starter);
    sources.forEach((path, text) -> {
      Path original = given.get(path);
      if (original == null) {
        texts.put(path, text);
      } else if (!Texts.read(original).strip().equals(text.strip())) {
        notes.add(IgnoredChanges.inFile(path, "the tests depend on it"));
      }
    });
    return texts;
  }
}
