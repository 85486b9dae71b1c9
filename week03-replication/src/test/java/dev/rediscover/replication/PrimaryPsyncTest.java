package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.START;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Wire.id;
import static dev.rediscover.replication.Wire.shorten;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.Replica.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How a primary answers PSYNC.
@Exercise("4.8")
@Step(3)
@SeeHint(5)
class PrimaryPsyncTest {
  private static final String HOLDS_500 = "ID a, backlog from " + START + " to " + (START + 500);

  private final WriteStream stream = new WriteStream(id('a'), 1000);
  private final Wire wire = new Wire();
  private final Primary primary = new Primary(stream, withDelay(5000), wire, wire::newMark);

  PrimaryPsyncTest() {
    StandIns.forTimers(primary);
    stream.restart(id('a'), START);
    write(500);
  }

  private static PrimarySettings withDelay(long millis) {
    return new PrimarySettings(10_000, 60_000, millis, 0);
  }

  private void write(int bytes) {
    stream.backlog().append(Slice.of(new byte[bytes]));
  }

  private Replica replica() {
    return primary.replica(T, 7);
  }

  /// The effects without the keepalives before a reply, which the replica skips.
  private List<String> effects() {
    var effects = new ArrayList<String>();
    boolean hasReplied = false;
    for (String effect : wire.wanted()) {
      String kept = hasReplied ? effect : effect.replaceFirst("^(send to 7: )\n+", "$1");
      if (!kept.equals("send to 7: ")) {
        effects.add(kept);
        hasReplied = true;
      }
    }
    return effects;
  }

  /// Checks the result of a PSYNC from a new connection, while no snapshot is due.
  private void expectResync(boolean partial, String id, long firstByte, String rule, String did) {
    primary.psync(T, 7, id, firstByte);
    var check = rule(rule).did(did, "snapshot delay 5 s", "PSYNC " + shorten(id) + " " + firstByte);
    String reply = "send to 7: +CONTINUE " + shorten(stream.history().id()) + "\r\n";
    check.expect(partial ? List.of(reply) : List.of()).got(effects());
    check.expect(partial ? State.ONLINE : State.WAITS).got(replica().state());
    check.expect(partial ? firstByte - 1 : 0, "acked").got(replica().acked());
    primary.closed(7);
  }

  @Test
  void psync_isPartialExactlyWhenTheHistoryAllowsIt() {
    String rule =
        "PSYNC for byte n + 1 is partial if canContinue() accepts offset n, or else waits";
    expectResync(true, id('a'), START + 1, rule, HOLDS_500);
    expectResync(true, id('a'), START + 501, rule, HOLDS_500);
    expectResync(false, id('a'), START, rule, HOLDS_500);
    expectResync(false, id('a'), START + 502, rule, HOLDS_500);
    expectResync(false, id('f'), START + 1, rule, HOLDS_500);
    expectResync(false, "?", -1, rule, HOLDS_500);
  }

  @Test
  void psync_withTheSecondaryId_isPartialUpToThePromotion() {
    stream.history().promote(id('c'), START + 300);
    String did = HOLDS_500 + ", promoted to <id c> at " + (START + 300);
    String rule = "the secondary ID is valid up to and including secondEnd, within the backlog";
    expectResync(true, id('a'), START + 1, rule, did);
    expectResync(true, id('a'), START + 301, rule, did);
    expectResync(false, id('a'), START + 302, rule, did);
    expectResync(false, id('a'), START, rule, did);
  }

  @Test
  void psync_ofEitherKind_turnsTheStreamOn() {
    for (String id : List.of("?", id('a'))) {
      stream.on(false);
      primary.psync(T, 7, id, START + 1);
      rule("from any PSYNC on, the primary records its writes in the stream")
          .did("the stream is off", "PSYNC " + shorten(id) + " " + (START + 1))
          .expect(true, "stream.isOn()")
          .got(stream.isOn());
      primary.closed(7);
    }
  }

  @Test
  void fullResync_withoutADelay_startsAtOnce() {
    primary.settings(withDelay(0));
    primary.psync(T, 7, id('f'), START + 1);
    primary.tick(T + Ticks.STEP_MILLIS);
    rule("a snapshot that is due starts during the PSYNC or at the next tick")
        .did("no snapshot delay", "PSYNC with an unknown ID", "a tick")
        .expect(
            List.of(
                "send to 7: +FULLRESYNC <id a> " + (START + 500) + "\r\n",
                "send to 7: $EOF:<mark>\r\n",
                "beginSnapshot()"))
        .got(effects());
    rule("a replica whose snapshot has started is in state SNAPSHOT")
        .expect(State.SNAPSHOT)
        .got(replica().state());
  }

  @Test
  void fullResync_countsTheDelayFromThePsync() {
    replica();
    primary.psync(T + 2000, 7, "?", -1);
    for (long after : new long[] {6999, 7000}) {
      primary.tick(T + after);
      rule("a replica waits for its snapshot from the time of its PSYNC")
          .did("snapshot delay 5 s", "connected at t", "PSYNC ? -1 at t + 2000")
          .did("tick at t + " + after)
          .expect(after < 7000 ? State.WAITS : State.SNAPSHOT)
          .got(replica().state());
    }
  }

  @Test
  void partialResync_afterASlowHandshake_restartsTheTimeout() {
    replica();
    primary.psync(T + 50_000, 7, id('a'), START + 1);
    rule("after a partial resync, the replica's timeout counts from its PSYNC")
        .did("connected at t", "an accepted PSYNC at t + 50 s")
        .expect(0L, "ms since ackedMillis")
        .got(replica().lagMillis(T + 50_000));
  }

  @Test
  void partialResync_pinsTheBacklog() {
    primary.psync(T, 7, id('a'), START + 101);
    write(3 * Backlog.BLOCK_BYTES);
    rule("after +CONTINUE, the backlog keeps the replica's missing bytes until they are sent")
        .did(HOLDS_500, "a capacity of 1,000 bytes", "PSYNC <id a> " + (START + 101))
        .did("three blocks are written before any byte is sent")
        .expect(true, "holds(" + (START + 100) + ")")
        .got(stream.backlog().holds(START + 100));
  }

  @Test
  void secondPartialResync_keepsTheFirstReplicasBytes() {
    primary.psync(T, 7, id('a'), START + 101);
    write(3 * Backlog.BLOCK_BYTES);
    primary.psync(T, 8, id('a'), stream.offset() + 1);
    write(Backlog.BLOCK_BYTES);
    rule("the backlog keeps the missing bytes of every replica, not only of the latest")
        .did(HOLDS_500, "a capacity of 1,000 bytes", "7 sends PSYNC <id a> " + (START + 101))
        .did("three blocks are written before any byte is sent")
        .did("8 resumes at the end of the stream, and another block is written")
        .expect(true, "holds(" + (START + 100) + ")")
        .got(stream.backlog().holds(START + 100));
  }
}
