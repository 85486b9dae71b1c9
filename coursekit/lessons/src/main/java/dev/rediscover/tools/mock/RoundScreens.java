package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.tools.mock.Round.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// What the mock prints during a round.
@NullMarked
record RoundScreens(Round round) {
  private static final String SHEET_INSTRUCTIONS =
      "Keep this sheet from the candidate. Read the task and each prompt aloud, and start each"
          + " part on time. Tick a point if the candidate makes it without your help, in any"
          + " words and at any time. Answer questions from the facts, and let the candidate"
          + " assume anything else.";

  /// The task, the schedule and the first prompt.
  List<String> opening() {
    var lines = new ArrayList<>(task());
    for (Phase phase : round.phases()) {
      lines.add("  " + MockText.time(phase.from()) + "  " + phase.heading());
    }
    lines.addAll(List.of("", "The timer is running. Think aloud while you work.", ""));
    lines.addAll(prompt(1, 0));
    return lines;
  }

  /// One prompt, counted from 1. The first invites questions, so the facts precede the second.
  List<String> prompt(int number, long seconds) {
    var lines = new ArrayList<String>();
    if (number == 2) {
      lines.addAll(facts());
      lines.add("");
    }
    lines.addAll(timedPrompt(number, seconds));
    lines.add("");
    if (number > 2) {
      lines.add("To see the facts again: " + CourseCommand.of("mock", "facts"));
    }
    String command = CourseCommand.of("mock", number < round.prompts() ? "next" : "answer");
    String done = number == 1 ? "asked your questions" : "answered";
    lines.add("When you have " + done + ", run: " + command);
    return lines;
  }

  List<String> facts() {
    var lines = new ArrayList<>(List.of("The interviewer's facts:", ""));
    lines.addAll(listed("  - ", round.facts()));
    return lines;
  }

  /// The points of each part. The model answers contain tables and figures, so they are linked.
  List<String> review(long seconds) {
    var lines =
        new ArrayList<>(List.of(round.title(), "", MockText.took(seconds, round.minutes())));
    lines.add("Count the points that you made in each part. The links lead to the model answers.");
    for (int i = 0; i < round.phases().size(); i++) {
      Phase phase = round.phases().get(i);
      lines.addAll(List.of("", "  " + (i + 1) + "  " + round.link(phase.heading())));
      lines.addAll(listed("     [ ] ", phase.points()));
    }
    lines.add("");
    lines.add("Enter the counts to see your weak parts, for example: " + RoundScore.example(round));
    lines.addAll(round.nextSteps());
    return lines;
  }

  /// The whole round on paper, for a friend who plays the interviewer.
  List<String> sheet() {
    var lines = new ArrayList<>(task());
    lines.addAll(MockText.wrapped("", SHEET_INSTRUCTIONS));
    lines.add("");
    lines.addAll(facts());
    lines.add("");
    lines.add("After the first prompt, read out the facts that the candidate did not ask for.");
    for (Phase phase : round.phases()) {
      lines.addAll(List.of("", MockText.time(phase.from()) + "  " + phase.heading()));
      lines.addAll(listed("  Ask: ", phase.prompts()));
      lines.addAll(listed("  [ ] ", phase.points()));
      lines.add("  Model answers: " + round.link(phase.heading()));
    }
    lines.add("");
    lines.add(MockText.time(round.minutes()) + "  Stop, and give the candidate this sheet.");
    lines.add("To record the result, start the round and enter each part's ticks, for example:");
    lines.add("  " + CourseCommand.of("mock", round.kind(), round.id()));
    lines.add("  " + RoundScore.example(round));
    return lines;
  }

  private List<String> task() {
    var lines = new ArrayList<>(List.of(round.title() + ", " + round.minutes() + " minutes", ""));
    lines.addAll(MockText.wrapped("  ", round.task()));
    lines.add("");
    return lines;
  }

  private List<String> timedPrompt(int number, long seconds) {
    int index = number - 1;
    for (Phase phase : round.phases()) {
      if (index < phase.prompts().size()) {
        String heading =
            String.format(
                Locale.ROOT,
                "%s, prompt %d of %d. You are at minute %d; finish this part by minute %d.",
                phase.heading(),
                number,
                round.prompts(),
                seconds / 60,
                phase.to());
        var lines = new ArrayList<>(List.of(heading, ""));
        lines.addAll(MockText.wrapped("  ", phase.prompts().get(index)));
        return lines;
      }
      index -= phase.prompts().size();
    }
    throw new IllegalArgumentException(round.id() + " has no prompt " + number);
  }

  private static List<String> listed(String lead, List<String> items) {
    return items.stream().flatMap(item -> MockText.wrapped(lead, item).stream()).toList();
  }
}
