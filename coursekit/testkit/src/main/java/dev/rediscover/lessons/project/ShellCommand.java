package dev.rediscover.lessons.project;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A command line, split into words as a POSIX shell splits it. No shell runs the command, because
/// Windows has none, so operators, expansions and assignments are refused.
///
/// Unlike in a shell, a backslash before an ordinary character stays, as in `target\server`.
///
/// @param text the line without its comment
@NullMarked
record ShellCommand(String text, List<String> words) {
  private static final String OPERATORS = "|&;<>()";
  private static final String SUBSTITUTIONS = "$`";
  private static final String WILDCARDS = "*?[";
  private static final String SPECIAL = OPERATORS + SUBSTITUTIONS + WILDCARDS;
  private static final String ESCAPABLE = SPECIAL + "\\\"' \t#~]";
  private static final String ESCAPABLE_IN_QUOTES = SUBSTITUTIONS + "\\\"";

  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*=");

  /// These act on the shell itself. A program such as macOS' `/usr/bin/cd` would have no effect.
  private static final Set<String> BUILTINS =
      Set.of("cd", "export", "unset", "set", "source", ".", "exec", "umask", "ulimit");

  private static final String ADVICE =
      " needs a shell, but the command runs without one.\n"
          + "Put the command in a script, and run that, as in: sh script.sh";

  /// Splits a line, which has no words if it is blank or a comment.
  ///
  /// @throws ServerError with the line and its fault
  static ShellCommand parse(String line) {
    ShellCommand command = new Splitter(line.strip()).split();
    Matcher assignment = ASSIGNMENT.matcher(command.text);
    if (assignment.lookingAt()) {
      throw refusal(line, "The assignment " + assignment.group() + ADVICE);
    }
    if (!command.words.isEmpty() && BUILTINS.contains(command.words.getFirst())) {
      throw refusal(line, "The command " + command.words.getFirst() + ADVICE);
    }
    return command;
  }

  private static ServerError refusal(String line, String reason) {
    return new ServerError(line + "\n" + reason);
  }

  private static final class Splitter {
    private final String line;
    private int at;

    Splitter(String line) {
      this.line = line;
    }

    ShellCommand split() {
      var words = new ArrayList<String>();
      int end = 0;
      while (at < line.length() && line.charAt(at) != '#') {
        if (Character.isWhitespace(line.charAt(at))) {
          at++;
        } else {
          words.add(word());
          end = at;
        }
      }
      return new ShellCommand(line.substring(0, end), List.copyOf(words));
    }

    private String word() {
      if (line.charAt(at) == '~') {
        throw needsShell('~');
      }
      var word = new StringBuilder();
      while (at < line.length() && !Character.isWhitespace(line.charAt(at))) {
        char next = line.charAt(at);
        if (next == '\'' || next == '"') {
          appendQuoted(word);
        } else if (next == '\\' && at == line.length() - 1) {
          throw needsShell(next);
        } else {
          word.append(character(ESCAPABLE, SPECIAL));
        }
      }
      return word.toString();
    }

    private void appendQuoted(StringBuilder word) {
      char quote = line.charAt(at++);
      while (at < line.length() && line.charAt(at) != quote) {
        word.append(
            quote == '"' ? character(ESCAPABLE_IN_QUOTES, SUBSTITUTIONS) : line.charAt(at++));
      }
      if (at == line.length()) {
        throw refusal(line, "The quote " + quote + " is not closed.");
      }
      at++;
    }

    /// Reads one character, or a backslash and the character that it escapes.
    private char character(String escapable, String refused) {
      char next = line.charAt(at++);
      if (next == '\\' && at < line.length() && escapable.indexOf(line.charAt(at)) >= 0) {
        return line.charAt(at++);
      }
      if (refused.indexOf(next) >= 0) {
        throw needsShell(next);
      }
      return next;
    }

    private ServerError needsShell(char special) {
      return refusal(
          line,
          "The " + special + ADVICE + "\nTo pass the character as text, put it in single quotes.");
    }
  }
}
