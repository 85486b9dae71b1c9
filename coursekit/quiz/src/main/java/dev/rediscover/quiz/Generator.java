package dev.rediscover.quiz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Draws questions on one idea, and answers them by running the reference solution.
///
/// @param lesson the core exercise that teaches it, such as `1.2`
/// @param misconception completes the sentence "This would be the answer if ..."
@NullMarked
record Generator(String lesson, String misconception, Case drawing) {
  private static final int DRAWS_MAX = 1000;

  interface Case {
    void draw(Draft draft) throws IOException;
  }

  /// The generators of a week. Its class is loaded by name, because it is compiled only on request
  /// and a handout may lack it.
  static List<Generator> ofWeek(int week) {
    var all = (List<?>) Internals.read(Internals.create("quiz.Week" + week), "GENERATORS");
    return all.stream().map(Generator.class::cast).toList();
  }

  /// The lesson's page, as a path from the repository's root.
  Path page(Path root) throws IOException {
    try (Stream<Path> modules = Files.list(root)) {
      return modules
          .map(module -> module.resolve("week" + lesson.charAt(0)).toFile().listFiles())
          .flatMap(files -> files == null ? Stream.empty() : Stream.of(files))
          .filter(file -> file.getName().startsWith(lesson + "-"))
          .map(file -> root.relativize(file.toPath()))
          .findFirst()
          .orElseThrow();
    }
  }

  /// The question on a sheet. It draws again if the answer is empty or the misconception would
  /// reach it too, so that no student gets a case that tests nothing.
  Question question(long seed, int sheet) throws IOException {
    long mixed = new SplittableRandom(seed).nextLong() + ((long) sheet << 32) + lesson.hashCode();
    var random = new Random(new SplittableRandom(mixed).nextLong());
    for (int draws = 0; draws < DRAWS_MAX; draws++) {
      var draft = new Draft(random);
      drawing.draw(draft);
      Question drawn = draft.done();
      if (!draft.answer.isEmpty() && !drawn.answer().equals(drawn.mistaken())) {
        return drawn;
      }
    }
    throw new IllegalStateException(lesson + ": no case exposes the misconception");
  }
}
