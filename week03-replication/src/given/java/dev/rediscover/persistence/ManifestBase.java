package dev.rediscover.persistence;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The given part of [Manifest]: the names of its files, and its text. It is an interface because a
/// record cannot extend a class.
@NullMarked
public interface ManifestBase {
  // A learner's Manifest may still have its own parser, which uses these two constants.
  int LINE_BYTES_MAX = 1024;
  String WRONG_FORM = "Invalid AOF manifest file format: expected file NAME seq NUMBER type b|h|i";

  /// The base file, or null before the first rewrite.
  @Nullable LogPart base();

  /// The obsolete files that are still to be deleted.
  List<LogPart> history();

  /// The incremental files, oldest first.
  List<LogPart> increments();

  /// Whether there is no file to replay.
  default boolean isEmpty() {
    return base() == null && increments().isEmpty();
  }

  /// The files to replay, in order.
  default List<LogPart> parts() {
    List<LogPart> parts = new ArrayList<>();
    if (base() != null) {
      parts.add(base());
    }
    parts.addAll(increments());
    return parts;
  }

  /// The next incremental file.
  ///
  /// @param log the prefix of all file names, such as `appendonly.aof`
  default LogPart nextIncrement(String log) {
    long last = 0;
    for (LogPart part : increments()) {
      last = Math.max(last, part.number());
    }
    for (LogPart part : history()) {
      last = part.name().contains(".incr.") ? Math.max(last, part.number()) : last;
    }
    return new LogPart(log + "." + (last + 1) + ".incr.aof", last + 1, LogPart.Kind.INCREMENT);
  }

  /// The next base file.
  ///
  /// @param format `rdb` or `aof`
  default LogPart nextBase(String log, String format) {
    long last = base() == null ? 0 : base().number();
    for (LogPart part : history()) {
      last = part.name().contains(".base.") ? Math.max(last, part.number()) : last;
    }
    return new LogPart(log + "." + (last + 1) + ".base." + format, last + 1, LogPart.Kind.BASE);
  }

  /// The text of the file.
  default String format() {
    StringBuilder text = new StringBuilder();
    if (base() != null) {
      text.append(base().line());
    }
    // As in Redis, the newest history file comes first.
    history().reversed().forEach(part -> text.append(part.line()));
    increments().forEach(part -> text.append(part.line()));
    return text.toString();
  }
}
