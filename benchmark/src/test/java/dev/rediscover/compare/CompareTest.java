package dev.rediscover.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.fixture.RealRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `./compare` records the AOT caches only if it is going to measure. A script that notes its
/// arguments stands in for the recorder, and a program that fails for the server.
final class CompareTest {
  private Path recordings;

  @BeforeEach
  void setTheLaunchersProperties(@TempDir Path folder) throws IOException {
    Path script = Files.writeString(folder.resolve("record"), "echo \"$@\" >>\"$0.log\"");
    recordings = folder.resolve("record.log");
    System.setProperty("rediscover.recorder", script.toString());
    System.setProperty("rediscover.serve", "false");
  }

  @AfterEach
  void clearThem() {
    System.clearProperty("rediscover.recorder");
    System.clearProperty("rediscover.serve");
  }

  @Test
  void helpRecordsNothing() throws Exception {
    Compare.main(new String[] {"raft", "--help"});
    assertThat(recordings).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "1.2, ./course compare 1.2",
    "raft --pairs 0, positive integer",
    "--our ./serve, Add --port {port}",
    "--redis redis-server, Add --port {port}"
  })
  void usageErrorRecordsNothing(String line, String message) {
    assertThatThrownBy(() -> compare(line)).hasMessageContaining(message);
    assertThat(recordings).doesNotExist();
  }

  @Test
  void recordsAfterTheLastCheck_andBeforeTheServerStarts() {
    assumeTrue(RealRedis.isInstalled(), "needs Redis");
    assertThatThrownBy(() -> compare("--our 'absent {port}'")).hasMessageContaining("not found");
    assertThatThrownBy(() -> compare("--json absent/a.json")).hasMessageContaining("Cannot write");
    assertThatThrownBy(() -> compare("report --out absent --redis 'redis-server --port {port}'"))
        .hasMessageContaining("absent");
    assertThat(recordings).doesNotExist();

    assertThatThrownBy(() -> compare("speed")).hasMessageContaining("ours has exited");
    assertThat(recordings).hasContent("server wait");
    assertThatThrownBy(() -> compare("all")).hasMessageContaining("ours has exited");
    assertThat(recordings).hasContent("server wait\nserver wait\nraft wait");
  }

  private static void compare(String line) throws IOException, InterruptedException {
    Compare.compare(CompareArguments.parse(CommandLine.words(line)));
  }
}
