package dev.rediscover.tools.watch;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rediscover.lessons.board.ScreenSize;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Measures the terminal for a command that only prints. It asks `stty`, because JLine sets the
/// terminal's attributes, which would stop a job in the background.
@NullMarked
public final class TerminalSize {
  private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("(\\d{1,5}) (\\d{1,5})\\s*");

  private TerminalSize() {}

  /// The default size if the output is redirected or there is no `stty`, as on Windows.
  @SuppressWarnings("SystemConsoleNull") // Since JDK 25, it is null again without a terminal.
  public static ScreenSize read() {
    Console console = System.console();
    if (console == null || !console.isTerminal()) {
      return ScreenSize.DEFAULT;
    }
    var stty = new ProcessBuilder("stty", "size").redirectInput(Redirect.INHERIT);
    try (InputStream output = stty.redirectError(Redirect.DISCARD).start().getInputStream()) {
      Matcher size = ROWS_AND_COLUMNS.matcher(new String(output.readAllBytes(), US_ASCII));
      return size.matches()
          ? ScreenSize.of(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1)))
          : ScreenSize.DEFAULT;
    } catch (IOException missing) {
      return ScreenSize.DEFAULT;
    }
  }
}
