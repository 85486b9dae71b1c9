package dev.rediscover.resp;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.StarterField;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Gives bytes to a reader in pieces, as a network might, and tells what came out.
///
/// Each piece lies in a buffer of its own that is overwritten with `#` once the reader has released
/// it: a reader that keeps to itself what was only lent shows it.
final class Feeding {
  private static final String PLAIN_ARRAYS = "(\\*\\d+\r\n(\\$\\d+\r\n\\w*\r\n)++)++";

  private final RespReader reader;
  private final List<List<String>> commands = new ArrayList<>();
  private String error;

  private Feeding(RespLimits limits) {
    reader = new RespReader(limits);
  }

  /// The commands that were read, a string with a letter for each byte (Latin-1) for each word, and
  /// the line of the error that ended the reader.
  record Parsed(List<List<String>> commands, String error) {
    @Override
    public String toString() {
      var words = commands.stream().limit(20).map(Show::show).toList();
      String more = commands.size() > 20 ? " and " + (commands.size() - 20) + " more" : "";
      String end = error == null ? "" : " then the error " + Show.show(error);
      String count = commands.size() + (commands.size() == 1 ? " command " : " commands ");
      return (count + String.join(" ", words)).strip() + more + end;
    }
  }

  static byte[] latin1(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /// What should come out.
  static Parsed parsed(List<List<String>> commands) {
    return new Parsed(commands, null);
  }

  /// One command that should come out.
  static Parsed parsed(String... words) {
    return parsed(List.of(List.of(words)));
  }

  /// An error that should come out, without its prefix, behind no commands.
  static Parsed error(String what) {
    return new Parsed(List.of(), "ERR Protocol error: " + what);
  }

  /// Feeds all bytes at once.
  static Parsed whole(String bytes) {
    return whole(bytes, RespLimits.DEFAULT);
  }

  static Parsed whole(String bytes, RespLimits limits) {
    return cut(latin1(bytes), limits);
  }

  static Parsed byteByByte(String bytes) {
    return byteByByte(bytes, RespLimits.DEFAULT);
  }

  static Parsed byteByByte(String bytes, RespLimits limits) {
    int[] cuts = new int[Math.max(0, bytes.length() - 1)];
    Arrays.setAll(cuts, i -> i + 1);
    return cut(latin1(bytes), limits, cuts);
  }

  /// Feeds the bytes in pieces that end at `cuts`, which rise, and at the end.
  static Parsed cut(byte[] bytes, RespLimits limits, int... cuts) {
    Feeding feeding = new Feeding(limits);
    int from = 0;
    for (int to : cuts) {
      feeding.piece(bytes, from, to);
      from = to;
    }
    feeding.piece(bytes, from, bytes.length);
    feeding.checkNotSwallowed(bytes);
    return new Parsed(feeding.commands, feeding.error);
  }

  /// Explains why a command was consumed without a result.
  private void checkNotSwallowed(byte[] bytes) {
    if (commands.isEmpty()
        && error == null
        && reader.pendingBytes() == 0
        && text(bytes).matches("(?s)(\\*[1-9]\r|[A-Z]).*")) {
      rule("fill the words that you were given, with words.add or InlineCommand.split; "
              + "assigning the parameter (words = ...) changes nothing for the caller")
          .did("feed " + Show.show(bytes))
          .expect("a command's arguments in words")
          .got("your method returned true, but words is empty");
    }
  }

  private void piece(byte[] bytes, int from, int to) {
    // A few bytes before and behind, as in a shared buffer.
    byte[] buffer = new byte[to - from + 4];
    Arrays.fill(buffer, (byte) '#');
    System.arraycopy(bytes, from, buffer, 2, to - from);
    Words words = new Words();
    try {
      reader.feed(buffer, 2, 2 + to - from);
      while (reader.next(words)) {
        commands.add(texts(words));
      }
    } catch (ProtocolException malformed) {
      if (error != null) {
        throw new AssertionError("a second error: " + malformed.getMessage(), malformed);
      }
      error = malformed.getMessage();
    } catch (UnsupportedOperationException unwritten) {
      checkNotTakenForInline(bytes, unwritten);
      throw unwritten;
    }
    reader.release();
    Arrays.fill(buffer, (byte) '#');
  }

  /// Bytes that a wrong array parser leaves over reach the placeholder of step 2, which would make
  /// step 1 look unwritten.
  private static void checkNotTakenForInline(byte[] bytes, Exception unwritten) {
    if (unwritten.getStackTrace()[0].getMethodName().equals("readInline")
        && text(bytes).matches(PLAIN_ARRAYS)) {
      rule("readArray returns true only when at is past the whole command; check that number gets "
              + "only the digits, and that at skips each \\r\\n")
          .did("feed " + Show.show(bytes))
          .expect("every byte parsed as part of an array")
          .got("bytes left over, which were passed to readInline");
    }
  }

  static List<String> texts(Words words) {
    var texts = new ArrayList<String>();
    for (int i = 0; i < words.count(); i++) {
      texts.add(word(words, i));
    }
    return texts;
  }

  /// An argument outside the input fails after the parser has returned, so a stack trace would not
  /// show the learner's code.
  private static String word(Words words, int i) {
    try {
      return text(words.word(i).toBytes());
    } catch (IndexOutOfBoundsException outside) {
      boolean isLocated =
          StarterField.of(words, "array").orElseThrow().get() instanceof byte[] array
              && array.length > 0;
      rule(isLocated
              ? "words.add takes an offset from start and a length that has arrived; check also "
                  + "that number gets only the digits, and that at skips each \\r\\n"
              : "readArray must call words.locate(array, start) before it returns true")
          .did("next(words) returned true", "words.word(" + i + ")")
          .expect("an argument")
          .got(isLocated ? "a range outside the input" : "words.locate was never called");
      throw outside;
    }
  }

  /// The bytes of a command.
  static String frame(String... words) {
    return frame(List.of(words));
  }

  static String frame(List<String> words) {
    var frame = new StringBuilder("*").append(words.size()).append("\r\n");
    for (String word : words) {
      frame.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return frame.toString();
  }
}
