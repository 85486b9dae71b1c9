package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.OK;
import static dev.rediscover.server.testing.DataDirectories.rewrite;
import static dev.rediscover.server.testing.DataDirectories.start;
import static dev.rediscover.server.testing.DataDirectories.startWithAof;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Files and replies do not depend on the JVM's default locale, which an application that embeds
/// the server chooses. Files that earlier releases wrote with localized digits still load.
@Timeout(120)
class DefaultLocaleTest {
  private final Locale original = Locale.getDefault();

  @TempDir private Path folder;

  @AfterEach
  void restoreLocale() {
    Locale.setDefault(original);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ar-EG", "de-DE", "tr-TR", "th-TH-u-nu-thai"})
  void filesAndRepliesAreAscii(String locale) throws IOException {
    Locale.setDefault(Locale.forLanguageTag(locale));
    try (RunningServer server = startWithAof(folder)) {
      assertThat(server.ask("SET", "before", "1", "EX", "100000")).isEqualTo(OK);
      assertThat(rewrite(server)).isEqualTo("ok");
      assertThat(server.ask("SET", "after", "2")).isEqualTo(OK);
      assertThat(server.ask("SAVE")).isEqualTo(OK);

      assertThat(server.ask("INFO", "everything"))
          .containsPattern("cmdstat_set:calls=2,usec=\\d+,usec_per_call=\\d+\\.\\d\\d,")
          .containsPattern("latency_percentiles_usec_set:p50=\\d+\\.\\d{3},")
          .containsPattern("db0:keys=2,expires=1,");
      assertThat(server.ask("CONFIG", "GET", "client-output-buffer-limit"))
          .contains("normal 0 0 0 slave 268435456");
    }
    assertThat(read("dump.rdb")).containsPattern("^REDIS\\d{4}");
    assertThat(read("appendonlydir/appendonly.aof.2.incr.aof"))
        .containsPattern("#SUM:\\p{XDigit}{8}:\\d+\r\n$");
    assertBothFilesLoad(folder);
  }

  @Test
  void aRaftMemberRestartsFromItsSnapshot() throws IOException {
    Locale.setDefault(Locale.forLanguageTag("ar-EG"));
    try (var group = new RaftGroup(folder, 1)) {
      assertThat(group.ask(group.leader(), "SET", "before", "1")).isEqualTo(OK);
      assertThat(group.ask(0, "RAFT", "SNAPSHOT")).isEqualTo(OK);
      group.stop(0);
      group.start(0);
      assertThat(group.ask(group.leader(), "GET", "before")).isEqualTo("$1\r\n1\r\n");
    }
  }

  /// Release 1.1.0 wrote these folders in the two locales, whose digits take two and three bytes.
  @ParameterizedTest
  @ValueSource(strings = {"ar-EG", "my-MM"})
  void filesWithLocalizedDigitsLoad(String locale) throws IOException {
    Path zip = folder.resolve("fixture.zip");
    try (InputStream in = getClass().getResourceAsStream("/released/1.1.0/localized-digits.zip")) {
      Files.copy(in, zip);
    }
    try (FileSystem files = FileSystems.newFileSystem(zip)) {
      FileTrees.copy(files.getPath("/"), folder);
    }
    Path data = folder.resolve(locale);
    assertBothFilesLoad(data);

    try (RunningServer server = startWithAof(data)) {
      assertThat(server.ask("SET", "appended", "3")).isEqualTo(OK);
    }
    try (RunningServer server = startWithAof(data)) {
      assertThat(server.ask("EXISTS", "before", "hash", "after", "appended")).isEqualTo(":4\r\n");
    }
  }

  /// CONFIG REWRITE of release 1 wrote this line in the locale `ar-EG`.
  @Test
  void aRewrittenConfigurationWithLocalizedDigitsLoads() throws IOException {
    Path file = folder.resolve("redis.conf");
    Files.writeString(file, "client-output-buffer-limit pubsub ١٠٤٨٥٧٦ ٥٢٤٢٨٨ ٣٠\n");
    try (var server = ConfiguredServer.start(folder, file.toString())) {
      assertThat(server.ask("CONFIG", "GET", "client-output-buffer-limit"))
          .contains("pubsub 1048576 524288 30");
    }
  }

  private String read(String name) throws IOException {
    return Files.readString(folder.resolve(name), ISO_8859_1);
  }

  private static void assertBothFilesLoad(Path data) {
    for (String appendOnly : new String[] {"no", "yes"}) {
      try (RunningServer server = start(data, "appendonly", appendOnly)) {
        assertThat(server.ask("MGET", "before", "after")).isEqualTo("*2\r\n$1\r\n1\r\n$1\r\n2\r\n");
      }
    }
  }
}
