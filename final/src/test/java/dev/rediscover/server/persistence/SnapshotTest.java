package dev.rediscover.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.RestartFixture;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// The server's snapshots: what was saved is there again, and what can't be saved is said.
final class SnapshotTest extends RestartFixture {
  private void fill() {
    wire.ask("SET", "string", "value");
    wire.ask("SET", "number", "12345");
    wire.ask("SET", "mortal", "value", "PX", "100000");
    wire.ask("RPUSH", "list", "a", "b", "c");
    wire.ask("SADD", "numbers", "1", "2", "3");
    wire.ask("SADD", "words", "a", "b");
    wire.ask("HSET", "hash", "field", "value");
    wire.ask("ZADD", "scores", "1", "a", "2.5", "b");
    wire.ask("SELECT", "3");
    wire.ask("SET", "elsewhere", "value");
    for (int i = 0; i < 2000; i++) {
      wire.ask("HSET", "large", "field" + i, "v".repeat(i % 70));
      wire.ask("ZADD", "ranks", "" + i, "member" + i);
      wire.ask("RPUSH", "queue", "element" + i);
    }
  }

  @Test
  void saved_isThereAgain() {
    start();
    fill();
    String before = server.digest();
    assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    wire.ask("SET", "late", "value");
    start();
    assertThat(server.digest()).isEqualTo(before);
    assertThat(wire.ask("INFO", "persistence")).contains("rdb_last_load_keys_loaded:12\r\n");
  }

  @Test
  void backgroundSave_isOfTheMomentItBegan() {
    start();
    fill();
    String before = server.digest();
    wire.send("MULTI\r\nBGSAVE\r\nEXEC\r\n");
    wire.send(
        "BGSAVE\r\nDEL queue\r\nSET string new\r\nZADD ranks 1 late\r\nSELECT 0\r\nFLUSHDB\r\n");
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");
    assertThat(wire.readLine()).isEqualTo("+QUEUED\r\n");
    assertThat(wire.readLine()).isEqualTo("*1\r\n");
    assertThat(wire.readLine()).isEqualTo("+Background saving scheduled\r\n");
    assertThat(wire.readLine()).isEqualTo("+Background saving started\r\n");
    for (int i = 0; i < 5; i++) {
      wire.readLine();
    }
    server.awaitIdle();
    assertThat(server.digest()).isNotEqualTo(before);
    start();
    assertThat(server.digest()).isEqualTo(before);
  }

  @Test
  void flushedDatabase_isInTheSnapshotThatBeganBefore() {
    start();
    fill();
    wire.ask("DEBUG", "POPULATE", "20000");
    String before = server.digest();
    wire.send("BGSAVE\r\nFLUSHDB\r\nDBSIZE\r\nSET late value\r\n");
    assertThat(wire.readLine()).isEqualTo("+Background saving started\r\n");
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");
    assertThat(wire.readLine()).isEqualTo(":0\r\n");
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");
    server.awaitIdle();
    assertThat(wire.ask("KEYS", "*")).isEqualTo("*1\r\n$4\r\nlate\r\n");
    start();
    assertThat(server.digest()).isEqualTo(before);
  }

  @Test
  void flushAll_givesTheSnapshotUp_andSavesThatAllIsGone() {
    start("save", "3600 1000000");
    wire.ask("DEBUG", "POPULATE", "20000");
    wire.send("BGSAVE\r\nFLUSHALL\r\n");
    assertThat(wire.readLine()).isEqualTo("+Background saving started\r\n");
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");
    assertThat(wire.ask("INFO", "persistence"))
        .contains("rdb_changes_since_last_save:0\r\n", "rdb_last_bgsave_status:ok\r\n");
    server.awaitIdle();
    assertThat(server.node().snapshots.history().count()).as("snapshots").isEqualTo(1);
    start();
    assertThat(server.ask("DBSIZE")).isEqualTo(":0\r\n");
  }

  @Test
  void fileWithAWrongChecksum_isLoadedIfNobodyLooksAtThat() throws IOException {
    start();
    server.ask("SET", "k", "v");
    server.ask("SAVE");
    stop();
    Path file = folder.resolve("dump.rdb");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 1]++;
    Files.write(file, bytes);
    assertThatThrownBy(this::start).hasMessageContaining("checksum");
    start("rdbchecksum", "no");
    assertThat(server.ask("GET", "k")).isEqualTo("$1\r\nv\r\n");
  }

  @Test
  void whatASnapshotCosts_isInInfo() {
    start();
    fill();
    assertThat(server.info("total_forks")).isEqualTo("0");
    wire.ask("BGSAVE");
    server.awaitIdle();
    assertThat(server.info("total_forks")).isEqualTo("1");
    assertThat(server.infoNumber("latest_fork_usec")).isPositive();
    assertThat(server.infoNumber("rdb_last_cow_size")).isPositive();
    assertThat(server.info("current_cow_size")).isEqualTo("0");
  }

  @Test
  void debugReload_givesTheSameKeys() {
    start();
    fill();
    String before = server.digest();
    assertThat(wire.ask("DEBUG", "RELOAD")).isEqualTo("+OK\r\n");
    assertThat(server.digest()).isEqualTo(before);
  }

  @Test
  void keyWhoseDeadlineIsPast_isNotLoaded() {
    start();
    server.ask("SET", "k", "v", "PXAT", "" + (server.clock().getAsLong() + 1));
    server.ask("SET", "l", "v");
    server.ask("SAVE");
    RunningServer later = onFolder();
    later.clock().advance(2);
    start(later);
    assertThat(server.info("rdb_last_load_keys_loaded")).isEqualTo("1");
  }

  @Test
  void savePoint_savesByItself() {
    start("save", "60 2");
    wire.ask("SET", "a", "1");
    server.clock().advance(61_000);
    server.runOnEngine(() -> {
      server.node().engine.beginBatch();
      server.node().snapshots.startIfDue(server.node().config.snapshots.save.get());
    });
    assertThat(wire.ask("INFO", "persistence")).contains("rdb_saves:0\r\n");
    wire.ask("SET", "b", "2");
    server.await("a snapshot", () -> server.node().snapshots.history().count() == 1);
    assertThat(wire.ask("INFO", "persistence"))
        .contains("rdb_changes_since_last_save:0\r\n", "rdb_last_bgsave_status:ok\r\n");
    assertThat(folder.resolve("dump.rdb")).exists();
  }

  @Test
  void folderThatIsGone_isSaid_andWritesAreRefused_untilItIsBack() throws IOException {
    Path data = Files.createDirectory(folder.resolve("data"));
    start("dir", data.toString(), "save", "3600 1");
    wire.ask("SET", "a", "1");
    FileTrees.delete(data);
    assertThat(wire.ask("SAVE")).startsWith("-ERR");
    assertThat(wire.ask("INFO", "persistence")).contains("rdb_last_bgsave_status:ok\r\n");
    wire.ask("BGSAVE");
    server.await("its end", () -> server.node().snapshots.history().lastFailed());
    assertThat(wire.ask("INFO", "persistence")).contains("rdb_last_bgsave_status:err\r\n");
    assertThat(wire.ask("SET", "a", "2")).startsWith("-MISCONF ");
    assertThat(wire.ask("GET", "a")).isEqualTo("$1\r\n1\r\n");
    assertThat(wire.ask("CONFIG", "SET", "stop-writes-on-bgsave-error", "no")).isEqualTo("+OK\r\n");
    assertThat(wire.ask("SET", "a", "2")).isEqualTo("+OK\r\n");
    wire.ask("CONFIG", "SET", "stop-writes-on-bgsave-error", "yes");
    Files.createDirectory(data);
    assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    assertThat(wire.ask("SET", "a", "3")).isEqualTo("+OK\r\n");
  }

  @Test
  void failedSnapshot_leavesTheOneBefore() throws IOException {
    start();
    server.ask("SET", "a", "1");
    server.ask("SAVE");
    // A folder of that name: the file can't be made.
    Path inTheWay =
        Files.createDirectory(folder.resolve("temp-" + ProcessHandle.current().pid() + ".rdb"));
    Files.createFile(inTheWay.resolve("x"));
    server.ask("SET", "b", "2");
    assertThat(server.ask("SAVE")).startsWith("-ERR");
    start();
    assertThat(server.ask("KEYS", "*")).isEqualTo("*1\r\n$1\r\na\r\n");
  }

  @Test
  void damagedSnapshot_isNotServed() throws IOException {
    start();
    fill();
    wire.ask("SAVE");
    stop();
    Path file = folder.resolve("dump.rdb");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
    assertThatThrownBy(this::start)
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("dump.rdb");
  }

  @Test
  void save_takesAsLongAsItsDelaySays() {
    start();
    wire.ask("MSET", "a", "1", "b", "2", "c", "3");
    wire.ask("CONFIG", "SET", "rdb-key-save-delay", "5000");
    long begun = System.nanoTime();
    assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    assertThat((System.nanoTime() - begun) / 1_000_000)
        .as("ms for 3 keys, 5 ms each at least")
        .isGreaterThanOrEqualTo(15);
  }

  @Test
  void oneAtATime() {
    start();
    fill();
    wire.send("BGSAVE\r\nBGSAVE\r\nSAVE\r\nBGSAVE SCHEDULE\r\nBGSAVE NOW\r\n");
    assertThat(wire.readLine()).isEqualTo("+Background saving started\r\n");
    for (int i = 0; i < 3; i++) {
      assertThat(wire.readLine()).isEqualTo("-ERR Background save already in progress\r\n");
    }
    assertThat(wire.readLine()).isEqualTo("-ERR syntax error\r\n");
    server.awaitIdle();
  }

  @Test
  void flushedWhileTheFolderIsGone_isStillToBeSaved() throws IOException {
    Path data = Files.createDirectory(folder.resolve("data"));
    start("dir", data.toString(), "save", "3600 1000000");
    wire.ask("SET", "a", "1");
    wire.ask("SAVE");
    Files.move(data, folder.resolve("away"));
    assertThat(wire.ask("FLUSHALL")).isEqualTo("+OK\r\n");
    server.awaitIdle();
    assertThat(server.info("rdb_last_bgsave_status")).isEqualTo("err");
    assertThat(server.info("rdb_changes_since_last_save")).isNotEqualTo("0");
    Files.move(folder.resolve("away"), data);
  }
}
