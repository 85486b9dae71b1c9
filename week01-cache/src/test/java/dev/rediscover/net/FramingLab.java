package dev.rediscover.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Show;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Gives your [LineReader] a stream in awkward pieces and prints the lines of each read.
public final class FramingLab {
  private FramingLab() {}

  public static void main(String[] args) throws IOException {
    var reader = new LineReader(LineReader.LINE_BYTES_MAX);
    var line = new Slice();
    try {
      for (String piece : List.of("GET a\r\nSET b", " 100", "\r", "\nPING\nDBSIZE\n")) {
        reader.fill(new ByteArrayInputStream(piece.getBytes(US_ASCII)));
        var lines = new ArrayList<String>();
        while (reader.next(line)) {
          lines.add(line.toString());
        }
        System.out.printf(Locale.ROOT, "%-20s %s%n", Show.show(piece), lines);
      }
    } catch (UnsupportedOperationException e) {
      System.out.println("The rest needs " + e.getMessage());
    }
  }
}
