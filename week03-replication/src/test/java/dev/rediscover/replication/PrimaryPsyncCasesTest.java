package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.START;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Wire.id;
import static dev.rediscover.replication.Wire.shorten;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.Replica.State;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Each kind of PSYNC, on a promoted primary that also has other replicas.
@Exercise("4.8")
@Step(3)
@SeeHint(5)
class PrimaryPsyncCasesTest {
  /// A request from a replica at this distance from the start of the backlog.
  private record Request(String id, long distance, boolean isPartial) {}

  private static final List<Request> REQUESTS =
      List.of(
          new Request(id('a'), 0, true),
          new Request(id('a'), 100, true),
          new Request(id('a'), 300, true),
          new Request(id('a'), 301, false),
          new Request(id('a'), 500, false),
          new Request(id('a'), -1, false),
          new Request(id('a'), 100 - (1L << 32), false),
          new Request(id('c'), 0, true),
          new Request(id('c'), 400, true),
          new Request(id('c'), 500, true),
          new Request(id('c'), 501, false),
          new Request(id('c'), -1, false),
          new Request(id('c'), 100 + (1L << 32), false),
          new Request(id('f'), 500, false));

  private PrimaryFixture node;
  private long first;

  private String start(long offset, long delayMillis) {
    first = offset;
    node = new PrimaryFixture(new PrimarySettings(10_000, 60_000, delayMillis, 0), first);
    StandIns.forTimers(node.primary);
    node.write(300);
    node.stream.history().promote(id('c'), first + 300);
    node.write(200);
    String backlog = "backlog from " + first + " to " + (first + 500);
    return backlog + ", promoted from <id a> to <id c> at " + (first + 300);
  }

  /// Sends the request as replica 7, which connected at t, and describes it.
  private String send(long after, Request request) {
    long firstByte = first + request.distance() + 1;
    seven();
    node.primary.psync(T + after, 7, request.id(), firstByte);
    return "7 sends PSYNC " + shorten(request.id()) + " " + firstByte + " at t + " + after;
  }

  private Replica seven() {
    return node.primary.replica(T, 7);
  }

  @Test
  void decision_dependsOnlyOnTheIdAndOffset() {
    for (long offset : new long[] {1000, 0, START}) {
      for (State other : State.values()) {
        for (Request request : REQUESTS) {
          String backlog = start(offset, 5000);
          node.add(6, other);
          String[] did = {backlog, "6 is in state " + other, send(2000, request)};
          rule("a replica resumes exactly when it has a prefix, and the backlog has the rest")
              .did(did)
              .expect(request.isPartial() ? State.ONLINE : State.WAITS)
              .got(seven().state());
          rule("from any PSYNC on, the primary records its writes in the stream")
              .did(did)
              .expect(true, "stream.isOn()")
              .got(node.stream.isOn());
          var check = rule("a replica's timeout or its wait counts from its PSYNC").did(did);
          if (request.isPartial()) {
            check.expect(2000L, "ackedMillis - t").got(seven().ackedMillis - T);
          } else {
            check.expect(2000L, "waitsSinceMillis - t").got(seven().waitsSinceMillis - T);
          }
        }
      }
    }
  }

  @Test
  void psync_leavesTheOtherReplicasAlone() {
    for (State state : State.values()) {
      for (Request request : REQUESTS) {
        String backlog = start(1000, 5000);
        Replica other = node.add(6, state);
        String before = other.toString();
        var check =
            rule("a PSYNC changes nothing for the other replicas")
                .did(backlog, "6 is in state " + state + " since t", send(2000, request));
        check.expect(before).got(node.primary.replica(T, 6).toString());
        check.expect(0L, "6's ackedMillis - t").got(other.ackedMillis - T);
        check.expect(0L, "6's waitsSinceMillis - t").got(other.waitsSinceMillis - T);
      }
    }
  }

  @Test
  void resumedReplica_keepsItsBytes_whoeverAsksNext() {
    for (Request request : REQUESTS.stream().filter(Request::isPartial).toList()) {
      for (String next : List.of("nobody", "a replica that resumes", "a new replica")) {
        for (long delay : new long[] {0, 5000}) {
          var check =
              rule("the backlog keeps every byte that a resumed replica lacks")
                  .did(start(1000, delay), "snapshot delay " + delay + " ms", send(0, request));
          node.write(3 * Backlog.BLOCK_BYTES);
          if (!next.equals("nobody")) {
            String id = next.equals("a new replica") ? "?" : id('c');
            node.primary.psync(T, 8, id, id.equals("?") ? -1 : node.stream.offset() + 1);
          }
          node.write(3 * Backlog.BLOCK_BYTES);
          long offset = first + request.distance();
          check
              .did("three blocks are written, " + next + " sends PSYNC, and three more follow")
              .expect(true, "holds(" + offset + ")")
              .got(node.stream.backlog().holds(offset));
        }
      }
    }
  }

  @Test
  void laterReplica_thatIsFurtherBehind_keepsItsBytesToo() {
    start(1000, 5000);
    node.stream.backlogBytes(4L * Backlog.BLOCK_BYTES);
    node.write(3 * Backlog.BLOCK_BYTES);
    node.primary.psync(T, 6, id('c'), node.stream.offset() + 1);
    String request = send(0, new Request(id('c'), 400, true));
    node.write(6 * Backlog.BLOCK_BYTES);
    rule("the backlog keeps every byte that a resumed replica lacks")
        .did("a backlog of three blocks from offset 1000, with room for four")
        .did("6 resumes at the end of the stream", request, "six blocks are written")
        .expect(true, "holds(1400)")
        .got(node.stream.backlog().holds(1400));
  }

  @Test
  void secondaryId_expiresWithTheBacklog() {
    for (long distance : new long[] {100, 300}) {
      String backlog = start(1000, 5000);
      node.write(3 * Backlog.BLOCK_BYTES);
      rule("a shared history is not enough once the backlog has dropped the rest")
          .did(backlog, "three blocks are written, with a capacity of 1,000 bytes")
          .did(send(0, new Request(id('a'), distance, false)))
          .expect(State.WAITS)
          .got(seven().state());
    }
  }

  @Test
  void newReplica_waitsForASnapshotOfItsOwn() {
    node = new PrimaryFixture(PrimarySettings.DEFAULT, 0);
    StandIns.forTimers(node.primary);
    var check = rule("a replica that cannot resume waits for a snapshot that has not started yet");
    node.primary.psync(T, 6, "?", -1);
    node.tick(50);
    check.did("an empty stream, no snapshot delay", "6 sends PSYNC ? -1", "a tick");
    check.expect(State.SNAPSHOT, "6's state").got(node.primary.replica(T, 6).state());
    node.primary.psync(T + 50, 7, "?", -1);
    node.tick(100);
    check.did("7 sends PSYNC ? -1", "a tick");
    check.expect(State.WAITS, "7's state").got(seven().state());
  }
}
