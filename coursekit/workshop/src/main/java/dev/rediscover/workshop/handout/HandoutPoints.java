package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.PointLists;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.io.TextDecoder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The exercises and points of a handout's next release. The students' boards read them in the
/// handout, and the grader in the instructor's clone, so both get the same list.
///
/// @param file the list in the instructor's clone
/// @param text the content of the next release's list
/// @param released the list of the last release, if there is one
@NullMarked
record HandoutPoints(Path file, String text, Optional<ClassPoints> released) {
  /// The instructor's list. A clone that lists nothing, such as a fresh one of a patch release,
  /// takes the handout's list, and a new handout computes one.
  ///
  /// @throws IllegalArgumentException if the instructor's list is malformed
  static HandoutPoints of(Path root, HandoutRepository handout) {
    Path file = root.resolve(ClassPoints.FILE);
    Optional<String> released = handout.releasedText(ClassPoints.FILE);
    ClassPoints all = PointLists.current(root);
    Map<String, ClassPoints.Entry> chosen = ClassPoints.read(file).entries();
    for (String id : chosen.keySet()) {
      if (!all.includes(id)) {
        throw Refusal.of("%s: the course has no exercise %s", ClassPoints.FILE, id);
      }
    }
    String text =
        chosen.isEmpty() ? released.orElseGet(() -> PointLists.text(all)) : TextDecoder.read(file);
    return new HandoutPoints(file, text.strip() + "\n", released.map(ClassPoints::parse));
  }

  /// Saves the list in the instructor's clone, and reports what changes there or for the class.
  void adopt(Consumer<String> out) {
    ClassPoints next = ClassPoints.parse(text);
    if (!next.equals(ClassPoints.read(file))) {
      Texts.write(file, text);
      out.accept(ClassPoints.FILE + " has changed. Commit it, and grade with this copy.");
    }
    if (!next.equals(released.orElse(next))) {
      out.accept("Your " + ClassPoints.FILE + " changes the class's exercises or points.");
    }
  }
}
