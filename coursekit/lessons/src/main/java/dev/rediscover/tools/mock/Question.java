package dev.rediscover.tools.mock;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An interview question of the course, as [QuestionPages] finds it.
///
/// @param level how much it asks for
/// @param source where it's from
/// @param text what is asked
/// @param code the line that it's about; empty for most questions
/// @param spoken the model answer, to be said aloud; empty where the page has only a checklist
/// @param points what a good answer touches
record Question(
    Level level, Source source, String text, String code, String spoken, List<String> points) {
  private static final Pattern WEEK = Pattern.compile("week[ -]?0?(\\d)");

  /// What a question asks for, and how many minutes an answer usually takes.
  enum Level {
    /// To explain a line of code.
    EASY(2),
    /// To talk about one subject.
    MEDIUM(4),
    /// To design a system.
    HARD(25);

    final int minutes;

    Level(int minutes) {
      this.minutes = minutes;
    }

    /// As a learner types it.
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// Where a question is from.
  ///
  /// @param topic a title to show
  /// @param place the file in which one reads more, from the repository on
  /// @param weeks those that it belongs to, if any
  /// @param link the page and anchor at which the question is answered
  record Source(String topic, String place, Set<Integer> weeks, String link) {}

  /// Whether it's what somebody asks for: each word is a level, a week, or stands in the question or in the name
  /// of its page.
  boolean isAbout(String words) {
    return Stream.of(words.toLowerCase(Locale.ROOT).split("[ ,+]+")).allMatch(this::fits);
  }

  private boolean fits(String word) {
    if (Stream.of(Level.values()).anyMatch(each -> each.word().equals(word))) {
      return level.word().equals(word);
    }
    Matcher week = WEEK.matcher(word);
    if (week.matches()) {
      return source.weeks().contains(Integer.valueOf(week.group(1)));
    }
    String all = source.place() + " " + source.topic() + " " + text;
    return all.toLowerCase(Locale.ROOT).contains(word);
  }
}
