package dev.rediscover.command;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;

/// What SCAN and its relatives are told: where to go on, what to show, how much to look at.
///
/// You may skip this file: no exercise asks for it.
///
/// Thread: engine.
public final class ScanOptions {
  private static final long COUNT = 10;

  private final long cursor;
  private long count = COUNT;
  private GlobPattern pattern;
  private String type;
  private boolean withValues = true;

  private ScanOptions(long cursor) {
    this.cursor = cursor;
  }

  /// `cursor [MATCH pattern] [COUNT count]`, from a word on.
  ///
  /// @throws RespError if the words are something else
  public static ScanOptions of(Call call, int cursorAt) {
    return parse(call, cursorAt, false, false);
  }

  /// As [#of(Call, int)], and `[TYPE type]`.
  public static ScanOptions withType(Call call, int cursorAt) {
    return parse(call, cursorAt, true, false);
  }

  /// As [#of(Call, int)], and `[NOVALUES]`.
  public static ScanOptions ofHash(Call call, int cursorAt) {
    return parse(call, cursorAt, false, true);
  }

  private static ScanOptions parse(Call call, int cursorAt, boolean typed, boolean isHash) {
    ScanOptions options = new ScanOptions(cursor(call.word(cursorAt)));
    for (int i = cursorAt + 1; i < call.count(); i += 2) {
      if (call.is(i, "NOVALUES")) {
        if (!isHash) {
          throw new RespError("ERR NOVALUES option can only be used in HSCAN");
        }
        options.withValues = false;
        // This option has no argument.
        i--;
      } else if (i + 1 == call.count()) {
        throw RespError.syntax();
      } else if (call.is(i, "COUNT")) {
        options.count = call.integer(i + 1);
        if (options.count < 1) {
          throw RespError.syntax();
        }
      } else if (call.is(i, "MATCH")) {
        GlobPattern pattern = GlobPattern.of(call.word(i + 1));
        options.pattern = pattern.matchesAll() ? null : pattern;
      } else if (typed && call.is(i, "TYPE")) {
        options.type = call.word(i + 1).toString();
      } else {
        throw RespError.syntax();
      }
    }
    return options;
  }

  /// The number of 64 bits without a sign that a word spells. Redis lets C read it: a NUL ends it,
  /// nothing at all is 0, and a sign is allowed.
  ///
  /// @throws RespError if it spells none
  public static long cursor(Slice word) {
    Slice bytes = word.untilNul();
    String text = bytes.toString();
    boolean signed = text.startsWith("-") || text.startsWith("+");
    String digits = signed ? text.substring(1) : text;
    // Java would also accept a second sign, and digits that are not ASCII.
    boolean plain = !digits.startsWith("+") && text.length() == bytes.length();
    try {
      if (text.isEmpty()) {
        return 0;
      }
      if (plain) {
        long value = Long.parseUnsignedLong(digits);
        return text.startsWith("-") ? -value : value;
      }
    } catch (NumberFormatException _) {
      // Too large: not a cursor either.
    }
    throw new RespError("ERR invalid cursor");
  }

  /// Where to go on; 0 at the start.
  public long cursor() {
    return cursor;
  }

  /// About how many to look at.
  public long count() {
    return count;
  }

  /// The type to show, or null for all.
  public String type() {
    return type;
  }

  /// Whether HSCAN returns the values with the fields.
  public boolean withValues() {
    return withValues;
  }

  boolean hasPattern() {
    return pattern != null;
  }

  /// Whether a key or an element is to be shown.
  public boolean matches(Slice element) {
    return pattern == null || pattern.matches(element);
  }
}
