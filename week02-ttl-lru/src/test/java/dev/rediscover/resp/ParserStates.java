package dev.rediscover.resp;

import static dev.rediscover.lessons.Check.lookAt;

import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.StarterField;
import java.util.List;

/// Takes a reader through the lesson's state machine, so that a failure names the first wrong
/// transition. It fails no test, because a correct solution may keep its state differently.
final class ParserStates {
  private static final String COMMAND = "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n";
  private static final int UNKNOWN = RespReaderBase.UNKNOWN;

  /// The fields after the first `bytes` bytes of the command, and the rule that leads there.
  private record State(int bytes, int at, int wordsLeft, int wordLength, String duty) {}

  private static final List<State> STATES =
      List.of(
          new State(
              2,
              0,
              0,
              UNKNOWN,
              "until a line is complete, find returns NOT_YET without moving at, and "
                  + "readCount and readArray return false"),
          new State(
              4,
              4,
              2,
              UNKNOWN,
              "readCount stores the digits between the * and find's index in wordsLeft, "
                  + "and moves at past the \\r\\n; readArray then waits for a length"),
          new State(
              8,
              8,
              2,
              3,
              "readLength stores the digits between the $ and the next \\r in wordLength, "
                  + "and moves at past the \\r\\n; readArray then waits for the bytes"),
          new State(12, 8, 2, 3, "readArray waits until wordLength + 2 bytes have arrived"),
          new State(
              13,
              13,
              1,
              UNKNOWN,
              "once wordLength + 2 bytes have arrived, readArray moves at past them, "
                  + "resets wordLength to UNKNOWN, decrements wordsLeft and continues"));

  private ParserStates() {}

  static void explainArrays() {
    for (State state : STATES) {
      explain(state, 1, state.duty());
    }
    for (State state : STATES) {
      explain(
          state,
          2,
          "readArray resumes where it stopped: it reads a count only if wordsLeft is "
              + "0, and a length only if wordLength is UNKNOWN");
    }
  }

  private static void explain(State state, int calls, String duty) {
    String input = COMMAND.substring(0, state.bytes());
    String advice =
        "in RespReader.readArray or a method that it calls: "
            + duty
            + "; after "
            + Show.show(input)
            + ", ";
    var reader = new RespReader(RespLimits.DEFAULT);
    var words = new Words();
    reader.feed(Feeding.latin1(input), 0, input.length());
    try {
      for (int call = 0; call < calls; call++) {
        if (reader.next(words)) {
          lookAt(advice + "readArray returned true");
        }
      }
    } catch (RuntimeException thrown) {
      lookAt(advice + "the parser threw " + thrown.getClass().getSimpleName());
    }
    compare(reader, "wordsLeft", state.wordsLeft(), advice);
    compare(reader, "at", state.at(), advice);
    compare(reader, "wordLength", state.wordLength(), advice);
  }

  static void explainInline() {
    explainArrays();
    var reader = new RespReader(RespLimits.DEFAULT);
    var words = new Words();
    try {
      reader.feed(Feeding.latin1("##PI"), 2, 4);
      reader.next(words);
      if (StarterField.read(reader, "looked") instanceof Integer looked && looked > 2) {
        lookAt("RespReader.find must store in looked a number of bytes from at, not an index");
      }
      reader.release();
      reader.feed(Feeding.latin1("NG\n"), 0, 3);
      if (!reader.next(words) || reader.pendingBytes() != 0) {
        lookAt(
            "RespReader.readInline must split a whole line, move at past its \\n and return true");
      }
      compare(
          reader, "looked", 0, "RespReader.readInline must reset looked after a complete line; ");
    } catch (ProtocolException | IndexOutOfBoundsException thrown) {
      lookAt(
          "RespReader.readInline failed on a valid line in two reads: it must return false on "
              + "NOT_YET, and throw only if split returns false");
    }
  }

  private static void compare(RespReader reader, String name, int expected, String advice) {
    if (StarterField.read(reader, name) instanceof Integer actual && actual != expected) {
      lookAt(advice + name + " is " + actual + " instead of " + expected);
    }
  }
}
