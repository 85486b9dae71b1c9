package dev.rediscover.server.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/// The result of a program that has run to its end.
///
/// @param output its standard output and standard error
public record ProgramRun(int status, String output) {
  public static ProgramRun of(String... command) throws IOException {
    return of(new ProcessBuilder(command));
  }

  public static ProgramRun of(ProcessBuilder program) throws IOException {
    return of(program, "");
  }

  /// @param input Latin-1 text, which the program must read before it writes much output
  public static ProgramRun of(ProcessBuilder program, String input) throws IOException {
    Process process = program.redirectErrorStream(true).start();
    try {
      try (var in = process.outputWriter(ISO_8859_1)) {
        in.write(input);
      }
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      int status = process.onExit().orTimeout(1, TimeUnit.MINUTES).join().exitValue();
      return new ProgramRun(status, output);
    } finally {
      process.destroyForcibly();
    }
  }

  /// Asserts the exit status, and returns the output.
  public String expect(int expectedStatus) {
    assertThat(status).as("the exit status after the output%n%s", output).isEqualTo(expectedStatus);
    return output;
  }
}
