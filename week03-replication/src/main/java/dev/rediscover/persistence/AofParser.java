package dev.rediscover.persistence;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Finds the end of one AOF record, which is a command or an annotation.
///
/// ```
///   command      *2\r\n$3\r\nDEL\r\n$1\r\nk\r\n
///   annotation   #TS:1700000000\r\n
/// ```
///
/// Thread: any one at a time.
@NullMarked
final class AofParser {
  // The limits of a count or a length, which the given code checks.
  static final int MAX_DIGITS = 10;
  static final int MAX_NUMBER = 1 << 30;

  final AofInput input;

  /// The index just past the record, and so its length.
  int position;

  AofParser(AofInput input) {
    this.input = input;
  }

  /// Exercise 3.2: parses the record that starts at index 0 of [#input]. If it is complete,
  /// [#position] is its length afterwards.
  ///
  /// @throws DamagedLogException if the record is malformed
  ParseResult parse() throws IOException {
    throw new UnsupportedOperationException(
        "exercise 3.2: advance over one record, and report what it is");
  }
}
