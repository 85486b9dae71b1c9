package dev.rediscover.lessons.progress;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Splits a Java file into its methods and fields, without comments and white space.
///
/// Every command and test run needs this, so it avoids starting the compiler as `SourceMembers`
/// does. It accepts any text, because the learner's file may not compile.
@NullMarked
public final class MemberTokens {
  private static final Pattern TOKEN =
      Pattern.compile(
          "[\\w$]++|//[^\n]*+|/\\*.*?(?:\\*/|\\z)|\"\"\".*?\"\"\"|@[\\w.]++(?:\\([^)]*+\\)?)?"
              + "|\"(?:[^\"\\\\\n]++|\\\\.)*+\"?|'(?:[^'\\\\\n]++|\\\\.)*+'?|\\S",
          Pattern.DOTALL);
  private static final Set<String> TYPES = Set.of("class", "interface", "enum", "record");
  private static final Set<String> AFTER_NAME = Set.of("(", "=", ";", "{");

  /// Identifies a member across edits.
  ///
  /// @param commas the number of commas in a method's parameters, which separates most overloads;
  ///     -1 for a field
  public record MemberKey(String type, String name, int commas) {
    /// The key of a type's header, and of enum constants that no semicolon follows.
    static MemberKey declarationOf(String type) {
      return new MemberKey(type, "class", -1);
    }

    /// Whether some code calls this method or names this field.
    boolean isUsedIn(String code) {
      return commas < 0
          ? code.contains(" " + name + " ")
          : code.contains(" " + name + " (") || code.contains(": : " + name + " ");
    }
  }

  private MemberTokens() {}

  /// The tokens of each member, separated by spaces.
  public static Map<MemberKey, String> of(String text) {
    var members = new HashMap<>(withDeclarations(text));
    members.keySet().removeIf(key -> key.equals(MemberKey.declarationOf(key.type())));
    return members;
  }

  /// The same, with each type's [MemberKey#declarationOf].
  static Map<MemberKey, String> withDeclarations(String text) {
    var members = new HashMap<MemberKey, String>();
    BiConsumer<MemberKey, List<String>> add =
        (key, code) -> members.merge(key, String.join(" ", code), String::concat);
    var types = new ArrayDeque<String>();
    var tokens = new ArrayList<String>();
    int depth = 0;
    for (String token : tokens(text)) {
      tokens.add(token);
      if (token.equals("{")) {
        Optional<String> type = depth == 0 ? declaredType(tokens) : Optional.empty();
        if (type.isPresent()) {
          types.push(type.get());
          add.accept(MemberKey.declarationOf(type.get()), tokens);
          tokens.clear();
        } else {
          depth++;
        }
      } else if (token.equals("}") && depth == 0) {
        if (!types.isEmpty()) {
          add.accept(MemberKey.declarationOf(types.pop()), tokens);
        }
        tokens.clear();
      } else if (token.equals("}") || token.equals(";")) {
        depth -= token.equals("}") ? 1 : 0;
        if (depth == 0) {
          if (!types.isEmpty()) {
            add.accept(key(types.getFirst(), tokens), tokens);
          }
          tokens.clear();
        }
      }
    }
    return members;
  }

  private static List<String> tokens(String text) {
    return TOKEN
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(
            token -> !token.startsWith("//") && !token.startsWith("/*") && !token.startsWith("@"))
        .toList();
  }

  private static Optional<String> declaredType(List<String> tokens) {
    return head(tokens).stream().dropWhile(token -> !TYPES.contains(token)).skip(1).findFirst();
  }

  private static MemberKey key(String type, List<String> tokens) {
    List<String> head = head(tokens);
    int end = tokens.indexOf(")");
    boolean isMethod = tokens.get(head.size()).equals("(") && end > head.size();
    int commas = isMethod ? Collections.frequency(tokens.subList(head.size(), end), ",") : -1;
    return new MemberKey(type, head.isEmpty() ? "" : head.getLast(), commas);
  }

  private static List<String> head(List<String> tokens) {
    return tokens.stream().takeWhile(token -> !AFTER_NAME.contains(token)).toList();
  }
}
