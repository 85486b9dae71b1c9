package dev.rediscover.workshop.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds commands that an interactive bash, zsh or PowerShell would misread. `CommandCheck` has the
/// stricter rules for lessons, which must also work in cmd.
final class PastedCommands {
  /// After these words, a page may use syntax that PowerShell lacks.
  private static final String UNIX_NOTICE = "bash or zsh";

  private static final Pattern COMMAND =
      Pattern.compile(
          "(\\w+=\\S+ )*((\\.|\\.ci|bin|benchmark|deploy|distribution)/[\\w/-]+|redis-[a-z-]+"
              + "|mvn|git|java|jcmd|keytool|docker|curl|openssl|python3?|pip|node(?= -)"
              + "|npm|cargo|sudo|export) .*");
  private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
  private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"(\\\\.|[^\"\\\\])*+\"");
  private static final Pattern PRINTED =
      Pattern.compile(
          "(?:\"|: +|  )((?:\\./course|\\./serve|mvn|git|redis-cli) (?!=)(?:\\\\\"|[^\"\\\\])*+)");

  private record Rule(Pattern pattern, String advice) {
    Rule(String regex, String advice) {
      this(Pattern.compile(regex), advice);
    }
  }

  private static final List<Rule> EVERY_SHELL =
      List.of(
          new Rule("(^|\\s)#", "move the comment out of the command, because zsh passes it on"),
          new Rule("[?\\[\\]]|\\s[^\\s/]*\\*|\\s=\\w", "quote the pattern, which zsh expands"),
          new Rule("<[\\w-]+>|(?<![$<])\\(", "quote or remove the brackets"),
          new Rule("![^\\s=]", "put the ! in single quotes, because it expands the history"));
  private static final Rule POWERSHELL =
      new Rule(
          "^(\\w+=|export |for )|\\\\$|[$<{*]|\\s@|\\s-\\w[^\\s.]*\\.",
          "PowerShell misreads this, so change it or first say \"" + UNIX_NOTICE + "\"");

  private PastedCommands() {}

  /// The faults of a Markdown page, each as `LINE: advice: command`.
  static List<String> inPage(String text) {
    var faults = new ArrayList<String>();
    List<String> lines = text.lines().map(String::strip).toList();
    String fence = "";
    boolean isUnix = false;
    for (int i = 0; i < lines.size(); i++) {
      int number = i + 1;
      String line = lines.get(i);
      isUnix |= line.contains(UNIX_NOTICE);
      if (line.startsWith("```")) {
        fence = fence.isEmpty() ? line : "";
      } else if (fence.matches("```(sh|bash|zsh|shell)")) {
        while (hasOpenQuote(line) && i + 1 < lines.size() && !lines.get(i + 1).startsWith("```")) {
          line += " " + lines.get(++i);
        }
        faults.addAll(faults(number, line, isUnix));
      } else {
        for (String command : commandsIn(line, !fence.isEmpty())) {
          faults.addAll(faults(number, command, isUnix));
        }
      }
    }
    return faults;
  }

  /// The faults of the commands in a Java file's strings. A concatenated value counts as one word,
  /// and a synopsis, which has `[flags]`, a `[NAME]` or `{port}`, is not meant to be pasted.
  static List<String> inMessages(String source) {
    var faults = new ArrayList<String>();
    List<String> lines = source.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (PRINTED.matcher(line).find()
          && !line.matches("\\s*//.*|.*(\\[(flags|[A-Z]{2}|--)|\\{port}).*")) {
        Matcher command = PRINTED.matcher(line.replaceAll("\" \\+ [^\"]+ \\+ \"", "VALUE"));
        while (command.find()) {
          faults.addAll(faults(i + 1, command.group(1).replace("\\\"", "\""), false));
        }
      }
    }
    return faults;
  }

  private static List<String> commandsIn(String line, boolean isBlock) {
    if (isBlock && line.startsWith("$ ")) {
      return List.of(line.substring(2));
    }
    Stream<String> code =
        isBlock ? Stream.of(line) : SPAN.matcher(line).results().map(span -> span.group(1));
    return code.filter(COMMAND.asMatchPredicate()).toList();
  }

  private static boolean hasOpenQuote(String command) {
    return unquoted(command).matches(".*['\"].*");
  }

  /// Replaces quoted text with a word, except for the `!` and `$` that double quotes leave active.
  private static String unquoted(String command) {
    return QUOTED
        .matcher(command)
        .replaceAll(text -> {
          String active = text.group().startsWith("'") ? "" : text.group().replaceAll("[^!$]", "");
          return Matcher.quoteReplacement(active + "quoted");
        });
  }

  private static List<String> faults(int line, String command, boolean isUnix) {
    String unquoted = unquoted(command);
    return Stream.concat(EVERY_SHELL.stream(), isUnix ? Stream.empty() : Stream.of(POWERSHELL))
        .filter(rule -> rule.pattern().matcher(unquoted).find())
        .map(rule -> line + ": " + rule.advice() + ": " + command)
        .toList();
  }
}
