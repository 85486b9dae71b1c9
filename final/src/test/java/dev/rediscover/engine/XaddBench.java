package dev.rediscover.engine;

import dev.rediscover.command.Outcome;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// The engine's time per XADD, which must not depend on the number of idle consumer groups.
///
/// `./course lab xadd-bench`
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 1, jvmArgs = "-XX:+UseSerialGC")
public class XaddBench {
  @Param({"1", "4000"})
  public int groups;

  private final LoggedEngine node = new LoggedEngine();
  private final LoggedSession session = new LoggedSession(node.engine().waiters());
  private final Words command = Words.of("XADD", "s", "MAXLEN", "~", "1000", "*", "field", "value");
  private final RespWriter reply = new RespWriter();

  @Setup
  public void createGroups() {
    node.logging(false);
    for (int i = 0; i < groups; i++) {
      node.run("XGROUP CREATE s group" + i + " $ MKSTREAM");
    }
    if (xadd() != Outcome.DONE) {
      throw new IllegalStateException("XADD failed");
    }
  }

  @Benchmark
  public Outcome xadd() {
    reply.clear();
    return node.engine().execute(command, session, reply);
  }
}
