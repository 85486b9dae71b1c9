package dev.rediscover.tools.mock;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.CourseCommand;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// One attempt at a case, counted from 1, and what the mock prints during it.
@NullMarked
record DebugRound(DebugCase bug, int attempt) {
  static final String TITLE = "Debugging round: ";
  static final String FOLDERS = "kept/debug/";
  static final List<String> CHECKLIST =
      List.of(
          "Reproduced the failure before changing the code.",
          "Stated a hypothesis, and tested it.",
          "Found the cause, and can explain the symptom with it.",
          "Made a minimal fix.",
          "Looked for the same mistake elsewhere.");

  /// The history identifies the round by this title.
  String title() {
    return TITLE + bug.id() + ", attempt " + attempt;
  }

  String folder() {
    return FOLDERS + bug.id() + "-" + attempt;
  }

  List<String> opening() {
    return List.of(
        title() + ", " + bug.level() + ", " + Round.MINUTES + " minutes",
        "",
        Layout.row("report", bug.report()),
        Layout.row("code", folder() + ", a Maven project of its own"),
        "",
        "The timer is running. Think aloud. Run these commands in the course's folder:",
        command("Run the failing check", "mock debug check"),
        command("Start the server", "mock debug serve --port 6380"),
        command("Talk to it", "lab connect 6380"),
        command("If stuck, see the check's rule", "mock facts"),
        command("Test your fix", "mock next"),
        command("End the round", "mock answer"));
  }

  private static String command(String purpose, String words) {
    return "  " + Layout.padded(purpose, 32) + CourseCommand.of(words.split(" "));
  }

  /// What follows the planted change.
  List<String> review(long seconds) {
    var lines = new ArrayList<>(List.of("", Layout.row("cause", bug.cause())));
    lines.add(Layout.row("cost", bug.cost()));
    lines.add(Layout.row("lesson", bug.lesson()));
    lines.addAll(List.of("", MockText.took(seconds, Round.MINUTES)));
    CHECKLIST.forEach(point -> lines.add("  [ ] " + point));
    lines.add("Record how many points you covered, for example: " + CourseCommand.of("mock", "4"));
    return lines;
  }
}
