package dev.rediscover.server.migration;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rediscover.bytes.Slice;
import dev.rediscover.server.testing.RunningServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What a node hears of its writes while slots leave it.
@Timeout(60)
final class LeavingWritesTest {
  @RegisterExtension final RunningServer server = new RunningServer();

  /// FLUSHALL has no key, and must not disturb the writes that follow it.
  @Test
  void writesBehindAFlushAll_areHeard_too() {
    var writes = new LeavingWrites(server.node().table, List.of());
    writes.append(0, Slice.of("*1\r\n$8\r\nFLUSHALL\r\n"));
    assertThatCode(() -> writes.append(0, Slice.of("*2\r\n$3\r\nDEL\r\n$1\r\nk\r\n")))
        .as("the next write")
        .doesNotThrowAnyException();
  }
}
