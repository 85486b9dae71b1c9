package dev.rediscover.acceptance.checkpoints;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads what a lesson page tells the learner to do, in the page's order.
///
/// - In a code block, `$ ` starts a shell command, and `> ` a line for the client that was started
///   last. The lines below it are its output, in which `…` stands for omitted text.
/// - A command in prose, or in a block without `$ `, has no expected output. The bare name of a
///   program, such as `./course serve` or `redis-cli` without a port, is not a command.
/// - The other steps in prose are `kill -9 PID`, "open `FILE` in your editor and type `TEXT`", and
///   "type `kill PORT`" or "type `start PORT`" for the terminal of the last server.
/// - [ProseSteps] spells out the remaining instructions. It also uses `! stop PORT` for Ctrl-C,
///   `! kill PID`, and `! see PORT` for a running program's output. A client's port is `client`.
final class Transcript {
  static final String CONNECT = "./course lab connect ";

  private static final String PROGRAM = "(?:\\./course|\\./serve|mvn|redis-[a-z-]+) ";
  private static final Pattern NAME =
      Pattern.compile("\\./course (serve|lab connect)|redis-cli (?!.*-p ).*");
  private static final Pattern PART =
      Pattern.compile(
          "(?ms)^ *```\\w*\\n(?<block>.*?)^ *```$|`kill -9 (?<pid>\\d+)`"
              + "|type `(?<input>(?:kill|start) \\d+)`"
              + "|open `(?<file>[^`]+)` in your editor and type `(?<text>[^`]+)`"
              + ("|`(?<inline>" + PROGRAM + "[^`]+)`"));

  sealed interface Step {}

  /// @param output empty if the page shows none
  record Command(String line, String output) implements Step {}

  record Request(String line, String output) implements Step {}

  record See(String port, String output) implements Step {}

  record Stop(String port) implements Step {}

  record Kill(String pid) implements Step {}

  record Input(String line) implements Step {}

  record Append(String file, String text) implements Step {}

  private Transcript() {}

  static List<Step> read(String page) {
    var steps = new ArrayList<Step>();
    Matcher part = PART.matcher(page);
    while (part.find()) {
      if (part.group("pid") != null) {
        steps.add(new Kill(part.group("pid")));
      } else if (part.group("input") != null) {
        steps.add(new Input(part.group("input")));
      } else if (part.group("file") != null) {
        steps.add(new Append(part.group("file"), part.group("text")));
      } else if (part.group("block") != null) {
        steps.addAll(block(part.group("block")));
      } else if (!NAME.matcher(part.group("inline")).matches()) {
        steps.add(new Command(part.group("inline"), ""));
      }
    }
    return steps;
  }

  private static List<Step> block(String text) {
    var steps = new ArrayList<Step>();
    String prompted = text.replaceAll("(?m)^ *(\\$ )?(?=" + PROGRAM + ")", "\\$ ");
    for (String entry : prompted.split("(?m)^(?=[$>!] )", -1)) {
      String[] parts = entry.split("\n", 2);
      String lastWord = parts[0].substring(parts[0].lastIndexOf(' ') + 1);
      if (entry.startsWith("$ ")) {
        steps.add(new Command(parts[0].substring(2), parts[1]));
      } else if (entry.startsWith("> ")) {
        steps.add(new Request(parts[0].substring(2), parts[1]));
      } else if (entry.startsWith("! see ")) {
        steps.add(new See(lastWord, parts[1]));
      } else if (entry.startsWith("! stop ")) {
        steps.add(new Stop(lastWord));
      } else if (entry.startsWith("! kill ")) {
        steps.add(new Kill(lastWord));
      }
    }
    return steps;
  }
}
