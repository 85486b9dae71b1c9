package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.submission.Scan.Scanned;
import dev.rediscover.lessons.inspection.SignatureBridges;
import dev.rediscover.lessons.source.Marked;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Makes classes of a submission's sources, and looks through them.
///
/// Thread: any; each brings its own [Compiler].
public final class Intake {
  static final int NAME_MAX = 1_000;

  private final StarterTree tree;
  private final Reference reference;
  private final Predicate<String> isTaken;
  private final Predicate<String> isEarlier;
  private final boolean isCohort;

  /// The course's files without an exercise, by the names of their classes.
  private final Set<String> given;

  /// @param isTaken whether the tests, their libraries or the JDK have a class of this name (as in class
  ///     files)
  /// @param isEarlier whether the reference of an earlier week has
  /// @param isCohort whether the questions are a cohort's own: then a prediction must not run the code, as
  ///     published solutions do
  public Intake(
      CourseModule module,
      StarterTree tree,
      Predicate<String> isTaken,
      Predicate<String> isEarlier,
      boolean isCohort) {
    this.tree = tree;
    this.reference = new Reference(module.classes());
    this.isTaken = isTaken;
    this.isEarlier = isEarlier;
    this.isCohort = isCohort;
    this.given =
        tree.sources().entrySet().stream()
            .filter(source -> source.getValue().exercises().isEmpty())
            .map(source -> source.getKey().replaceFirst("^java/(.*)\\.java$", "$1"))
            .collect(Collectors.toSet());
  }

  /// Compiles and scans.
  ///
  /// @param sources the person's, by path under `src/main/java`
  public Workpiece take(Map<String, String> sources, Compiler compiler) {
    Handed handed = Handed.of(sources, tree);
    var notes = new ArrayList<>(handed.notes());
    var build = new PartialBuild(tree.starterTexts(), handed.texts(), compiler);
    Compiler.Compiled compiled = build.compile();
    Set<String> own = new HashSet<>();
    compiled.classes().keySet().forEach(name -> own.add(name.replace('.', '/')));
    for (String name : own) {
      if (name.length() > NAME_MAX) {
        return new Workpiece("the name of one of its classes is too long", notes);
      }
      if (isTaken.test(name) || isEarlier.test(name)) {
        return new Workpiece("it defines its own replacement for " + name.replace('/', '.'), notes);
      }
    }
    var scan = new Scan(reference, name -> own.contains(name) || isEarlier.test(name), isCohort);
    Map<String, byte[]> classes = new TreeMap<>(reference.placeholders(own));
    for (var one : SignatureBridges.addTo(compiled.classes(), reference::type).entrySet()) {
      Scanned scanned = scan.scan(ours(one.getKey().replace('.', '/'), one.getValue()));
      if (!scanned.fatal().isEmpty()) {
        return new Workpiece(scanned.fatal(), notes);
      }
      notes.addAll(scanned.notes());
      classes.put(one.getKey(), scanned.bytes());
    }
    return new Workpiece(classes, "", List.copyOf(notes), Map.of(), build.broken(this::exercises));
  }

  private List<String> exercises(String path) {
    Marked marked = tree.sources().get("java/" + path);
    return marked == null ? List.of() : List.copyOf(marked.exercises());
  }

  /// The class, or ours with what is added to it where the course gives it.
  private byte[] ours(String name, byte[] theirs) {
    return given.contains(name.replaceFirst("\\$.*", "")) && reference.has(name)
        ? GivenClass.restored(theirs, reference.file(name))
        : theirs;
  }
}
