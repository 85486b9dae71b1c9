package dev.rediscover.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.FsyncPolicy;
import dev.rediscover.persistence.RdbBase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The nodes that a learner has in week 3, made of the reference: one with a snapshot, one with a log that
/// begins with a snapshot.
@Timeout(60)
final class SnapshotNodeTest {
  private static final int ACCOUNTS = 1_000;

  @TempDir Path folder;

  private final PrintStream terminal = System.out;
  private final ByteArrayOutputStream told = new ByteArrayOutputStream();

  @BeforeEach
  void listen() {
    System.setOut(new PrintStream(told, true, StandardCharsets.UTF_8));
  }

  @AfterEach
  void listenNoMore() {
    System.setOut(terminal);
  }

  /// Waits until the node has said so on the terminal.
  private void await(String line) {
    Poll.within(Poll.limit(1), () -> told.toString(StandardCharsets.UTF_8).contains(line));
    assertThat(told.toString(StandardCharsets.UTF_8)).contains(line);
  }

  private static RespServer serve(SingleNode node) throws IOException {
    return RespServer.start(node, 0, 10, Throwable::printStackTrace);
  }

  /// Moves 1 from an account to the next while the node does something: the sum stays.
  private static void transfer(Wire client, int times) {
    for (int i = 0; i < times; i++) {
      client.send(
          String.format(
              Locale.ROOT, "DECR a:%d\r\nINCR a:%d\r\n", i % ACCOUNTS, (i + 1) % ACCOUNTS));
    }
    for (int i = 0; i < 2 * times; i++) {
      client.readLine();
    }
  }

  private static void open(Wire client) {
    for (int i = 0; i < ACCOUNTS; i++) {
      client.ask("SET", "a:" + i, "100");
    }
  }

  private static long sum(Wire client) {
    long sum = 0;
    for (int i = 0; i < ACCOUNTS; i++) {
      sum += Long.parseLong(client.ask("GET", "a:" + i).split("\r\n")[1]);
    }
    return sum;
  }

  @Test
  void save_andBgsave_areLoadedByTheNodeAndByRedis() throws IOException {
    SnapshotNode node = new SnapshotNode(folder);
    try (RespServer server = serve(node.node());
        Wire client = Wire.to(server.port())) {
      open(client);
      assertThat(client.ask("SAVE")).isEqualTo("+OK\r\n");
      await("SAVE: 1,000 keys in ");
      // One of the two commands of a transfer may be in the snapshot without the other.
      assertThat(client.ask("BGSAVE")).isEqualTo("+Background saving started\r\n");
      transfer(client, 5_000);
      await("BGSAVE: 1,000 keys in ");
    }
    try (RespServer server = serve(new SnapshotNode(folder).node());
        Wire client = Wire.to(server.port());
        RealRedis redis = RealRedis.started("--dir", folder.toString());
        Wire other = Wire.to(redis.port())) {
      assertThat(sum(client)).isBetween(ACCOUNTS * 100L - 1, ACCOUNTS * 100L);
      assertThat(sum(other)).isEqualTo(sum(client));
    }
    assertThat(Files.list(folder)).hasSize(1);
  }

  @Test
  void rewrittenLog_beginsWithASnapshot_andLosesNothing() throws IOException {
    try (DurableNode node = new DurableNode(folder, FsyncPolicy.EVERYSEC, RdbBase.FORMAT);
        RespServer server = serve(node.node());
        Wire client = Wire.to(server.port())) {
      open(client);
      assertThat(client.ask("BGREWRITEAOF")).startsWith("+Background");
      transfer(client, 5_000);
      await("AOF rewrite finished: 1,000 keys in ");
    }
    assertThat(folder.resolve("appendonly.aof.1.base.rdb")).exists();
    try (DurableNode node = new DurableNode(folder, FsyncPolicy.EVERYSEC, RdbBase.FORMAT);
        RespServer server = serve(node.node());
        Wire client = Wire.to(server.port())) {
      assertThat(sum(client)).isEqualTo(ACCOUNTS * 100L);
    }
    Path parent = folder.getParent();
    try (RealRedis redis =
            RealRedis.started(
                "--dir", parent.toString(),
                "--appenddirname", folder.getFileName().toString(),
                "--appendonly", "yes");
        Wire client = Wire.to(redis.port())) {
      assertThat(sum(client)).isEqualTo(ACCOUNTS * 100L);
    }
  }
}
