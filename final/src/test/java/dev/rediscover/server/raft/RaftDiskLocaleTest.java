package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.server.testing.ProgramRun;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A full disk is recognized although the C library translates its error messages.
@Timeout(120)
class RaftDiskLocaleTest {
  static final class Member {
    public static void main(String[] args) {
      assertThat(writeError("/dev/full")).contains("Speicherplatz").matches(RaftDisk::isOutOfSpace);
      assertThat(RaftDisk.isOutOfSpace("log: No space left on device")).isTrue();
      assertThat(RaftDisk.isOutOfSpace(writeError("/dev/full/log"))).isFalse();
    }

    private static String writeError(String file) {
      return catchThrowable(() -> Files.writeString(Path.of(file), "x")).toString();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
  void germanMessageIsRecognized(String charset, @TempDir Path locales) throws Exception {
    assumeTrue(
        Files.exists(Path.of("/usr/share/i18n/locales/de_DE"))
            && Files.exists(Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo")),
        "needs the German locale and messages of glibc");
    String locale = "de_DE." + charset;
    ProgramRun.of("localedef", "-i", "de_DE", "-f", charset, locales.resolve(locale).toString())
        .expect(0);
    ProgramRun.of(
            "env",
            "LOCPATH=" + locales,
            "LC_ALL=" + locale,
            "LANGUAGE=",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            Member.class.getName())
        .expect(0);
  }
}
