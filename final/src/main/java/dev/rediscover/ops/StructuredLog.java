package dev.rediscover.ops;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.config.Config;
import dev.rediscover.config.LogFormat;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/// Applies `log-format` to everything that the server process writes: its own log, the records of
/// libraries that use `java.util.logging`, and text that is printed to standard error.
///
/// Thread: any.
@NullMarked
public final class StructuredLog {
  private static volatile LogFormat format = LogFormat.LEGACY;

  private StructuredLog() {}

  /// Takes over standard error, so only a process' `main` may call it. It does so before it reads
  /// the settings, whose errors then have the format that is set by then.
  public static void install(Config config) {
    config.general.logFormat.whenSet(chosen -> format = chosen);
    System.setErr(new PrintStream(new ErrorLines(System.err), true, System.err.charset()));
  }

  /// Takes over `java.util.logging`, so only a process' `main` may call it.
  public static void captureJavaLogging() {
    JavaLoggingBridge.install();
  }

  static LogFormat format() {
    return format;
  }

  /// Turns each line of standard error into an event. Its `PrintStream` serializes the calls.
  private static final class ErrorLines extends OutputStream {
    private final PrintStream target;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    ErrorLines(PrintStream target) {
      this.target = target;
    }

    @Override
    public void write(int oneByte) {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      LogFormat current = format;
      if (current == LogFormat.LEGACY) {
        target.write(bytes, offset, length);
        return;
      }
      for (int i = offset; i < offset + length; i++) {
        if (bytes[i] == '\n') {
          target.writeBytes(
              event(line.toString(target.charset()).stripTrailing(), current).getBytes(UTF_8));
          line.reset();
        } else {
          line.write(bytes[i]);
        }
      }
    }

    /// With `daemonize yes`, the launching process relays lines that the server has formatted.
    private static String event(String text, LogFormat current) {
      if (LogRecordFields.isFormatted(text)) {
        return text + "\n";
      }
      String thread = Thread.currentThread().getName();
      return new LogRecordFields(Instant.now(), "error", thread, "stderr", text, null)
          .line(current);
    }

    @Override
    public void flush() {
      target.flush();
    }
  }
}
