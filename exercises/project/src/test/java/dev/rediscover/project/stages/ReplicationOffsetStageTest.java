package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.bulk;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.project.harness.FakePrimary;
import dev.rediscover.project.harness.RdbFixture;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Stage p4.2. The replica counts and acknowledges bytes.
@Exercise("p4.2")
class ReplicationOffsetStageTest extends Stage {
  private FakePrimary primary;

  @Test
  void offset_countsTheBytesOfCompleteCommands() throws IOException {
    StageClient client = synchronize(5_000_000_000L + random.between(0, 99_999));
    rule("INFO shows the offset, which starts at the number in FULLRESYNC");
    client.awaitInfo("master_repl_offset", primary.offset());
    rule("every byte of the stream counts, also those of commands that change nothing");
    String key = random.word();
    primary.stream("SET", key, random.bytes(random.between(100, 200)));
    Stream.of("PING", "SELECT 0", "MULTI", "DEL " + random.word(), "EXEC")
        .forEach(line -> primary.stream(line.split(" ")));
    client.awaitInfo("master_repl_offset", primary.offset());
    rule("a command counts only once it is complete, and then with all its bytes");
    String complete = ServerReply.command("SET", key, "1");
    String split = ServerReply.command("INCR", key);
    primary.link().sendRaw(complete + split.substring(0, 17));
    client.eventually(bulk(1), "GET", key);
    long offset = primary.offset() + complete.length();
    client.awaitInfo("master_repl_offset", offset);
    primary.link().sendRaw(split.substring(17));
    client.awaitInfo("master_repl_offset", offset + split.length());
  }

  @Test
  void replica_acknowledgesEverySecond() throws IOException {
    synchronize(random.between(1000, 99_999));
    rule("a replica sends REPLCONF ACK with its offset every second, and nothing else");
    primary.stream("SET", random.word(), "x");
    primary.stream("PING");
    primary.awaitAck(primary.offset());
    primary.awaitAck(primary.offset());
  }

  @Test
  void replica_acknowledgesTheBytesThatItHasApplied() throws IOException {
    StageClient client = synchronize(random.between(1000, 99_999));
    rule("GETACK is answered at once, and counts toward the offset");
    WaitLimit wait = WaitLimit.of(run.limit());
    for (int round = 1; round <= 30; round++) {
      primary.stream("PING");
      primary.stream("SET", random.word(), random.bytes(random.between(1, 200)));
      long before = primary.offset();
      primary.stream(round % 2 == 0 ? "REPLCONF" : "replconf", "GETACK", "*");
      primary.awaitAck(before);
      require(!wait.isOver(), "30 prompt answers", round + " within the time limit");
    }
    client.awaitInfo("master_repl_offset", primary.offset());
  }

  @Test
  void replica_sendsNoAckDuringTheHandshake() throws IOException {
    primary = new FakePrimary(run);
    StageClient client = start("--replicaof", primary.address()).connect();
    rule("a replica sends no ACK before the primary has answered its handshake");
    primary.accept();
    awaitClock(System.currentTimeMillis() + 1400);
    client.awaitLoopIteration();
    List<String> next =
        primary.link().tryReceive(Duration.ofMillis(100)).map(ServerReply::argv).orElse(List.of());
    require(next.stream().noneMatch("ACK"::equalsIgnoreCase), "no ACK yet", next);
  }

  /// Starts a replica with an empty snapshot at this offset, and connects a client to it.
  private StageClient synchronize(long offset) throws IOException {
    primary = new FakePrimary(run);
    StageServer replica = start("--replicaof", primary.address());
    rule("the replica synchronizes as in stage p4.1");
    primary.acceptUntilPsync(replica);
    primary.fullResync(random.replicationId(), offset, new RdbFixture(), "");
    return replica.connect();
  }
}
