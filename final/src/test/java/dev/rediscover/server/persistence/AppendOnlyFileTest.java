package dev.rediscover.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.RestartFixture;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.WireText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a server has written to its append only file is there when it starts again.
final class AppendOnlyFileTest extends RestartFixture {
  @Override
  protected RunningServer onFolder(String... settings) {
    String[] all = ConfiguredServer.concat(new String[] {"appendonly", "yes"}, settings);
    return super.onFolder(all).withMovingClock();
  }

  private void fill() {
    wire.ask("SET", "string", "value");
    wire.ask("INCR", "number");
    wire.ask("SET", "mortal", "value", "PX", "100000");
    wire.ask("SET", "dead", "value", "PX", "1");
    Poll.until("the key expires", () -> wire.ask("GET", "dead").equals("$-1\r\n"));
    wire.ask("RPUSH", "list", "a", "b", "c");
    wire.ask("LPOP", "list");
    wire.ask("SADD", "words", "a", "b", "c", "d");
    wire.ask("SPOP", "words");
    wire.ask("HSET", "hash", "field", "value");
    wire.ask("ZADD", "scores", "1", "a", "2.5", "b");
    wire.ask("SELECT", "3");
    wire.ask("SET", "elsewhere", "value");
    wire.ask("MULTI");
    wire.ask("INCRBYFLOAT", "real", "0.1");
    wire.ask("APPEND", "elsewhere", "s");
    wire.ask("EXEC");
    wire.ask("SELECT", "0");
  }

  private void rewrite() {
    assertThat(wire.ask("BGREWRITEAOF")).startsWith("+Background append only file rewriting ");
    server.awaitIdle();
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("appendonlydir"))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"always", "everysec", "no"})
  void logged_isThereAgain(String policy) {
    start("appendfsync", policy);
    fill();
    String before = server.digest();
    start("appendfsync", policy);
    assertThat(server.digest()).isEqualTo(before);
  }

  @Test
  void rewritten_isThereAgain_andWritesGoOnMeanwhile() throws IOException {
    start();
    fill();
    wire.send("BGREWRITEAOF\r\nINCR number\r\nRPUSH list d\r\n");
    for (int i = 0; i < 3; i++) {
      wire.readLine();
    }
    server.awaitIdle();
    wire.ask("INCR", "number");
    String before = server.digest();
    assertThat(files())
        .containsExactly(
            "appendonly.aof.2.base.rdb", "appendonly.aof.2.incr.aof", "appendonly.aof.manifest");
    start();
    assertThat(server.digest()).isEqualTo(before);
    assertThat(server.ask("GET", "number")).isEqualTo("$1\r\n3\r\n");
  }

  @Test
  void baseOfCommands_canBeRead_andIsLoaded() throws IOException {
    start("aof-use-rdb-preamble", "no");
    fill();
    wire.ask("CONFIG", "SET", "aof-timestamp-enabled", "yes");
    rewrite();
    String before = server.digest();
    stop();
    assertThat(files())
        .containsExactly(
            "appendonly.aof.2.base.aof", "appendonly.aof.2.incr.aof", "appendonly.aof.manifest");
    assertThat(Files.readString(folder.resolve("appendonlydir/appendonly.aof.2.base.aof")))
        .startsWith("#TS:")
        .contains("\r\nRPUSH\r\n$4\r\nlist\r\n$1\r\nb\r\n$1\r\nc\r\n")
        .contains("\r\nPEXPIREAT\r\n$6\r\nmortal\r\n")
        .contains("\r\nZADD\r\n$6\r\nscores\r\n");
    start();
    assertThat(server.digest()).isEqualTo(before);
  }

  @Test
  void turnedOn_whileItRuns_holdsWhatWasThereBefore() {
    start("appendonly", "no");
    fill();
    assertThat(wire.ask("CONFIG", "SET", "appendonly", "yes")).isEqualTo("+OK\r\n");
    wire.ask("INCR", "number");
    server.awaitIdle();
    wire.ask("INCR", "number");
    String before = server.digest();
    start();
    assertThat(server.digest()).isEqualTo(before);
  }

  @Test
  void turnedOff_whatComesLater_isNotLogged() {
    start();
    wire.ask("SET", "a", "1");
    wire.ask("MULTI");
    wire.ask("SET", "b", "1");
    wire.ask("CONFIG", "SET", "appendonly", "no");
    wire.ask("SET", "c", "1");
    wire.ask("EXEC");
    wire.ask("SET", "d", "1");
    assertThat(server.info("aof_enabled")).isEqualTo("0");
    start("aof-load-truncated", "no");
    assertThat(server.ask("EXISTS", "a", "b", "c")).isEqualTo(":3\r\n");
    assertThat(server.ask("EXISTS", "d")).isEqualTo(":0\r\n");
  }

  /// The disk has made the new log's first file before the turn ends in which the old one was to end: SAVE
  /// waits for the same thread.
  @Test
  void turnedOffAndOn_inOneTurn_isKept() {
    start();
    wire.ask("SET", "a", "1");
    wire.send("CONFIG SET appendonly no\r\nCONFIG SET appendonly yes\r\nSAVE\r\n");
    for (int i = 0; i < 3; i++) {
      assertThat(wire.readLine()).isEqualTo("+OK\r\n");
    }
    server.awaitIdle();
    wire.ask("SET", "b", "1");
    start();
    assertThat(server.ask("EXISTS", "a", "b")).isEqualTo(":2\r\n");
  }

  @Test
  void turnedOn_afterTheFolderHasChanged_isInTheNewOne() throws IOException {
    Path other = Files.createDirectory(folder.resolve("other"));
    start("enable-protected-configs", "yes");
    wire.ask("SET", "a", "1");
    rewrite();
    wire.ask("CONFIG", "SET", "appendonly", "no");
    assertThat(wire.ask("CONFIG", "SET", "dir", WireText.of("" + other))).isEqualTo("+OK\r\n");
    assertThat(wire.ask("CONFIG", "SET", "appendonly", "yes")).isEqualTo("+OK\r\n");
    server.awaitIdle();
    wire.ask("SET", "b", "1");
    start("dir", other.toString());
    assertThat(server.ask("EXISTS", "a", "b")).isEqualTo(":2\r\n");
  }

  @Test
  void loadAof_givesTheSameKeys() {
    start();
    fill();
    String before = server.digest();
    assertThat(wire.ask("DEBUG", "LOADAOF")).isEqualTo("+OK\r\n");
    assertThat(server.digest()).isEqualTo(before);
    rewrite();
    wire.ask("INCR", "number");
    before = server.digest();
    assertThat(wire.ask("DEBUG", "LOADAOF")).isEqualTo("+OK\r\n");
    assertThat(server.digest()).isEqualTo(before);
  }

  @Test
  void snapshotWithoutLog_isWhereTheLogBegins() {
    start("appendonly", "no");
    fill();
    wire.ask("SAVE");
    String before = server.digest();
    start();
    assertThat(server.digest()).isEqualTo(before);
    start("dbfilename", "none.rdb");
    assertThat(server.digest()).isEqualTo(before);
  }
}
