package dev.rediscover.design.support;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Turns commands and replies into labels that are the same on every run.
final class DiagramLabels {
  private static final Pattern TOKEN =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{32,}");

  /// Unix time in seconds, milliseconds or microseconds.
  private static final Pattern TIME =
      Pattern.compile("\\b[12](\\d{9}(\\d{3}){0,2}|\\.\\d+E(9|12|15))\\b");

  private static final String CONSTRUCTOR = "<init>";

  private final Map<String, String> replacements = new LinkedHashMap<>();
  private final Map<String, String> tokens = new HashMap<>();
  private final Class<?> design;

  DiagramLabels(Class<?> design) {
    this.design = design;
  }

  /// Puts the design's public method that is running on this thread before a request, if any.
  String withOperation(String request) {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .filter(frame -> frame.getClassName().equals(design.getName()))
                .map(StackFrame::getMethodName)
                .filter(name -> name.equals(CONSTRUCTOR) || isPublic(name))
                .findFirst())
        .map(name -> (name.equals(CONSTRUCTOR) ? "new" : name) + ": " + request)
        .orElse(request);
  }

  private boolean isPublic(String name) {
    return Stream.of(design.getMethods()).anyMatch(method -> method.getName().equals(name));
  }

  /// Shows a script as a call with its arguments, because its text and keys would fill the line.
  String command(List<String> words) {
    List<String> shown = words.stream().map(DiagramLabels::word).toList();
    if (!words.getFirst().startsWith("EVAL") || words.size() < 3) {
      return String.join(" ", shown);
    }
    long keys = words.get(2).matches("\\d{1,9}") ? Long.parseLong(words.get(2)) : 0;
    String arguments = String.join(", ", shown.stream().skip(3 + keys).toList());
    return ("script " + scriptName(words.get(1))).strip() + "(" + arguments + ")";
  }

  /// The name of the design's longest constant that ends the script, or an empty string.
  private String scriptName(String script) {
    return Stream.of(design.getDeclaredFields())
        .filter(field -> !text(field).isBlank() && script.endsWith(text(field)))
        .max(Comparator.comparingInt(field -> text(field).length()))
        .map(Field::getName)
        .orElse("");
  }

  private static String text(Field field) {
    try {
      boolean readable = Modifier.isStatic(field.getModifiers()) && field.trySetAccessible();
      return readable && field.get(null) instanceof String value ? value : "";
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Cannot read " + field, e);
    }
  }

  static String reply(Object reply) {
    return switch (reply) {
      case null -> "nil";
      case byte[] bytes -> word(new String(bytes, StandardCharsets.UTF_8));
      case List<?> items -> items.stream().map(DiagramLabels::reply).toList().toString();
      case Exception error -> String.valueOf(error.getMessage());
      default -> reply.toString();
    };
  }

  private static String word(String text) {
    if (text.isEmpty()) {
      return "\"\"";
    }
    return text.contains("\n") ? "<text>" : text;
  }

  void replace(String regex, String replacement) {
    replacements.put(regex, replacement);
  }

  /// Applies the replacements, numbers the random tokens and hides the timestamps.
  String clean(String label) {
    String text = label;
    for (var replacement : replacements.entrySet()) {
      text = text.replaceAll(replacement.getKey(), replacement.getValue());
    }
    text = TOKEN.matcher(text).replaceAll(match -> alias(match.group()));
    return TIME.matcher(text).replaceAll("<time>");
  }

  private String alias(String token) {
    return tokens.computeIfAbsent(token, _ -> "<id" + (tokens.size() + 1) + ">");
  }
}
