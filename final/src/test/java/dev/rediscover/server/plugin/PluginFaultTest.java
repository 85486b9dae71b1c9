package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.store.RecordGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever a plugin throws costs one error reply, and the AOF and the replicas stay consistent.
class PluginFaultTest {
  private static final List<String> FAULTS =
      List.of("exception", "refusal", "stack", "linkage", "memory", "unprintable");

  @TempDir Path folder;
  @AutoClose private PluginNode primary;
  @AutoClose private PluginNode replica;

  @BeforeEach
  void start() throws IOException {
    primary = PluginNode.withFixtures(folder.resolve("primary"), "appendonly", "yes");
    replica = PluginNode.withFixtures(folder.resolve("replica"));
    primary.run("NOTES.ADD k a", "EXPIRE k 9999");
    replica.follow(primary);
  }

  private void assertConsistent() {
    String digest = primary.digest();
    replica.await("DEBUG DIGEST", digest);
    assertThat(primary.server.info("sync_full")).as("full resyncs").isEqualTo("1");
    primary.run("DEBUG LOADAOF");
    assertThat(primary.digest()).as("the AOF").isEqualTo(digest);
    assertThat(primary.server.death()).isNull();
  }

  private void assertOneError(String line) {
    assertThat(primary.ask(line)).as(line).matches("-(ERR|OOM) [^\r\n]*\r\n");
    assertThat(primary.ask("PING")).isEqualTo("+PONG\r\n");
  }

  @Test
  void serverFaultDuringTheCommitStopsTheServer() throws IOException {
    String digest = primary.digest();
    primary.server.runOnEngine(() -> {
      primary
          .server
          .node()
          .engine
          .databases()
          .get(0)
          .plugIn(
              new RecordGuard() {
                @Override
                public void added(int handle) {
                  throw new IllegalStateException("planted");
                }
              });
    });
    primary.ask("NOTES.ADD new a");
    assertThat(primary.server.death()).startsWith("Internal error in the middle of a write");
    primary.close();
    primary = PluginNode.withFixtures(folder.resolve("primary"), "appendonly", "yes");
    assertThat(primary.digest()).isEqualTo(digest);
  }

  @Test
  void failureAfterAModificationReplicatesTheValue() {
    for (String fault :
        Stream.concat(FAULTS.stream(), Stream.of("null", "error", "deep")).toList()) {
      assertOneError("NOTES.FAIL k " + fault);
      assertOneError("NOTES.FAIL new " + fault);
    }
    assertThat(primary.ask("NOTES.GET k")).isEqualTo("+a!!!!!!!!!\r\n");
    assertThat(primary.ask("EXISTS new")).isEqualTo(":0\r\n");
    assertConsistent();
    assertThat(replica.ask("PEXPIRETIME k")).isEqualTo(primary.ask("PEXPIRETIME k"));
  }

  @Test
  void failureInATransactionOrScriptIsOneElement() {
    for (String fault : FAULTS) {
      primary.run("MULTI", "NOTES.ADD k b", "NOTES.FAIL k " + fault, "NOTES.ADD k c");
      assertThat(primary.ask("EXEC")).matches("\\*3\r\n\\+OK\r\n-[^\r\n]*\r\n\\+OK\r\n");
      String script = "redis.pcall('notes.fail', 'k', ARGV[1]) return redis.call('incr', 'n')";
      assertThat(primary.wire.ask("EVAL", script, "0", fault)).startsWith(":");
    }
    assertConsistent();
  }

  @Test
  void failingSubscriberOrSizeDoesNotAffectTheCommand() {
    for (String fault : FAULTS) {
      for (PluginNode node : List.of(primary, replica)) {
        node.run("NOTES.BREAK event " + fault, "NOTES.BREAK size " + fault);
      }
      primary.run("NOTES.ADD k b", "NOTES.ADD " + fault + " a", "SET s v PX 1");
      primary.await("EXISTS s", ":0");
    }
    assertConsistent();
  }

  @Test
  void failingSaveFailsOnlyWhatNeedsIt() throws IOException {
    primary.run("SAVE");
    byte[] saved = Files.readAllBytes(folder.resolve("primary/dump.rdb"));
    for (String fault : FAULTS) {
      primary.run("NOTES.BREAK save " + fault);
      List.of("DUMP k", "COPY k c", "NOTES.STAMP new", "DEBUG RELOAD")
          .forEach(this::assertOneError);
      assertThat(primary.ask("SAVE")).startsWith("-ERR");
    }
    assertOneError("MIGRATE 127.0.0.1 " + replica.server.port() + " k 0 60000");
    primary.run("BGREWRITEAOF");
    primary.await("INFO persistence", "aof_last_bgrewrite_status:err");

    // The snapshot saves the value from within the command that is about to change it.
    primary.run("CONFIG SET rdb-key-save-delay 100000000", "BGSAVE");
    primary.run("EXPIRE k 8888", "NOTES.ADD k b", "NOTES.BREAK save none");
    primary.run("CONFIG SET rdb-key-save-delay 0");
    primary.await("INFO persistence", "rdb_last_bgsave_status:err");
    assertThat(folder.resolve("primary/dump.rdb")).hasBinaryContent(saved);
    assertThat(primary.ask("KEYS *")).isEqualTo("*1\r\n$1\r\nk\r\n");
    assertConsistent();
  }

  @Test
  void failingLoadLosesNoData() {
    for (String fault : FAULTS) {
      primary.run("NOTES.BREAK load " + fault);
      assertOneError("COPY k c");
      assertOneError("DEBUG RELOAD");
    }
    primary.run("NOTES.BREAK load none");
    assertThat(primary.ask("NOTES.GET k")).isEqualTo("+a\r\n");
    assertConsistent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"save", "load"})
  void modifiedValueThatCannotBeReplicatedIsDeletedEverywhere(String callback) {
    primary.run("NOTES.BREAK " + callback + " exception");
    assertOneError("NOTES.FAIL k exception");
    assertThat(primary.ask("EXISTS k")).isEqualTo(":0\r\n");
    assertConsistent();
  }

  @Test
  void replicaOnWhichACommandFailsResyncs() {
    replica.run("NOTES.BREAK add stack");
    assertThat(primary.ask("NOTES.ADD k b")).isEqualTo(OK);
    replica.await("NOTES.GET k", "+ab");
    assertThat(primary.server.info("sync_full")).isEqualTo("2");
  }
}
