package dev.rediscover.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// How the node is to end: the words of SHUTDOWN, and of the settings for signals.
///
/// @param saves whether a snapshot is wanted, whatever the settings say
/// @param savesNot whether none is wanted, whatever they say
/// @param now whether replicas that are behind are not waited for
/// @param force whether it ends even if something can't be written
public record ShutdownMode(boolean saves, boolean savesNot, boolean now, boolean force) {
  private static final List<String> WORDS = List.of("default", "save", "nosave", "now", "force");

  /// Reads the words, in any case and order.
  ///
  /// @throws IllegalArgumentException if it is something else, or both `save` and `nosave`
  public static ShutdownMode parse(String text) {
    List<String> words = List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s+"));
    if (!WORDS.containsAll(words)) {
      throw new IllegalArgumentException(
          "argument(s) must be one of the following: " + String.join(", ", WORDS));
    }
    if (words.contains("save") && words.contains("nosave")) {
      throw new IllegalArgumentException("save and nosave are mutually exclusive");
    }
    return new ShutdownMode(
        words.contains("save"),
        words.contains("nosave"),
        words.contains("now"),
        words.contains("force"));
  }

  /// The text of the setting.
  @Override
  public String toString() {
    List<String> words = new ArrayList<>();
    boolean[] flags = {saves, savesNot, now, force};
    for (int i = 0; i < flags.length; i++) {
      if (flags[i]) {
        words.add(WORDS.get(i + 1));
      }
    }
    return words.isEmpty() ? WORDS.getFirst() : String.join(" ", words);
  }
}
