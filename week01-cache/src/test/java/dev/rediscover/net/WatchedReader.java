package dev.rediscover.net;

import static dev.rediscover.lessons.Check.lookAt;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.StarterField;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Compares a [LineReader]'s fields with its input after each call, so that a failure names the
/// method that first violated the invariant.
final class WatchedReader {
  private final LineReader reader;
  private final InputStream in;
  private final Map<String, Optional<StarterField>> fields = new HashMap<>();

  /// The bytes that have been read, but not returned as lines.
  private final StringBuilder pending = new StringBuilder();

  private int lastCount;

  WatchedReader(int lineBytesMax, InputStream source) {
    reader = new LineReader(lineBytesMax);
    in =
        new FilterInputStream(source) {
          @Override
          public int read(byte[] into, int offset, int length) throws IOException {
            lastCount = super.read(into, offset, length);
            if (lastCount > 0) {
              pending.append(new String(into, offset, lastCount, StandardCharsets.ISO_8859_1));
            }
            return lastCount;
          }
        };
  }

  boolean fill() throws IOException {
    boolean wasFull =
        field("buffer") instanceof byte[] buffer
            && field("end") instanceof Integer end
            && end == buffer.length;
    boolean isOpen = reader.fill(in);
    if (isOpen != (lastCount >= 0)) {
      lookAt("LineReader.fill must return false exactly when in.read returns -1");
    } else if (isOpen) {
      explain(
          wasFull
              ? "LineReader.fill must keep the bytes from start to end when it makes room, "
                  + "and shift searched and end by the old value of start"
              : "LineReader.fill must read into the buffer at end, and add the count to end");
    }
    return isOpen;
  }

  boolean next(Slice line) throws IOException {
    boolean found = reader.next(line);
    int newline = pending.indexOf("\n");
    if (found != (newline >= 0)) {
      lookAt("LineReader.next must return true exactly when a \\n lies between start and end");
    } else if (found) {
      String expected = pending.substring(0, newline).replaceFirst("\r\\z", "");
      if (!expected.equals(new String(line.toBytes(), StandardCharsets.ISO_8859_1))) {
        lookAt(
            "LineReader.next must call line.set with the line's start and its length, "
                + "which excludes the \\n and one \\r before it");
      }
      pending.delete(0, newline + 1);
    }
    explain(
        found
            ? "LineReader.next must move both start and searched past the \\n of the line"
            : "LineReader.next must keep a partial line: start stays, and searched stops at end");
    return found;
  }

  private void explain(String duty) {
    if (field("buffer") instanceof byte[] buffer
        && field("start") instanceof Integer start
        && field("searched") instanceof Integer searched
        && field("end") instanceof Integer end) {
      int newline = pending.indexOf("\n");
      boolean holds =
          0 <= start
              && start <= searched
              && searched <= end
              && end <= buffer.length
              && (newline < 0 || searched <= start + newline)
              && new String(buffer, start, end - start, StandardCharsets.ISO_8859_1)
                  .equals(pending.toString());
      if (!holds) {
        lookAt(duty + "; it left start = " + start + ", searched = " + searched + ", end = " + end);
      }
    }
  }

  private Object field(String name) {
    return fields
        .computeIfAbsent(name, _ -> StarterField.of(reader, name))
        .map(StarterField::get)
        .orElse(null);
  }
}
