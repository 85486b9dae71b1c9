package dev.rediscover.lessons.retired;

import dev.rediscover.lessons.RetiredSources;
import dev.rediscover.lessons.progress.StateFile;
import dev.rediscover.lessons.source.Starter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// How the grader treats a submission that may contain the retired versions of exercises. Files are
/// keyed by their path under the source root.
@NullMarked
public final class RetiredSubmission {
  private final RetiredSources retired;
  private final List<String> replaced;
  private final List<String> started;
  private final Map<String, String> submitted;
  private final Map<String, Path> needed;

  RetiredSubmission(RetiredSources retired, RetiredCode code, Map<String, String> files) {
    this.retired = retired;
    replaced = code.exercises();
    started = code.started();
    submitted = new TreeMap<>(files);
    needed = retired.removedClasses();
    for (Map.Entry<String, Path> starter : retired.starters().entrySet()) {
      String path = starter.getKey();
      if (!Collections.disjoint(
          started, Starter.placeholders(StateFile.text(starter.getValue())))) {
        needed.put(path, starter.getValue());
      } else if (!needed.containsKey(path)
          && !Starter.placeholders(files.getOrDefault(path, "")).isEmpty()) {
        // An old starter would count as an edit of the given file that has taken its place.
        submitted.remove(path);
      }
    }
  }

  /// Whether the retired tests of an exercise apply to this submission.
  public boolean appliesTo(String exercise) {
    return started.contains(exercise);
  }

  /// The submitted files to compile.
  public Map<String, String> submitted() {
    return submitted;
  }

  /// The retired files that they are compiled with.
  public Map<String, Path> needed() {
    return needed;
  }

  /// Whether the retired version's grade counts: it earns more, or judges the only attempt.
  public boolean counts(double points, double currentPoints, boolean isCurrentStarted) {
    return points > currentPoints || (currentPoints == 0 && !isCurrentStarted);
  }

  /// The notes for the student's report.
  ///
  /// @param graded all graded exercises
  /// @param counted those of them whose retired version [#counts]
  public List<String> notes(
      List<String> graded, List<String> counted, boolean isClone, boolean isWithheld) {
    var notes = new ArrayList<String>();
    List<String> candidates = graded.stream().filter(replaced::contains).toList();
    if (isWithheld) {
      note(
          notes,
          graded.stream().filter(started::contains).toList(),
          "the retired version earns no points, because this class did not begin on it."
              + " Only the current version was graded.");
    } else if (!isClone && looksUnstarted(candidates)) {
      note(
          notes,
          candidates,
          "not solved here. If you solved them before ./course update, it has moved your code to"
              + " coursekit/retired/. Run ./course board to move it back, and submit again.");
    }
    note(notes, counted, "graded in the retired version, from release 1.2.0 or earlier.");
    return notes;
  }

  /// An older updater moves solved exercises out of the module, so a zip of the module lacks them.
  private boolean looksUnstarted(List<String> ids) {
    var current = new TreeMap<>(submitted);
    current.keySet().removeAll(retired.starters().keySet());
    List<String> open =
        current.values().stream().map(Starter::placeholders).flatMap(List::stream).toList();
    return started.isEmpty() && open.containsAll(ids);
  }

  private static void note(List<String> notes, List<String> ids, String text) {
    if (!ids.isEmpty()) {
      notes.add(String.join(", ", ids) + ": " + text);
    }
  }
}
