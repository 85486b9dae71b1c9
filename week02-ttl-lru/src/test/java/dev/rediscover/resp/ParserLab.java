package dev.rediscover.resp;

import dev.rediscover.lessons.Show;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Feeds your [RespReader] one read at a time, and prints the commands that each read completes and
/// the number of bytes kept. It stops at the first method of exercise 2.8 that is not written yet.
public final class ParserLab {
  private static final List<String> READS =
      List.of(
          "*2\r\n$3",
          "\r\nGE",
          "T\r\n$1\r\nk\r\n",
          "PING\r\nSET k \"a",
          " b\"\r\n",
          "*1\r\n$4294967297\r\n");

  private ParserLab() {}

  public static void main(String[] args) {
    var reader = new RespReader(RespLimits.DEFAULT);
    try {
      for (String read : READS) {
        System.out.printf(Locale.ROOT, "%-24s %s%n", Show.show(read), feed(reader, read));
      }
    } catch (UnsupportedOperationException e) {
      System.out.println("The rest needs " + e.getMessage());
    }
  }

  private static String feed(RespReader reader, String read) {
    byte[] bytes = Feeding.latin1(read);
    var words = new Words();
    var commands = new ArrayList<List<String>>();
    try {
      reader.feed(bytes, 0, bytes.length);
      while (reader.next(words)) {
        commands.add(Feeding.texts(words));
      }
    } catch (ProtocolException e) {
      return e.getMessage();
    }
    reader.release();
    return commands + ", " + reader.pendingBytes() + " bytes kept";
  }
}
