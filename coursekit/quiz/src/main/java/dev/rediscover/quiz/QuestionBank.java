package dev.rediscover.quiz;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The questions that a [Generator] drew when a handout was built. Students practice on them until
/// the handout has the week's reference.
@NullMarked
record QuestionBank(String lesson, String misconception, Form form, List<Question> questions)
    implements Serializable {
  private static final int SIZE = 50;

  /// Printed sheets are numbered from 1, so no seed of an instructor repeats these draws.
  private static final int SHEET = 0;

  /// The contents of a week's file. The handout builder calls this method by its name.
  static byte[] draw(int week) throws IOException {
    var banks = new ArrayList<QuestionBank>();
    for (Generator generator : Generator.ofWeek(week)) {
      var questions = new ArrayList<Question>();
      for (int seed = 0; seed < SIZE; seed++) {
        questions.add(generator.question(seed, SHEET));
      }
      banks.add(
          new QuestionBank(
              generator.lesson(), generator.misconception(), generator.form(), questions));
    }
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(banks.toArray(QuestionBank[]::new));
    }
    return bytes.toByteArray();
  }

  /// Generators that choose among a week's stored questions, if the repository has any.
  static Optional<List<Generator>> read(Path root, int week) {
    Path file = root.resolve("coursekit/quiz/questions/week" + week + ".ser");
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try (var in = new ObjectInputStream(Files.newInputStream(file))) {
      var banks = (QuestionBank[]) in.readObject();
      return Optional.of(Stream.of(banks).map(QuestionBank::generator).toList());
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalStateException("cannot read " + file, e);
    }
  }

  private Generator generator() {
    return new Generator(lesson, misconception, form, draft -> draft.reuse(draft.oneOf(questions)));
  }
}
