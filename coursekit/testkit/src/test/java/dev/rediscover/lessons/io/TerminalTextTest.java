package dev.rediscover.lessons.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalTextTest {
  @ParameterizedTest
  @CsvSource({
    "windows-1252, ├──┤ ├─┄ └─▶ ↓, |--| |-. +-> v",
    "windows-1252, ✓ José 日, + José \\u65e5",
    "US-ASCII, ✗ encodes é as…, x encodes \\u00e9 as...",
    "US-ASCII, 😀, \\ud83d\\ude00",
    "UTF-8, ✓ ├─┤ é, ✓ ├─┤ é"
  })
  void missingCharacters_becomeAsciiOrEscapes(Charset charset, String text, String expected) {
    var bytes = new ByteArrayOutputStream();
    try (PrintStream out = TerminalText.adapt(new PrintStream(bytes, true, charset))) {
      out.println(text);
      out.printf(Locale.ROOT, "%s%n", text);
      out.print((Object) text);
    }
    assertThat(bytes.toString(charset).lines()).containsExactly(expected, expected, expected);
  }
}
