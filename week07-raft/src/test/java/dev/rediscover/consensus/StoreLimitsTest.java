package dev.rediscover.consensus;

import static dev.rediscover.consensus.LocalGroup.Feature.SNAPSHOTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The given code that keeps a long command from stopping the store's snapshots.
class StoreLimitsTest {
  private static final String EMOJI = "\ud83d\ude00";

  @TempDir Path folder;

  @Test
  @Timeout(120)
  void longCommand_isRefused_andSnapshotsContinue() throws IOException {
    // writeUTF needs two bytes for NUL, so the longest command doubles in a snapshot.
    String longest = "\0".repeat(16_384 - "SET k ".length());
    try (var servers = new LocalGroup(folder, Set.of(SNAPSHOTS), "a");
        RaftClient client = servers.client()) {
      servers.start("a");
      servers.leader();
      servers.call("SET k", () -> StoreClient.write(client, "SET k " + longest));
      for (String command :
          List.of(
              "SET k " + "x".repeat(70_000),
              "SET k " + longest + "x",
              "SET k " + EMOJI.repeat(4_096),
              "INCR " + "k".repeat(70_000))) {
        assertThatThrownBy(() -> servers.call("a write", () -> StoreClient.write(client, command)))
            .isInstanceOf(StateMachineException.class)
            .hasMessageContaining("bytes, but the limit is 16384");
      }
      // Ratis takes a snapshot when a server is closed.
      servers.stop("a");
    }

    Path storage = folder.resolve("a").resolve(StoreFixture.GROUP.getUuid().toString());
    assertThat(StoreFixture.start(storage).query("GET k")).isEqualTo("+" + longest);
  }

  @Test
  void longEntry_thatIsAlreadyInTheLog_survivesASnapshot() throws IOException {
    List<String> texts =
        List.of(
            "x".repeat(70_000),
            "\u6f22".repeat(21_845),
            "\u6f22".repeat(21_846),
            "\u6f22".repeat(2 * 21_845),
            EMOJI.repeat(12_000));
    StoreFixture store = StoreFixture.start(folder);
    for (int i = 0; i < texts.size(); i++) {
      store.apply(i, "SET " + texts.get(i) + " " + texts.get(i));
    }
    store.machine.takeSnapshot();

    StoreFixture restarted = StoreFixture.start(folder);
    for (String text : texts) {
      assertThat(restarted.query("GET " + text)).isEqualTo("+" + text);
    }
  }

  @Test
  void snapshot_thatWriteUtfWrote_stillOpens() throws IOException {
    String value = "x".repeat(65_535);
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    for (String text : List.of("k", value, "", "caf\u00e9 " + EMOJI)) {
      out.writeUTF(text);
    }
    Path file = StoreFixture.start(folder).snapshotFile(7);
    Files.write(file, bytes.toByteArray());
    MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());

    StoreFixture restarted = StoreFixture.start(folder);
    assertThat(restarted.query("GET k")).isEqualTo("+" + value);
    assertThat(restarted.query("GET ")).isEqualTo("+caf\u00e9 " + EMOJI);
  }
}
