package dev.rediscover.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.Strictness;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `log-format`, as the output of a server process shows it.
@Timeout(120)
class LogFormatTest {
  private static final Gson STRICT = new GsonBuilder().setStrictness(Strictness.STRICT).create();

  @TempDir private Path folder;

  private static List<JsonObject> events(String output) {
    return output.lines().map(line -> STRICT.fromJson(line, JsonObject.class)).toList();
  }

  private static String text(JsonObject event, String field) {
    return event.get(field).getAsString();
  }

  private static String read(Path file) {
    return Unchecked.get(() -> new String(Files.readAllBytes(file), UTF_8));
  }

  @Test
  void everyLineOfBothStreamsIsAnObject() throws Exception {
    String port = String.valueOf(FreePorts.next());
    Path output = folder.resolve("output");
    List<String> command =
        ServerBuild.cached().with("--sun-misc-unsafe-memory-access=allow").command(NoisyMain.class);
    command.addAll(List.of("--log-format", "json", "--loglevel", "debug", "--port", port));
    command.addAll(List.of("--dir", folder.toString(), "--raft-members", "127.0.0.1:" + port));
    Process server =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      Poll.eventually(
          "all sources have logged",
          () -> read(output).contains("uncaught") && read(output).contains("org.apache.ratis"));
    } finally {
      server.destroyForcibly().waitFor();
    }
    String written = read(output);
    assertThat(events(written.substring(0, written.lastIndexOf('\n'))))
        .allSatisfy(event -> {
          assertThat(Instant.parse(text(event, "timestamp"))).isAfter(Instant.EPOCH);
          assertThat(text(event, "level")).isIn("debug", "info", "warn", "error");
          assertThat(event.get("pid").getAsLong()).isEqualTo(server.pid());
        })
        .anySatisfy(event -> assertThat(text(event, "logger")).startsWith("org.apache.ratis"))
        .anySatisfy(event -> assertThat(text(event, "message")).isEqualTo("in two lines"))
        .anySatisfy(event -> {
          assertThat(text(event, "message")).isEqualTo(NoisyMain.AWKWARD);
          assertThat(text(event, "exception")).contains("IOException: cause", "\tat ");
        })
        .anySatisfy(event -> {
          assertThat(text(event, "thread")).isEqualTo("worker");
          assertThat(text(event, "exception")).contains("uncaught");
        });
  }

  @Test
  void aBadFlagIsReportedInTheFormat() {
    try (var server = ServerProcess.start("--log-format", "json", "--no-such-flag", "1")) {
      assertThat(server.exitCode()).isEqualTo(2);
      assertThat(events(server.output()))
          .singleElement()
          .satisfies(event -> assertThat(text(event, "message")).contains("unknown flag"));
    }
  }

  @Test
  void configSetChangesTheFormatOfTheLogFile() {
    Path log = folder.resolve("log");
    int port = FreePorts.next();
    try (var _ =
        ServerProcess.start(
            "--port", String.valueOf(port), "--dir", folder.toString(), "--logfile", "log")) {
      Poll.eventually(
          "the server is ready", () -> Files.exists(log) && read(log).contains("Ready"));
      try (Wire client = Wire.to(port)) {
        assertThat(client.ask("CONFIG", "SET", "log-format", "xml"))
            .contains("legacy, logfmt, json");
        assertThat(nextLine(client, "JSON", log)).matches("\\{\"timestamp\":.*}");
        assertThat(nextLine(client, "logfmt", log))
            .matches("timestamp=\"\\S+\" level=\"\\w+\" pid=\\d+ .* message=\".+\"");
        assertThat(nextLine(client, "legacy", log)).matches("\\d\\d .* [A-Z]+ .+");
      }
    }
  }

  private static String nextLine(Wire client, String format, Path log) {
    assertThat(client.ask("CONFIG", "SET", "log-format", format)).isEqualTo("+OK\r\n");
    long before = read(log).lines().count();
    assertThat(client.ask("SAVE")).isEqualTo("+OK\r\n");
    return read(log).lines().skip(before).findFirst().orElseThrow();
  }
}
