package dev.rediscover.lessons.mock;

import dev.rediscover.lessons.CourseCommand;
import dev.rediscover.lessons.Layout;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What the mock prints during a debugging round.
///
/// @param folder the path of the candidate's copy in the repository
@NullMarked
record DebugScreens(DebugCase bug, String folder) {
  static final String TITLE = "Debugging round: ";

  static final List<String> CHECKLIST =
      List.of(
          "Reproduced the failure before changing the code.",
          "Stated a hypothesis, and tested it.",
          "Found the cause, and can explain the symptom with it.",
          "Made a minimal fix.",
          "Looked for the same mistake elsewhere.");

  static final List<String> WARNING =
      List.of(
          "A debugging round shows you the reference solution of the project track, weeks 1",
          "to 6. If you want to write that server without having seen it, do so first.",
          "",
          "Nothing has started. To go ahead, run the same command again.");

  List<String> opening() {
    var lines = new ArrayList<>(List.of(title() + ", " + Round.MINUTES + " minutes", ""));
    lines.add(Layout.row("report", bug.report()));
    lines.add(Layout.row("code", folder + ", a Maven project of its own"));
    lines.add("");
    lines.addAll(commands());
    lines.addAll(List.of("", "The timer is running. Think aloud while you work."));
    return lines;
  }

  /// The README of the candidate's folder.
  String readme() {
    return String.join(
        "\n",
        "# " + title() + "\n",
        "> " + bug.report() + "\n",
        "Run these commands in the course's repository, three folders above this one:\n\n```",
        String.join("\n", commands()),
        "```\n");
  }

  /// The history identifies the round by this title.
  String title() {
    return TITLE + bug.id() + " (" + bug.level() + ")";
  }

  private static List<String> commands() {
    return List.of(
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
    var lines = new ArrayList<String>();
    lines.add(Layout.row("cause", bug.cause()));
    lines.add(Layout.row("cost", bug.cost()));
    lines.add(Layout.row("lesson", bug.lesson()));
    lines.addAll(List.of("", MockText.took(seconds, Round.MINUTES)));
    CHECKLIST.forEach(point -> lines.add("  [ ] " + point));
    lines.add("Record how many points you covered, for example: " + CourseCommand.of("mock", "4"));
    return lines;
  }
}
