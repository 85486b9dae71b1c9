package dev.rediscover.grader.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.workshop.handout.TestShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The grader recognizes a full disk although the C library translates its error messages.
@Timeout(600)
class GermanGraderTest {
  private static final String GERMAN = "de_DE.UTF-8";

  static final class Grader {
    public static void main(String[] args) throws IOException {
      assertThatThrownBy(() -> Files.writeString(Path.of("/dev/full"), "x"))
          .hasMessageContaining("Speicherplatz");
      try (var court = new ToyCourt(Path.of(args[0]))) {
        // The sandbox drops LOCPATH and hides its folder, so the build compiles the locale again.
        String script =
            "localedef -i de_DE -f UTF-8 \"$PWD/$LANG\"; LOCPATH=$PWD cat build.sh > /dev/full";
        assertThatThrownBy(() -> System.out.println(court.build(script)))
            .isInstanceOf(GraderFailure.class)
            .hasMessageContaining(FaultSymptoms.NO_SPACE);
      }
    }
  }

  @Test
  void aFullDiskIsAFailureOfTheGrader(@TempDir Path locales, @TempDir Path root) throws Exception {
    assumeTrue(
        Files.exists(Path.of("/usr/share/i18n/locales/de_DE"))
            && Files.exists(Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo")),
        "needs the German locale and messages of glibc");
    String compiled = locales.resolve(GERMAN).toString();
    var localedef = new ProcessBuilder("localedef", "-i", "de_DE", "-f", "UTF-8", compiled);
    assertThat(localedef.start().waitFor()).isZero();

    ProcessBuilder builder = TestShell.java(Grader.class.getName(), root.toString());
    builder.environment().keySet().removeIf(name -> name.matches("LC_.*|LANGUAGE"));
    builder.environment().putAll(Map.of("LANG", GERMAN, "LOCPATH", locales.toString()));
    TestShell.Result.of(builder).expect(0);
  }
}
