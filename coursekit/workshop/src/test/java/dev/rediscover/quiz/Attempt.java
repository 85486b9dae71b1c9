package dev.rediscover.quiz;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A simulated student's attempt at a question, with at most one detail wrong. A solver declares
/// each detail with [#all], [#none] or [#stated], which return whether this student gets it wrong.
final class Attempt {
  /// The sheets on which a detail may decide the answer.
  enum Decides {
    ALL,
    NONE,
    STATED
  }

  /// @param text the mistake, or for a stated detail the question's words that prevent it
  record Detail(Decides decides, String text) {}

  /// The groups of a match in the question's text.
  record Row(MatchResult match) {
    String word(int group) {
      return match.group(group);
    }

    int number(int group) {
      return Integer.parseInt(word(group));
    }
  }

  final Set<Detail> details = new LinkedHashSet<>();
  private final String text;
  private final @Nullable Detail wrong;

  Attempt(String text, @Nullable Detail wrong) {
    this.text = text;
    this.wrong = wrong;
  }

  boolean all(String mistake) {
    return isWrong(new Detail(Decides.ALL, mistake));
  }

  boolean none(String mistake) {
    return isWrong(new Detail(Decides.NONE, mistake));
  }

  boolean stated(String words) {
    return isWrong(new Detail(Decides.STATED, words));
  }

  private boolean isWrong(Detail detail) {
    details.add(detail);
    return detail.equals(wrong);
  }

  List<Row> rows(String regex) {
    return Pattern.compile(regex).matcher(text).results().map(Row::new).toList();
  }

  Row row(String regex) {
    return rows(regex).getFirst();
  }
}
