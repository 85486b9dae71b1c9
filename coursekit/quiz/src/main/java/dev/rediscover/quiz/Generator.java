package dev.rediscover.quiz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Draws questions on one idea, and answers them by running the reference solution.
///
/// @param lesson the core exercise, such as `1.2`, that teaches the rules which decide the answer
/// @param misconception completes the sentence "This would be the answer if ..."
@NullMarked
record Generator(String lesson, String misconception, Form form, Case drawing) {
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

  /// The question on a sheet: the first case that [Draft#done] accepts.
  Question question(long seed, int sheet) throws IOException {
    long mixed = new SplittableRandom(seed).nextLong() + ((long) sheet << 32) + lesson.hashCode();
    var random = new Random(new SplittableRandom(mixed).nextLong());
    for (int draws = 0; draws < DRAWS_MAX; draws++) {
      var draft = new Draft(random);
      drawing.draw(draft);
      Optional<Question> drawn = draft.done(form);
      if (drawn.isPresent()) {
        return drawn.get();
      }
    }
    throw new IllegalStateException(lesson + ": no fair case exposes the misconception");
  }
}
