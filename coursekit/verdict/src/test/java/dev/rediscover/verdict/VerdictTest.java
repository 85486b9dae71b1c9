package dev.rediscover.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class VerdictTest {
  @TempDir Path root;
  private Path file;

  @BeforeEach
  void createModule() throws IOException {
    file = Files.createDirectories(root.resolve("week01-cache/target")).resolve("verdict-1");
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void onlyModule_endsWithoutAWord(String verdict, int status) throws Exception {
    Files.writeString(file, verdict);
    assertThat(outputOfJvm(status)).isEmpty();
    assertThat(file).doesNotExist();
  }

  @Test
  void missingVerdict_fails() throws Exception {
    assertThat(outputOfJvm(1)).isEqualToIgnoringNewLines("week01-cache: no test ran.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[week01-cache, exercises]", "[]"})
  void oneOfSeveralModules_letsMavenContinue(String modules) throws IOException {
    Files.writeString(file, "false");
    assertThatIllegalStateException()
        .isThrownBy(() -> Verdict.main(new String[] {file.toString(), modules}));
  }

  @ParameterizedTest
  @CsvSource({"week, 4, week4", "exercise, 4.2, 4.2", "stage, p2.3, p2.3"})
  void selectionOfAnotherModule_getsItsCommand(String option, String value, String word) {
    var options = new Properties();
    options.setProperty(option, value);
    assertThat(Verdict.noTestRan(root, options)).endsWith("./course test " + word);
  }

  private String outputOfJvm(int status) throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String main = Verdict.class.getName();
    Process jvm =
        new ProcessBuilder(java, "-cp", "target/classes", main, file.toString(), "[week01-cache]")
            .start();
    String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);
    assertThat(jvm.waitFor()).isEqualTo(status);
    return output;
  }
}
