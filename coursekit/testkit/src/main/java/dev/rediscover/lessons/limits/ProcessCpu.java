package dev.rediscover.lessons.limits;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The CPU time of another process. The JDK does not report it on macOS, but `ps` does.
@NullMarked
public final class ProcessCpu {
  /// macOS prints `61:02.35`, and POSIX specifies `01:01:02`.
  private static final Pattern TIME = Pattern.compile("(?:(\\d+):)?(\\d+):(\\d+(?:[.,]\\d+)?)");

  private ProcessCpu() {}

  /// Empty if the process has ended, or if the system does not report the time.
  public static Optional<Duration> of(ProcessHandle process) {
    Optional<Duration> time = process.info().totalCpuDuration();
    return time.isEmpty() && process.isAlive() ? askPs(process.pid()) : time;
  }

  private static Optional<Duration> askPs(long pid) {
    var ps = new ProcessBuilder("ps", "-o", "time=", "-p", Long.toString(pid));
    try (InputStream output = ps.start().getInputStream()) {
      return parse(new String(output.readAllBytes(), US_ASCII));
    } catch (IOException notInstalled) {
      return Optional.empty();
    }
  }

  static Optional<Duration> parse(String output) {
    Matcher time = TIME.matcher(output.strip());
    if (!time.matches()) {
      return Optional.empty();
    }
    String hours = Objects.requireNonNullElse(time.group(1), "0");
    return Optional.of(
        Duration.parse("PT" + hours + "H" + time.group(2) + "M" + time.group(3) + "S"));
  }
}
