package dev.rediscover.history;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// A key with a string. Answers are as `redis-cli` shows them, without quotes: `OK`, `5`, `(nil)`.
///
/// `CAS key old new` sets a key to `new` if it is `old`, and answers 1 or 0; `(nil)` is no value.
public final class Register implements Model<String> {
  /// The answer where there is no value.
  public static final String NIL = "(nil)";

  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");

  private final String first;

  /// Begins without a value.
  public Register() {
    this(null);
  }

  /// @param first the value at the start, or null for none
  public Register(String first) {
    this.first = first;
  }

  @Override
  public String first() {
    return first;
  }

  @Override
  public Step<String> run(String value, List<String> command) {
    return switch (command.getFirst()) {
      case "GET" -> new Step<>(value, text(value));
      case "SET" -> new Step<>(command.get(2), "OK");
      case "DEL" -> new Step<>(null, value == null ? "0" : "1");
      case "INCR" -> {
        if (value != null && !NUMBER.matcher(value).matches()) {
          yield new Step<>(value, "ERR value is not an integer or out of range");
        }
        String next = Long.toString(value == null ? 1 : Long.parseLong(value) + 1);
        yield new Step<>(next, next);
      }
      case "APPEND" -> {
        String longer = Objects.requireNonNullElse(value, "") + command.get(2);
        yield new Step<>(longer, Integer.toString(longer.length()));
      }
      case "CAS" -> {
        boolean isSame = text(value).equals(command.get(2));
        String next = command.get(3);
        yield new Step<>(!isSame ? value : next.equals(NIL) ? null : next, isSame ? "1" : "0");
      }
      default -> throw new IllegalArgumentException("no such command: " + command);
    };
  }

  @Override
  public boolean isRead(List<String> command, String answer) {
    return switch (command.getFirst()) {
      case "GET" -> true;
      case "DEL", "CAS" -> answer.equals("0");
      default -> false;
    };
  }

  private static String text(String value) {
    return Objects.requireNonNullElse(value, NIL);
  }
}
