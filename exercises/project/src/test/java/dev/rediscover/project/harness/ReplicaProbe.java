package dev.rediscover.project.harness;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.matching;

import dev.rediscover.lessons.fixture.WaitLimit;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The test in the role of a replica, for a primary under test.
public final class ReplicaProbe {
  private static final Set<String> IGNORED = Set.of("PING", "SELECT", "REPLCONF", "MULTI", "EXEC");

  private final StageRun run;
  private final StageClient link;
  private String id;

  /// The replication offset, minus the bytes that the connection has consumed.
  private long base;

  public ReplicaProbe(StageRun run, StageServer primary) {
    this.run = run;
    link = primary.connect().skippingKeepalives();
    link.expect(PONG, "PING");
    link.expect(OK, "REPLCONF", "listening-port", TestPorts.next());
    link.expect(OK, "REPLCONF", "capa", "psync2");
  }

  public StageClient link() {
    return link;
  }

  public String id() {
    return id;
  }

  public long offset() {
    return base + link.consumed();
  }

  /// Sends PSYNC, expects a full resync and returns the keys of the snapshot.
  public Map<String, String> fullResync(String askedId, long askedOffset) {
    link.send("PSYNC", askedId, askedOffset);
    String[] words =
        line("+FULLRESYNC <40 characters> <offset>", "\\+FULLRESYNC \\S{40} \\d{1,18}").split(" ");
    int length = Integer.parseInt(line("$<length of the snapshot>", "\\$\\d{1,8}").substring(1));
    String file = link.receiveBytes(length);
    id = words[1];
    base = Long.parseLong(words[2]) - link.consumed();
    try {
      return RdbFixture.parse(file);
    } catch (ProtocolException e) {
      throw run.failure("a snapshot in the RDB format", e.getMessage());
    }
  }

  /// Asks to continue after `offset` bytes, and expects a partial resync.
  public void resume(String knownId, long offset) {
    link.send("PSYNC", knownId, offset + 1);
    line("+CONTINUE", "\\+CONTINUE( \\S{40})?");
    id = knownId;
    base = offset - link.consumed();
  }

  private String line(String expected, String pattern) {
    String line = link.receiveLine(expected);
    if (!line.matches(pattern)) {
      throw run.failure(expected, ServerReply.show(line));
    }
    return line;
  }

  /// Expects this write next in the stream, apart from commands that change nothing.
  public void expectWrite(String... argv) {
    var write = List.of(argv);
    String expected = StageClient.describe(write) + " in the replication stream";
    Expected next =
        matching(
                expected,
                reply ->
                    reply.argv().equals(write)
                        || (!reply.argv().isEmpty() && IGNORED.contains(reply.argv().getFirst())))
            .like(ServerReply.ofBulks(write));
    run.await(
        expected, run.limit(), () -> link.receive(next).argv().equals(write) ? null : "no write");
  }

  /// Reads the stream through this command, and returns the writes before it.
  public List<List<String>> writesUntil(String... last) {
    String expected = StageClient.describe(List.of(last)) + " in the replication stream";
    Expected command = matching(expected, reply -> !reply.argv().isEmpty());
    var writes = new ArrayList<List<String>>();
    WaitLimit wait = WaitLimit.of(run.limit());
    while (true) {
      List<String> argv = link.receive(command).argv();
      if (String.join(" ", argv).equalsIgnoreCase(String.join(" ", last))) {
        return writes;
      } else if (!IGNORED.contains(argv.getFirst())) {
        writes.add(argv);
      } else if (wait.isOver()) {
        throw run.failure(expected, "only other commands");
      }
    }
  }

  /// Sends PSYNC, and tells whether the primary offers a partial resync.
  public boolean isContinued(String askedId, long askedOffset) {
    link.send("PSYNC", askedId, askedOffset);
    return line("+FULLRESYNC or +CONTINUE", "\\+(FULLRESYNC|CONTINUE).*").startsWith("+CONTINUE");
  }

  public void acknowledge(long offset) {
    link.send("REPLCONF", "ACK", offset);
  }

  /// From now on, reads the stream in the background and answers each GETACK.
  public void answerGetAcks() {
    Thread.startVirtualThread(() -> {
      Duration forever = Duration.ofHours(1);
      long before = offset();
      for (var next = link.tryReceive(forever); next.isPresent(); next = link.tryReceive(forever)) {
        if (String.join(" ", next.get().argv()).equalsIgnoreCase("REPLCONF GETACK *")) {
          acknowledge(before);
        }
        before = offset();
      }
    });
  }
}
