package dev.rediscover.quiz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// A question while it is being drawn. It uses only methods of [Random] whose algorithm is
/// specified, so a seed gives the same question on every JDK.
@NullMarked
@SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the class path.
final class Draft {
  /// The items of the reference's answer, and of the answer under the misconception.
  final List<Object> answer = new ArrayList<>();

  final List<Object> mistaken = new ArrayList<>();
  private final Random random;
  private final List<String> lines = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();
  private final List<Long> labels = new ArrayList<>();
  private boolean isFair = true;
  private Optional<Question> reused = Optional.empty();

  Draft(Random random) {
    this.random = random;
  }

  /// The label of a key, node or request: A for 0, B for 1 and so on.
  static String letter(int index) {
    return Character.toString('A' + index);
  }

  /// A number from `min` to `max`, both inclusive.
  int between(int min, int max) {
    return min + random.nextInt(max - min + 1);
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  <T> List<T> shuffled(List<T> items) {
    var copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }

  /// Different numbers from `min` to `max`, in random order.
  List<Integer> distinct(int count, int min, int max) {
    return shuffled(IntStream.rangeClosed(min, max).boxed().toList()).subList(0, count);
  }

  /// Adds a paragraph to the question.
  void say(String format, Object... values) {
    lines.add(String.format(Locale.ROOT, format, values));
  }

  /// Adds a row of a table to the question.
  void row(String format, Object... values) {
    say("  " + format, values);
  }

  /// Adds a worked step.
  void step(String format, Object... values) {
    steps.add(String.format(Locale.ROOT, format, values));
  }

  /// Adds the next item to an answer whose order matters.
  void append(Object right, Object wrong) {
    answer.add(right);
    mistaken.add(wrong);
  }

  /// The same for an item that its step labels with a number, such as a time.
  void append(long label, Object right, Object wrong) {
    labels.add(label);
    append(right, wrong);
  }

  /// Says whether a letter belongs to an answer that is a set.
  void include(String letter, boolean inRight, boolean inWrong) {
    answer.addAll(inRight ? List.of(letter) : List.of());
    mistaken.addAll(inWrong ? List.of(letter) : List.of());
  }

  /// Discards the case unless the condition holds. A detail that the question does not state must
  /// decide the answer on every sheet or on none, which `FairnessTest` checks.
  void require(boolean condition) {
    isFair &= condition;
  }

  /// Takes a finished question instead of drawing one.
  void reuse(Question question) {
    reused = Optional.of(question);
  }

  /// The question, unless it is unfair or tests nothing, because its answer is empty or the
  /// misconception would reach it too.
  Optional<Question> done(Form form) {
    if (reused.isPresent()) {
      return reused;
    }
    String text = String.join("\n", lines) + "\n" + form.instruction();
    return Optional.of(new Question(text, steps, form.print(answer), form.print(mistaken), labels))
        .filter(drawn -> isFair && !answer.isEmpty() && !drawn.answer().equals(drawn.mistaken()));
  }
}
