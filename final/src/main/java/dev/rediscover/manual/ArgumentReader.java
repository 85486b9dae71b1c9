package dev.rediscover.manual;

import dev.rediscover.command.Argument;
import dev.rediscover.command.Argument.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Reads what a command wants behind its name:
///
/// ```
///   key value [expiration=(seconds=EX integer | KEEPTTL @6.0.0)]
///
///   argument = one | '[' one ']'                              in brackets: may be left out
///   one      = name ['~' displayed name] '=' [TOKEN] [what] { note }
///            | TOKEN [what] { note }                           named after the token
///            | name { note }                                   a string, unless key or pattern
///   what     = type | type number                             the number of the key spec, from 1 on
///            | '(' argument { '|' argument } ')'              one of them
///            | '{' argument { argument } '}'                  all of them
///   note     = '...' | '+...'                                 may come again; the token too
///            | '@' version | '!' version                      since when; deprecated since when
/// ```
///
/// A token of other signs stands between quotes: `""` is the empty word. A key without a number is told of by the first key spec.
///
/// Thread: one.
final class ArgumentReader {
  private static final Type[] TYPES = Type.values();

  private final List<String> words;
  private int at;

  private ArgumentReader(List<String> words) {
    this.words = words;
  }

  /// @throws IllegalArgumentException if it is not in the notation
  static List<Argument> read(String text) {
    ArgumentReader reader = new ArgumentReader(SyntaxWords.split(text));
    List<Argument> arguments = new ArrayList<>();
    while (reader.at < reader.words.size()) {
      arguments.add(reader.argument());
    }
    return List.copyOf(arguments);
  }

  private Argument argument() {
    if (!accepts("[")) {
      return one(false);
    }
    Argument optional = one(true);
    expect("]");
    return optional;
  }

  private Argument one(boolean isOptional) {
    String name = name();
    String token = isToken(peek()) ? next().replace("\"", "") : null;
    Type type = Type.PURE_TOKEN;
    int keySpec = Argument.NO_KEY_SPEC;
    List<Argument> parts = List.of();
    if (accepts("(")) {
      type = Type.ONEOF;
      parts = choices();
    } else if (accepts("{")) {
      type = Type.BLOCK;
      parts = block();
    } else if (isType(peek())) {
      String what = next();
      int number = Character.digit(what.charAt(what.length() - 1), 10);
      type = type(number < 0 ? what : what.substring(0, what.length() - 1));
      keySpec = number > 0 ? number - 1 : type == Type.KEY ? 0 : Argument.NO_KEY_SPEC;
    }
    String again = "";
    String since = null;
    String deprecated = null;
    while (peek().endsWith("...") || peek().startsWith("@") || peek().startsWith("!")) {
      String note = next();
      switch (note.charAt(0)) {
        case '@' -> since = note.substring(1);
        case '!' -> deprecated = note.substring(1);
        default -> again = note;
      }
    }
    int tilde = name.indexOf('~');
    return new Argument(
        tilde < 0 ? name : name.substring(0, tilde),
        type,
        keySpec,
        token,
        since,
        deprecated,
        isOptional,
        !again.isEmpty(),
        again.startsWith("+"),
        parts,
        name.substring(tilde + 1));
  }

  /// Reads an argument's name. The short forms leave their token or type to be read next.
  private String name() {
    String word = peek();
    if (word.endsWith("=")) {
      return next().substring(0, word.length() - 1);
    } else if (word.isEmpty() || !Character.isLetter(word.charAt(0))) {
      throw new IllegalArgumentException("invalid name: " + word);
    } else if (!isToken(word) && !word.equals("key") && !word.equals("pattern")) {
      words.set(at, "string");
    }
    return word.toLowerCase(Locale.ROOT);
  }

  private List<Argument> choices() {
    List<Argument> choices = new ArrayList<>();
    do {
      choices.add(argument());
    } while (accepts("|"));
    expect(")");
    return List.copyOf(choices);
  }

  private List<Argument> block() {
    List<Argument> parts = new ArrayList<>();
    while (!accepts("}")) {
      parts.add(argument());
    }
    return List.copyOf(parts);
  }

  private static Type type(String name) {
    for (Type type : TYPES) {
      if (type.redisName().equals(name)) {
        return type;
      }
    }
    throw new IllegalArgumentException("unknown type: " + name);
  }

  private static boolean isToken(String word) {
    return !word.isEmpty() && (word.charAt(0) == '"' || Character.isUpperCase(word.charAt(0)));
  }

  private static boolean isType(String word) {
    return word.length() > 1 && Character.isLowerCase(word.charAt(0)) && !word.endsWith("=");
  }

  private String peek() {
    return at < words.size() ? words.get(at) : "";
  }

  private String next() {
    String word = peek();
    at++;
    return word;
  }

  private boolean accepts(String word) {
    boolean is = peek().equals(word);
    at += is ? 1 : 0;
    return is;
  }

  private void expect(String word) {
    if (!accepts(word)) {
      throw new IllegalArgumentException("'" + word + "' expected, not '" + peek() + "'");
    }
  }
}
