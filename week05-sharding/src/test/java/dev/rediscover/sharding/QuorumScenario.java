package dev.rediscover.sharding;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Operation;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Time;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Three copies of a value. One client writes versions 1, 2, 3 ..., others read, on a bad network.
final class QuorumScenario implements Scenario {
  private static final long END = 9 * Time.SECOND;
  private static final int COPIES = 3;

  private final Consistency toRead;
  private final Consistency toWrite;
  private final int reads;
  private final int writes;
  private final QuorumTally tally;

  QuorumScenario(Consistency toRead, Consistency toWrite, QuorumTally tally) {
    this.toRead = toRead;
    this.toWrite = toWrite;
    this.tally = tally;
    reads = toRead.of(COPIES);
    writes = toWrite.of(COPIES);
  }

  @Override
  public String name() {
    return "read " + toRead + ", write " + toWrite;
  }

  @Override
  public Machine boot(Boot boot) {
    return new QuorumNode(boot, reads, writes);
  }

  @Override
  public void requests(Requests requests) {
    long version = 0;
    for (long at = 0; at < END; at += 1 + requests.random().nextLong(60 * Time.MILLISECOND)) {
      if (requests.random().nextInt(3) == 0) {
        requests.ask(at, 0, new QuorumNode.Write(++version));
      } else {
        requests.ask(at, requests.random().nextInt(COPIES), new QuorumNode.Read());
      }
    }
  }

  @Override
  public List<Invariant> invariants() {
    return List.of(
        Invariant.afterHealing(
            "if R + W > N, a read sees every write that was acknowledged" + " before it began",
            this::judge));
  }

  /// Looks at all reads, counts, and gives the first stale one if there may be none.
  private Violation judge(World world) {
    Violation first = null;
    for (Operation read : world.operations()) {
      tally.asked++;
      if (!(read.answer() instanceof Long)) {
        tally.unanswered++;
      } else if (read.command() instanceof QuorumNode.Read) {
        tally.reads++;
        long version = (long) read.answer();
        long written = newestBefore(read, QuorumNode.Write.class, world);
        if (version < written) {
          tally.stale++;
          first = first == null ? stale(read, written) : first;
        }
        tally.backwards += version < newestBefore(read, QuorumNode.Read.class, world) ? 1 : 0;
      }
    }
    return reads + writes > COPIES ? first : null;
  }

  private static Violation stale(Operation read, long written) {
    return new Violation(
        String.format(
            Locale.ROOT,
            "version %d or a later one for the read at %d ms",
            written,
            read.askedAt() / Time.MILLISECOND),
        "version " + read.answer());
  }

  /// The highest version in an answer that came before a read began.
  static long newestBefore(Operation read, Class<?> command, World world) {
    long newest = 0;
    for (Operation other : world.operations()) {
      if (command.isInstance(other.command())
          && other.answer() instanceof Long
          && other.answeredAt() < read.askedAt()) {
        long version =
            other.command() instanceof QuorumNode.Write(long v) ? v : (long) other.answer();
        newest = Math.max(newest, version);
      }
    }
    return newest;
  }

  @Override
  public Set<FaultKind> faults() {
    return FaultKind.DATAGRAMS;
  }
}
