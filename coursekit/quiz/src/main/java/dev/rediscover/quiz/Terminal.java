package dev.rediscover.quiz;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Asks questions on a screen of 80 by 24 characters.
///
/// @param pauses whether to wait between questions, so that the worked steps do not scroll away
@NullMarked
record Terminal(Path root, BufferedReader in, PrintStream out, boolean pauses) {
  /// Returns false if the input ends before the last answer.
  boolean ask(List<Generator> generators, long seed) throws IOException {
    int number = 0;
    int right = 0;
    for (Generator generator : generators) {
      if (pauses && number > 0) {
        out.print("\nPress Enter for the next question. ");
        if (in.readLine() == null) {
          return false;
        }
      }
      Question question = generator.question(seed, 1);
      out.println();
      print("Question " + ++number + " of " + generators.size());
      print(question.text());
      Optional<String> given = answer(generator.form(), question.labels());
      if (given.isEmpty()) {
        return false;
      }
      right += question.answer().equals(given.get()) ? 1 : 0;
      explain(generator, question, given.get());
    }
    out.println();
    print("You answered " + right + " of " + generators.size() + " correctly.");
    return true;
  }

  /// Asks until the answer is readable or blank. Returns nothing if the input ends first.
  private Optional<String> answer(Form form, List<Long> labels) throws IOException {
    while (true) {
      out.print("Your answer, or Enter to see it: ");
      String typed = in.readLine();
      if (typed == null) {
        return Optional.empty();
      }
      Optional<String> given = typed.isBlank() ? Optional.of("") : form.read(typed, labels);
      if (given.isPresent()) {
        return given;
      }
      print("That answer could not be read, so it does not count.\n" + form.instruction());
    }
  }

  private void explain(Generator generator, Question question, String given) throws IOException {
    out.println();
    String verdict = question.answer().equals(given) ? "Correct. " : "Not correct. ";
    print((given.isEmpty() ? "" : verdict) + "The answer is: " + question.answer());
    if (question.mistaken().equals(given)) {
      print("Your answer would be right if " + generator.misconception() + ".");
    }
    question.steps().forEach(step -> out.println(wrapped("  " + step, "    ")));
    print("Reread: " + generator.page(root));
  }

  private void print(String text) {
    text.lines().forEach(line -> out.println(wrapped(line, "")));
  }

  private static String wrapped(String line, String indent) {
    int end = line.lastIndexOf(' ', 79);
    return line.length() < 80
        ? line
        : line.substring(0, end) + "\n" + wrapped(indent + line.substring(end + 1), indent);
  }
}
