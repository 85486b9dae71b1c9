package dev.rediscover.config;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// One setting of the server: `maxmemory`, `port` …
///
/// Thread: engine, once the server runs.
///
/// @param <T> what its text means
public final class Setting<T> {
  /// Who may change the setting while the server runs.
  public enum Change {
    /// CONFIG SET may.
    ANY_TIME,
    /// Nobody: it is read at the start.
    AT_START,
    /// CONFIG SET may if `enable-protected-configs` allows it.
    PROTECTED
  }

  private final String name;
  private final SettingKind<T> kind;
  private final Change change;
  private final String help;
  private final T start;
  private String alias;
  private boolean hidden;
  private boolean secret;
  private boolean staysWhileLoading;
  private boolean isGiven;
  private T value;
  private Consumer<T> applied = nothing -> {};
  private Consumer<T> check = _ -> {};

  Setting(String name, SettingKind<T> kind, String value, Change change, String help) {
    this.name = name;
    this.kind = kind;
    this.change = change;
    this.help = help;
    this.value = kind.parser().parse(value, null);
    this.start = this.value;
  }

  /// Gives it a second name, an older one.
  Setting<T> alias(String otherName) {
    alias = otherName;
    return this;
  }

  /// Hides it from those who don't know its name.
  Setting<T> hidden() {
    hidden = true;
    return this;
  }

  /// Marks it as a credential.
  Setting<T> secret() {
    secret = true;
    return this;
  }

  boolean isSecret() {
    return secret;
  }

  /// The default value as CONFIG GET shows it.
  public String defaultText() {
    return kind.formatter().apply(start);
  }

  /// Nobody may change it while data are loaded.
  Setting<T> staysWhileLoading() {
    staysWhileLoading = true;
    return this;
  }

  public String name() {
    return name;
  }

  /// Its names: one, or an older one too.
  public List<String> names() {
    return alias == null ? List.of(name) : List.of(name, alias);
  }

  /// Whether only those find it who know its name.
  public boolean isHidden() {
    return hidden;
  }

  /// Whether nobody may change it at the moment.
  ///
  /// @param isLoading whether data are loaded
  public boolean stays(boolean isLoading) {
    return staysWhileLoading && isLoading;
  }

  /// Whether it says what it said when nothing was set.
  public boolean isDefault() {
    return text().equals(defaultText());
  }

  public SettingKind<T> kind() {
    return kind;
  }

  public Change change() {
    return change;
  }

  /// One line for `--help`.
  public String help() {
    return help;
  }

  public T get() {
    return value;
  }

  /// The value as CONFIG GET shows it.
  public String text() {
    return kind.formatter().apply(value);
  }

  /// Sets the value from its text and applies it.
  ///
  /// @throws IllegalArgumentException if the text means nothing: the message says what it must be
  public void set(String text) {
    change(text);
    apply();
  }

  /// Sets the value from its text, and nobody hears of it yet: others may have to change with it.
  ///
  /// @throws IllegalArgumentException if the text means nothing: the message says what it must be
  public void change(String text) {
    T parsed = kind.parser().parse(text, value);
    check.accept(parsed);
    value = parsed;
  }

  /// Refuses the current value and every later one unless it meets a condition. Unlike a listener,
  /// this acts before another setting of the same CONFIG SET can use the value.
  public void require(Predicate<T> condition, String refusal) {
    if (!condition.test(value)) {
      throw new IllegalArgumentException(name + " " + text() + ": " + refusal);
    }
    check =
        check.andThen(next -> {
          if (!condition.test(next)) {
            throw new IllegalArgumentException(refusal);
          }
        });
  }

  /// Lets the value have its effect.
  ///
  /// @throws IllegalArgumentException if it can't: the message says why
  public void apply() {
    applied.accept(value);
  }

  /// As [#set(String)], from the words of a line or of flags.
  void set(List<String> words) {
    if (words.isEmpty() && !mayBeNothing() || words.size() > 1 && kind.isOneWord()) {
      throw new IllegalArgumentException("wrong number of arguments");
    }
    set(String.join(" ", words));
    isGiven = true;
  }

  /// Whether a file or a flag has set it.
  public boolean isGiven() {
    return isGiven;
  }

  /// Whether no word at all means something: `save` with nothing behind it is no save point.
  private boolean mayBeNothing() {
    try {
      kind.parser().parse("", value);
      return !kind.isOneWord();
    } catch (IllegalArgumentException needsWords) {
      return false;
    }
  }

  /// Runs `action` with the value now and after each change.
  public void whenSet(Consumer<T> action) {
    applied = applied.andThen(action);
    action.accept(value);
  }
}
