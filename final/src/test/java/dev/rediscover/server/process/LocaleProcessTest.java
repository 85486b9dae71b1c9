package dev.rediscover.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ProgramRun;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A server process behaves alike whatever the locale and time zone of its environment.
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "uses the locales of glibc")
class LocaleProcessTest {
  private static final String GERMAN = "de_DE.ISO-8859-1";

  private static final DateTimeFormatter LOG_TIME =
      DateTimeFormatter.ofPattern("dd MMM yyyy HH:mm:ss.SSS", Locale.US);

  @TempDir private Path folder;

  @Test
  void scriptsAndLogLinesIgnoreTheEnvironment() throws Exception {
    assumeTrue(
        System.getenv("CI") != null || Files.exists(Path.of("/usr/share/i18n/locales/de_DE")),
        "needs the locale definitions of glibc");
    String compiled = folder.resolve(GERMAN).toString();
    ProgramRun.of("localedef", "-i", "de_DE", "-f", "ISO-8859-1", compiled).expect(0);
    List<String> environment =
        List.of(
            "env",
            "LOCPATH=" + folder,
            "LC_ALL=" + GERMAN,
            "TZ=Asia/Tokyo",
            "JAVA_TOOL_OPTIONS=-Duser.language=ar -Duser.country=EG -Dfile.encoding=UTF-16");

    Instant before = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    try (var server = ServerProcess.startBy(environment, "--port", "0");
        Wire wire = Wire.to(server.port())) {
      String script =
          "return table.concat({1.5, string.format('%.2f', 0.25), '1.5' + 1,"
              + " tostring('a' < 'B'), string.upper('\\228'):byte()}, ' ')";
      assertThat(wire.ask("EVAL", script, "0")).endsWith("\r\n1.5 0.25 2.5 false 228\r\n");

      String ready = server.output().lines().toList().getLast();
      var logged = LocalDateTime.parse(ready.substring(0, ready.indexOf(" INFO ")), LOG_TIME);
      assertThat(logged.toInstant(ZoneOffset.UTC)).isBetween(before, Instant.now());
    }
  }

  @Test
  void anArgumentThatTheLocaleCannotDecodeIsRefused() {
    // The shell makes the bytes, because this JVM may itself be unable to encode them.
    String script = "LC_ALL=C exec \"$@\" --requirepass \"$(printf 'p\\303\\244sswort')\"";
    try (var server = ServerProcess.startBy(List.of("sh", "-c", script, "sh"), "--port", "0")) {
      assertThatThrownBy(server::port).hasMessageContaining("ended before it listened");
      assertThat(server.exitCode()).isEqualTo(2);
      assertThat(server.output()).contains("LC_ALL=C.UTF-8").doesNotContain("sswort");
    }
  }
}
