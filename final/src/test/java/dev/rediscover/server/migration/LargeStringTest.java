package dev.rediscover.server.migration;

import static dev.rediscover.server.migration.MigrationCluster.MOVING;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A source whose heap is full must be able to migrate its largest string.
@Timeout(120)
final class LargeStringTest {
  private static final int SOURCE = 0;
  private static final int TARGET = 1;
  private static final int BYTES = 16 << 20;

  @Test
  void source_sendsItWithoutACopyOnTheHeap(@TempDir Path folder) throws IOException {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (var cluster = new MigrationCluster(folder)) {
      cluster.ask(SOURCE, "SETRANGE", MOVING, "" + (BYTES - 3), "end");
      cluster.ask(SOURCE, "EXPIRE", MOVING, "1000");
      RunningServer source = cluster.node(SOURCE);
      // The JVM's own ceiling may allocate to find out whether the heap has room.
      MemoryCeiling ceiling = MemoryCeiling.fixed(1 << 30, 1 << 28);
      source.runOnEngine(() -> source.node().engine.budget().setCeiling(ceiling));
      long before = source.onEngine(threads::getCurrentThreadAllocatedBytes);

      cluster.migrate(SOURCE, TARGET);
      cluster.awaitMigrationsEnded();

      long after = source.onEngine(threads::getCurrentThreadAllocatedBytes);
      assertThat(after - before).isLessThan(BYTES);
      assertThat(cluster.ask(TARGET, "GETRANGE", MOVING, "" + (BYTES - 3), "-1")).contains("end");
      assertThat(cluster.ask(TARGET, "TTL", MOVING)).contains("1000");
    }
  }
}
