package dev.rediscover.acceptance.checkpoints;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the steps of a page's section `On your ...`, which ends at the next `##` heading.
///
/// - In a code block, `$ ` starts a shell command, and `> ` a command for the client that was
///   started last. The lines below it are its output, in which `…` stands for omitted text.
/// - A code block without a command is the output of the client that was left running.
/// - In prose, the only steps are `kill -9 PID`, "open `FILE` in your editor and type `TEXT`", and
///   "type `kill PORT`" or "type `start PORT`" for the terminal of the last server.
final class Transcript {
  static final String CONNECT = "./course lab connect ";

  private static final Pattern SECTION = Pattern.compile("(?ms)^###? On your .*?(?=^## |\\z)");
  private static final Pattern PART =
      Pattern.compile(
          "(?ms)^```\\n(?<block>.*?)^```$|`kill -9 (?<pid>\\d+)`"
              + "|type `(?<input>(?:kill|start) \\d+)`"
              + "|open `(?<file>[^`]+)` in your editor and type `(?<text>[^`]+)`");

  sealed interface Step {}

  record Command(String line, String output) implements Step {}

  record ClientExit(String output) implements Step {}

  record Kill(String pid) implements Step {}

  record Input(String line) implements Step {}

  record Append(String file, String text) implements Step {}

  private Transcript() {}

  static List<Step> read(String page) {
    var steps = new ArrayList<Step>();
    Matcher section = SECTION.matcher(page);
    if (!section.find()) {
      throw new AssertionError(
          "No section 'On your ...' in " + page.lines().findFirst().orElse(""));
    }
    Matcher part = PART.matcher(section.group());
    while (part.find()) {
      if (part.group("pid") != null) {
        steps.add(new Kill(part.group("pid")));
      } else if (part.group("input") != null) {
        steps.add(new Input(part.group("input")));
      } else if (part.group("file") != null) {
        steps.add(new Append(part.group("file"), part.group("text")));
      } else if (part.group("block").startsWith("$ ")) {
        steps.addAll(commands(part.group("block")));
      } else {
        steps.add(new ClientExit(part.group("block")));
      }
    }
    return steps;
  }

  private static List<Command> commands(String block) {
    var commands = new ArrayList<Command>();
    String client = "";
    for (String entry : block.split("(?m)^(?=[$>] )", -1)) {
      String[] parts = entry.substring(2).split("\n", 2);
      if (parts[0].matches(Pattern.quote(CONNECT) + "\\d+")) {
        client = parts[0] + " ";
      } else {
        commands.add(new Command((entry.startsWith(">") ? client : "") + parts[0], parts[1]));
      }
    }
    return commands;
  }
}
