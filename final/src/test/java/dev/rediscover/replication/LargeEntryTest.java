package dev.rediscover.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.resp.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A primary may accept arguments above 512 MB, so its stream and snapshots may contain them. The
/// tests send only the length.
final class LargeEntryTest {
  private static final String PING = "*1\r\n$4\r\nPING\r\n";

  private final List<String> counted = new ArrayList<>();

  private void take(String bytes) {
    new StreamReader().take(Slice.of(bytes), _ -> {}, piece -> counted.add(piece.toString()));
  }

  @Test
  void stream_waitsForAnArgumentAboveTheDefaultLimit() {
    take(PING + "*3\r\n$5\r\nRPUSH\r\n$1\r\nk\r\n$600000000\r\nxx");
    assertThat(counted).contains(PING);
  }

  @Test
  void stream_countsTheEntriesBeforeAnError() {
    assertThatThrownBy(() -> take(PING + "*1\r\n?\r\n")).isInstanceOf(ProtocolException.class);
    assertThat(counted).contains(PING);
  }

  @Test
  void snapshot_readsAnElementAboveTheDefaultLimit() {
    RdbReader empty = new RdbReader((_, _, _) -> -1);
    assertThatThrownBy(() -> empty.bytes(600_000_000, new Slice()))
        .hasMessageNotContaining("exceeds the maximum length")
        .hasMessageContaining("end");
  }
}
