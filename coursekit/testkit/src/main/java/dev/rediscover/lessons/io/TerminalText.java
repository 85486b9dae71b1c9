package dev.rediscover.lessons.io;

import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Adapts text to a terminal without Unicode, which prints `?` for each character that it lacks.
@NullMarked
public final class TerminalText {
  private static final String SYMBOLS = "✓✗·◐×─━═–—−┄│┃║├┤▶►→◀◄←▲↑▼↓";
  private static final String IN_ASCII = "+x./x--=---.|||||>>><<<^^vv";

  private TerminalText() {}

  /// Replaces what `charset` lacks: marks and drawings with ASCII, and the rest with Java escapes.
  public static String printable(String text, Charset charset) {
    CharsetEncoder encoder = charset.newEncoder();
    if (charset.equals(StandardCharsets.UTF_8) || encoder.canEncode(text)) {
      return text;
    }
    var result = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      int symbol = SYMBOLS.indexOf(character);
      if (encoder.canEncode(character)) {
        result.append(character);
      } else if (symbol >= 0) {
        result.append(IN_ASCII.charAt(symbol));
      } else if (character == '…') {
        result.append("...");
      } else if (Character.UnicodeBlock.BOX_DRAWING.equals(Character.UnicodeBlock.of(character))) {
        result.append('+');
      } else {
        result.append("\\u").append(HexFormat.of().toHexDigits(character));
      }
    }
    return result.toString();
  }

  /// Applies [#printable] to the text that this JVM prints from now on.
  public static void adaptStandardStreams() {
    System.setOut(adapt(System.out));
    System.setErr(adapt(System.err));
  }

  static PrintStream adapt(PrintStream target) {
    if (target.charset().equals(StandardCharsets.UTF_8)) {
      return target;
    }
    // In a subclass, println, printf and append call print.
    return new PrintStream(target, true, target.charset()) {
      @Override
      public void print(@Nullable String text) {
        super.print(printable(String.valueOf(text), charset()));
      }

      @Override
      public void print(@Nullable Object value) {
        print(String.valueOf(value));
      }
    };
  }
}
